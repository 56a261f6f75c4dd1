package lnhub.protocol.channel.enforcement;

import java.util.Optional;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.PublishedClaim;
import lnhub.protocol.transactions.OutPoint;

/**
 * An output on chain that is ours to take and that nobody has taken yet, for people to read.
 *
 * @param fromHeight the first block that may contain the transaction that takes it
 * @param deadline the first block that is too late, as the sweeper reckons; empty when waiting loses nothing
 * @param published the transaction for it that waits to be confirmed, if there is one
 * @param overBudget whether there is none because it would cost too much now, whatever the wallet has
 * @param sweep empty for the funding output, while no commitment has confirmed
 */
public record PendingClaim(OutPoint outPoint, long amountSat, int fromHeight, Optional<Integer> deadline,
        Optional<PublishedClaim> published, boolean overBudget, Optional<Sweep> sweep) {

    /** @param budgetSat the most that the sweep may cost; 0 where the peer's signature has fixed the fee */
    public record Sweep(Claim.Kind kind, Resolution.Type type, long budgetSat) {
    }

    /** What keeps an output from being ours. */
    public enum WaitsFor { MATURITY, FEE, CONFIRMATION, LOWER_FEES }

    /**
     * A transaction that pays less than mempools take has been thrown out of them, and waits for a higher fee.
     *
     * @param height of the tip
     * @param leastPerKw what mempools take at the moment, in satoshi per 1000 weight units
     */
    public WaitsFor waitsFor(int height, long leastPerKw) {
        if (published.isPresent()) {
            return published.get().feeratePerKw() >= leastPerKw ? WaitsFor.CONFIRMATION : WaitsFor.FEE;
        }
        return fromHeight > height + 1 ? WaitsFor.MATURITY : overBudget ? WaitsFor.LOWER_FEES : WaitsFor.FEE;
    }
}
