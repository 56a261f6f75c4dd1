package lnhub.routing.fees;

/**
 * Keeps payers from trying what a channel cannot carry, by its htlc_maximum_msat. The steps are fixed shares of the
 * capacity and far apart, so gossip shows only the range in which the balance lay at the last update.
 */
final class HtlcMaximum {
    private static final int STEPS = 5;
    private static final int FACTOR = 4;

    private HtlcMaximum() {
    }

    /** The lowest step that is above the balance: a tighter one turns away large HTLCs that would have passed. */
    static long htlcMaximumMsat(PeerSignals.Channel channel) {
        long maximum = channel.capacityMsat();
        for (int step = 0; step < STEPS && maximum > FACTOR * channel.balanceMsat(); step++) {
            maximum /= FACTOR;
        }
        return Math.min(Math.max(maximum, channel.policy().htlcMinimumMsat()), channel.largestHtlcMsat());
    }
}
