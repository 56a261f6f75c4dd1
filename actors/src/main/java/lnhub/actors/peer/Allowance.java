package lnhub.actors.peer;

import java.util.concurrent.TimeUnit;

/** How often something may be done: so many times at once, and then so often in a second. */
public final class Allowance {
    private final long everyNanos;
    private final int atOnce;
    /** When all that it has done will be forgotten. */
    private long evenAt = System.nanoTime();

    Allowance(int atOnce) {
        this(atOnce, 1);
    }

    public Allowance(int atOnce, int perSecond) {
        this.atOnce = atOnce;
        this.everyNanos = TimeUnit.SECONDS.toNanos(1) / perSecond;
    }

    /** @return whether it may now */
    public boolean take() {
        return take(1);
    }

    /** The same for something that counts so many times. */
    public synchronized boolean take(int times) {
        long now = System.nanoTime();
        long owed = Math.max(0, evenAt - now) + times * everyNanos;
        if (owed > atOnce * everyNanos) {
            return false;
        }
        evenAt = now + owed;
        return true;
    }
}
