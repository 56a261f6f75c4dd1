package lnhub.routing.fees;

/**
 * The inbound discount, which draws balance to where it has a premium. It is at most that premium. But a peer can raise
 * its premium by itself, with an empty channel and a high fee towards us, and would then take the balance of our other
 * channels for nothing. So a discount beyond a small one must be covered by fees that the peer's side has earned.
 */
final class Discount {
    private static final long UNEARNED_PPM = 200;

    private Discount() {
    }

    static long ppm(long premiumPpm, Inputs inputs) {
        double earnedMsat = (double) inputs.lasting().feesMsat() * PeerState.LASTING_DAYS;
        double coveredPpm = 1e6 * earnedMsat / Math.max(1, inputs.capacityMsat() - inputs.balanceMsat());
        long ppm = UNEARNED_PPM;
        // In steps, or every forward would be worth a channel_update.
        while (ppm < premiumPpm && 2 * ppm <= coveredPpm) {
            ppm *= 2;
        }
        return Math.min(ppm, premiumPpm);
    }
}
