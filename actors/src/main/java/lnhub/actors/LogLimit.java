package lnhub.actors;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.event.Level;

/** Bounds the lines that strangers can put into the log at its default level. Any thread may ask. */
public final class LogLimit {
    private static final long MINUTE_NANOS = Duration.ofMinutes(1).toNanos();

    private final int linesPerMinute;
    private final LongSupplier nanoTime;
    private long sinceNanos;
    private int lines;

    public LogLimit(int linesPerMinute) {
        this(linesPerMinute, System::nanoTime);
    }

    LogLimit(int linesPerMinute, LongSupplier nanoTime) {
        this.linesPerMinute = linesPerMinute;
        this.nanoTime = nanoTime;
        this.sinceNanos = nanoTime.getAsLong();
    }

    /** The level for one more line: INFO within the limit, DEBUG beyond it. */
    public synchronized Level level() {
        long now = nanoTime.getAsLong();
        if (now - sinceNanos >= MINUTE_NANOS) {
            sinceNanos = now;
            lines = 0;
        }
        if (lines == linesPerMinute) {
            return Level.DEBUG;
        }
        lines++;
        return Level.INFO;
    }
}
