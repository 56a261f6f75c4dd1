package lnhub.load.market;

import java.util.List;

/**
 * What a strategy has achieved in one run.
 *
 * @param feesByDayMsat the fees earned up to the end of each day
 * @param restoringMsat what it would cost to return to the opening balances
 * @param failed HTLCs that the hub refused, or that its incoming peer lacked the balance for
 * @param updates channel_updates, of all channels together
 */
public record Outcome(List<Long> feesByDayMsat, long rebalancingMsat, long restoringMsat, long settled, long failed,
        long updates) {

    public long feesMsat() {
        return feesByDayMsat.getLast();
    }

    public long netMsat() {
        return feesMsat() - rebalancingMsat - restoringMsat;
    }

    /** 1 if nothing came. */
    public double successShare() {
        return failed == 0 ? 1 : (double) settled / (settled + failed);
    }
}
