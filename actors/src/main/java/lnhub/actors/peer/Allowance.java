package lnhub.actors.peer;

import java.util.concurrent.TimeUnit;

/** How often a peer may do something: so many times at once, and then once a second. */
final class Allowance {
    private static final long EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final int atOnce;
    /** When all that it has done will be forgotten. */
    private long evenAt = System.nanoTime();

    Allowance(int atOnce) {
        this.atOnce = atOnce;
    }

    /** @return whether it may now */
    boolean take() {
        long now = System.nanoTime();
        long owed = Math.max(0, evenAt - now) + EVERY_NANOS;
        if (owed > atOnce * EVERY_NANOS) {
            return false;
        }
        evenAt = now + owed;
        return true;
    }
}
