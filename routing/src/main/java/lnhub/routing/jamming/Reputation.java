package lnhub.routing.jamming;

import java.time.Duration;

/**
 * A peer's reputation is a sum of fees in millisatoshi, since those cannot be faked. It counts for both peers of a
 * forward, and for {@link #PERIODS} periods.
 */
public final class Reputation {
    /** A forward that ends within this time is quick: a payee waits up to 60 s for the parts of a payment. */
    public static final Duration RESOLUTION = Duration.ofSeconds(90);
    /** About the longest that an HTLC can be held, 2,016 blocks. */
    public static final Duration PERIOD = Duration.ofDays(14);
    public static final int PERIODS = 12;

    /** Or holding would cost nothing where the fee is 0. */
    private static final long LEAST_COST_MSAT = 1_000;

    private Reputation() {
    }

    /** For a settled forward. */
    public static long earnedMsat(long feeMsat, Duration took) {
        return took.compareTo(RESOLUTION) <= 0 ? Math.max(0, feeMsat) : 0;
    }

    /**
     * What both peers of a forward lose for each {@link #RESOLUTION} that it is held in a full channel. Nobody can tell
     * which of them is to blame. So neither loses more than the other has, or a new peer could ruin any for nothing.
     */
    public static long holdingCostMsat(long feeMsat, long oneMsat, long otherMsat) {
        return Math.min(Math.max(LEAST_COST_MSAT, feeMsat), Math.min(oneMsat, otherMsat));
    }

    /** The number of the period, from 1970. */
    public static int period(long nowMs) {
        return (int) (nowMs / PERIOD.toMillis());
    }
}
