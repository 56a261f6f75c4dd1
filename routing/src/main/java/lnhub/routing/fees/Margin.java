package lnhub.routing.fees;

/**
 * The part of a peer's fee that does not depend on the balance. It rises to a price at which the balance keeps
 * selling out, and falls while nothing sells.
 *
 * @param isInForce whether it has been announced
 */
public record Margin(long ppm, boolean isInForce) {
    /** Others often ask next to nothing, and the hub's shorter routes are worth more to payers. */
    static final long LEAST_START_PPM = 400;
    static final Margin NONE = new Margin(LEAST_START_PPM, false);

    private static final long IDLE_MS = 3 * Flow.DAY_MS;
    private static final double KEPT_WHEN_IDLE = 0.8;
    /** Below it, the lack of balance may be why nothing sells. */
    private static final double LEAST_IDLE_SHARE = 0.25;

    static Margin of(long ppm) {
        return new Margin(ppm, true);
    }

    /** @return a lower margin if the fee has stood for three days and the balance does not sell; else the same */
    static long next(long ppm, Inputs inputs, PeerState state, long nowMs) {
        // After a rise the lasting flow is high for weeks, though nobody may pay the new fee.
        boolean idle = FeeEngine.isOver(IDLE_MS, state.decidedMs(), nowMs) && inputs.balanceShare() >= LEAST_IDLE_SHARE
                && (!state.sold() || inputs.lasting().outMsat() < inputs.faintFlowMsat());
        return idle ? (long) (KEPT_WHEN_IDLE * ppm) : ppm;
    }
}
