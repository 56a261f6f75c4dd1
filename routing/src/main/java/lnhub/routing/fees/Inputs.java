package lnhub.routing.fees;

/**
 * What a decision was based on, for all channels with the peer together.
 *
 * @param present the flow of about the last day
 * @param lasting the flow of about the last two weeks
 * @param refillPpm what it has cost to refill the peer, or else an estimate
 */
public record Inputs(long capacityMsat, long balanceMsat, Flow present, Flow lasting, long othersPpm, long refillPpm) {
    /** About the price of a swap on chain, which nobody need exceed. */
    private static final long MOST_ESTIMATED_PPM = 2_500;
    private static final double FAINT_SHARE = 0.04;

    static Inputs of(PeerSignals signals, Flow present, Flow lasting) {
        long othersPpm = signals.othersPpm().orElse(0);
        // A circle ends with one of the cheaper channels towards the peer, and then the peer's towards us.
        long estimate = Math.min(MOST_ESTIMATED_PPM, othersPpm + signals.returnPpm());
        return new Inputs(signals.capacityMsat(), signals.balanceMsat(), present, lasting, othersPpm,
                signals.paidRefillPpm().orElse(estimate));
    }

    /** Until the balance is gone at the present flow; infinite if it does not fall. */
    public double daysLeft() {
        return present.drainMsat() <= 0 ? Double.POSITIVE_INFINITY : (double) balanceMsat / present.drainMsat();
    }

    /** A lasting flow below this, 4 % of the capacity in two weeks, is next to none. */
    double faintFlowMsat() {
        return FAINT_SHARE / PeerState.LASTING_DAYS * capacityMsat;
    }

    double balanceShare() {
        return (double) balanceMsat / capacityMsat;
    }
}
