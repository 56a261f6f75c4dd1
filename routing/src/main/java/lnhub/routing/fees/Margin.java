package lnhub.routing.fees;

import java.util.Optional;

/**
 * A peer's margin, and what {@link MarginTrials} needs to judge it.
 *
 * @param ppm as it stands, or as it is being tried
 * @param triedFromPpm during a trial, the margin to return to
 * @param upwards the direction of the running trial, or of the next
 * @param earnedBeforeMsat the margin's share of the fees in the last period
 * @param earnedMsat the same in this period
 * @param forwards in this period
 * @param news why it has changed since the last decision
 */
public record Margin(long ppm, Optional<Long> triedFromPpm, boolean upwards, long earnedBeforeMsat, long earnedMsat,
        long forwards, Optional<Rule> news) {
    /** The same for all peers: in the market, a first margin that followed the fees of others earned less. */
    static final Margin FIRST = new Margin(400, Optional.empty(), true, 0, 0, 0, Optional.of(Rule.START));

    /** The premium's share of the fees pays for the balance that was sold, so it is no gain. */
    Margin after(Traffic traffic, long premiumPpm) {
        long earned = Math.round(traffic.feesMsat() * (ppm + 1.0) / (ppm + premiumPpm + 1));
        return new Margin(ppm, triedFromPpm, upwards, earnedBeforeMsat, earnedMsat + earned,
                forwards + traffic.forwards(), news);
    }

    /** Whether payers have been asked for it, so that its earnings say something. */
    boolean isInForce() {
        return news.filter(Rule.START::equals).isEmpty();
    }

    Margin announced() {
        return new Margin(ppm, triedFromPpm, upwards, earnedBeforeMsat, earnedMsat, forwards, Optional.empty());
    }

    Margin nextPeriod(long ppm, Optional<Long> triedFromPpm, boolean upwards, Optional<Rule> rule) {
        return new Margin(ppm, triedFromPpm, upwards, earnedMsat, 0, 0, rule.or(() -> news));
    }
}
