package lnhub.actors.chain;

import java.time.Duration;
import org.slf4j.event.Level;

/** For trouble with bitcoind that thousands of channels meet every few seconds. Any thread may ask. */
public final class RareWarning {
    private static final long EVERY_NANOS = Duration.ofMinutes(10).toNanos();

    private long lastNanos = System.nanoTime() - EVERY_NANOS;

    /** Of the next line: a warning once in ten minutes. */
    public synchronized Level level() {
        long now = System.nanoTime();
        if (now - lastNanos < EVERY_NANOS) {
            return Level.DEBUG;
        }
        lastNanos = now;
        return Level.WARN;
    }
}
