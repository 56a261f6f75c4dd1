package lnhub.routing.fees;

/**
 * The part of a peer's fee that does not depend on the balance. It starts from a price that is known, and falls while
 * nothing sells.
 *
 * @param isInForce whether it has been announced
 */
public record Margin(long ppm, boolean isInForce) {
    static final Margin NONE = new Margin(400, false);

    private static final long IDLE_MS = 7 * Flow.DAY_MS;
    private static final double KEPT_WHEN_IDLE = 0.8;
    /** Below it, the lack of balance may be why nothing sells. */
    private static final double LEAST_IDLE_SHARE = 0.25;

    static Margin of(long ppm) {
        return new Margin(ppm, true);
    }

    /** @return a lower margin if the fee has stood for a week and the balance does not sell; else the same */
    static long next(long ppm, Inputs inputs, long decidedMs, long nowMs) {
        boolean idle = FeeEngine.isOver(IDLE_MS, decidedMs, nowMs) && inputs.balanceShare() >= LEAST_IDLE_SHARE
                && inputs.lasting().outMsat() < inputs.faintFlowMsat();
        return idle ? (long) (KEPT_WHEN_IDLE * ppm) : ppm;
    }
}
