package lnhub.routing.fees;

import java.util.Optional;

/**
 * The part of a peer's fee that does not depend on the balance. It starts from a price that is known, and falls while
 * nothing sells.
 *
 * <p>The stored form is that of cluster version 1, which tried margins. Only {@code ppm} and {@code news} are still
 * written; the other components are those of a peer without a trial.
 *
 * @param triedFromPpm the margin before a trial that an older release has left running
 * @param news {@link Rule#START} until a margin has been announced
 */
public record Margin(long ppm, Optional<Long> triedFromPpm, boolean upwards, long earnedBeforeMsat, long earnedMsat,
        long forwards, Optional<Rule> news) {
    /** Its rate is for cluster version 1 alone, which would announce it. */
    static final Margin NONE = new Margin(400, Optional.empty(), true, 0, 0, 0, Optional.of(Rule.START));

    private static final long IDLE_MS = 7 * Flow.DAY_MS;
    private static final double KEPT_WHEN_IDLE = 0.8;
    /** Below it, the lack of balance may be why nothing sells. */
    private static final double LEAST_IDLE_SHARE = 0.25;

    static Margin of(long ppm) {
        return new Margin(ppm, Optional.empty(), true, 0, 0, 0, Optional.empty());
    }

    boolean isInForce() {
        return news.filter(Rule.START::equals).isEmpty();
    }

    /** Nobody would judge a running trial, so it is taken back. */
    Margin withoutTrial() {
        return isInForce() ? of(triedFromPpm.orElse(ppm)) : NONE;
    }

    /** @return a lower margin if the fee has stood for a week and the balance does not sell; else the same */
    static long next(long ppm, Inputs inputs, long decidedMs, long nowMs) {
        boolean idle = FeeEngine.isOver(IDLE_MS, decidedMs, nowMs) && inputs.balanceShare() >= LEAST_IDLE_SHARE
                && inputs.lasting().outMsat() < inputs.faintFlowMsat();
        return idle ? (long) (KEPT_WHEN_IDLE * ppm) : ppm;
    }
}
