package lnhub.routing.fees;

/**
 * What the engine remembers of a peer between rounds.
 *
 * @param sold whether anything has gone to it since the last decision
 * @param decidedMs when any of its channels was last decided on; all times are since 1970, and 0 for never
 * @param emergencyMs when that was last done out of turn
 * @param rebalancedMs when refilling it was last tried
 */
public record PeerState(Flow present, Flow lasting, Margin margin, long premiumPpm, boolean sold, long decidedMs,
        long emergencyMs, long rebalancedMs) {
    static final PeerState FIRST = new PeerState(Flow.NONE, Flow.NONE, Margin.NONE, 0, false, 0, 0, 0);
    static final int LASTING_DAYS = 14;

    private static final int PRESENT_DAYS = 1;

    PeerState after(long elapsedMs, Traffic traffic) {
        return new PeerState(present.after(elapsedMs, traffic, PRESENT_DAYS),
                lasting.after(elapsedMs, traffic, LASTING_DAYS), margin, premiumPpm,
                sold || traffic.forwards() > 0, decidedMs, emergencyMs, rebalancedMs);
    }

    /** These prices are in force. */
    PeerState announced(long marginPpm, long nextPremiumPpm) {
        return new PeerState(present, lasting, Margin.of(marginPpm), nextPremiumPpm, false, decidedMs, emergencyMs,
                rebalancedMs);
    }

    PeerState decided(long nowMs, boolean emergency) {
        return new PeerState(present, lasting, margin, premiumPpm, sold, nowMs, emergency ? nowMs : emergencyMs,
                rebalancedMs);
    }

    PeerState rebalanced(long nowMs) {
        return new PeerState(present, lasting, margin, premiumPpm, sold, decidedMs, emergencyMs, nowMs);
    }

    Inputs inputs(PeerSignals signals) {
        return Inputs.of(signals, present, lasting);
    }
}
