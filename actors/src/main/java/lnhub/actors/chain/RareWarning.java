package lnhub.actors.chain;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.event.Level;

/** For trouble with bitcoind that thousands of channels meet every few seconds. Any thread may ask. */
public final class RareWarning {
    private static final long EVERY_NANOS = Duration.ofMinutes(10).toNanos();
    private static final int MOST_REASONS = 50;

    private final Set<String> told = new HashSet<>();
    private long sinceNanos = System.nanoTime();

    /** Of the line for this failure: each reason is a warning once in ten minutes. */
    public synchronized Level level(Throwable failure) {
        long now = System.nanoTime();
        if (now - sinceNanos >= EVERY_NANOS) {
            sinceNanos = now;
            told.clear();
        }
        return told.size() < MOST_REASONS && told.add(failure.toString()) ? Level.WARN : Level.DEBUG;
    }
}
