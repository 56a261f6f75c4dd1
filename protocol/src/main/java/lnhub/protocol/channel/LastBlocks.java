package lnhub.protocol.channel;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import lnhub.protocol.claims.Batching;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.OutPoint;

/**
 * HTLCs that want coins and that the peer can take in a block or two. One that a transaction leaves out, so that the
 * most valuable can pay more, has no time to be taken later, nor to take its steps from the estimate again.
 *
 * @param leastPerKw what they offer from the beginning
 */
record LastBlocks(Set<OutPoint> outputs, long leastPerKw) {
    static final LastBlocks NONE = new LastBlocks(Set.of(), 0);

    static LastBlocks of(List<Claim> open, int nextHeight) {
        return new LastBlocks(open.stream().filter(claim -> claim.secondStage().isPresent()
                        && !claim.isContested(nextHeight) && claim.isContested(nextHeight + ClaimBatch.LAST_BLOCKS))
                .map(Claim::outPoint).collect(Collectors.toSet()), 0);
    }

    static boolean hasOneLeft(Claim claim, int nextHeight) {
        return !claim.isContested(nextHeight) && claim.isContested(nextHeight + 1);
    }

    /**
     * Where the best cannot outbid those that must stay, others would be left out in vain: it needs all that add more
     * to the budget than to the fee. Not those in their last blocks: a pin on what expires first would hold them.
     */
    static ClaimBatch withThoseThatPay(List<Claim> stay, ClaimBatch all, long feeratePerKw, int nextHeight) {
        return ClaimBatch.of(all.byStay(feeratePerKw, nextHeight).stream().filter(claim -> stay.contains(claim)
                || !claim.isContested(nextHeight + ClaimBatch.LAST_BLOCKS)
                        && Batching.isEconomic(claim, 2 * feeratePerKw)).toList(), nextHeight);
    }

    /**
     * Where blocks have just passed over their commitment the estimate has been tried: they begin with a step, since
     * they may have no block for a second one.
     */
    LastBlocks after(ChainFacts facts, Hearsay chain, Context context) {
        boolean passedOver = facts.spend().orElseThrow().height() == context.blockHeight()
                && context.blocksWaited(chain.closing().orElse(context.blockHeight())) > 1;
        return passedOver ? new LastBlocks(outputs, 2L * context.feerateWithin().applyAsInt(1)) : this;
    }

    /** Whether none of these transactions takes one of them. */
    boolean isAnyLeftOutOf(List<PublishedClaim> published) {
        return outputs.stream().anyMatch(output -> published.stream().noneMatch(claim -> claim.spends(output)));
    }

    /** What a first transaction for these would have paid together with the others that are due; 0 if it has time. */
    long offeredPerKw(ClaimBatch batch, List<PublishedClaim> published) {
        return batch.claims().stream().map(Claim::outPoint).noneMatch(outputs::contains) ? 0
                : published.stream().filter(claim -> claim.outputs().stream().anyMatch(outputs::contains))
                        .mapToLong(PublishedClaim::feeratePerKw).reduce(leastPerKw, Math::max);
    }
}
