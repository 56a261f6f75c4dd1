package lnhub.protocol.channel;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.transactions.OutPoint;

/**
 * HTLCs that the peer can take in a block or two, on either commitment. One that a transaction leaves out, so that the
 * most valuable can pay more, has no time to be taken later, nor to take its steps from the estimate again.
 *
 * @param leastPerKw what they offer from the beginning
 */
record LastBlocks(Set<OutPoint> outputs, long leastPerKw) {
    static final LastBlocks NONE = new LastBlocks(Set.of(), 0);

    static LastBlocks of(List<Claim> open, int nextHeight) {
        return new LastBlocks(open.stream().filter(claim ->
                        (claim.secondStage().isPresent() || claim.kind() == Claim.Kind.HTLC_PREIMAGE)
                        && !claim.isContested(nextHeight) && claim.isContested(nextHeight + ClaimBatch.LAST_BLOCKS))
                .map(Claim::outPoint).collect(Collectors.toSet()), 0);
    }

    /**
     * Whether the last of those that stay is kept, though the best could not outbid all then. What has one block left
     * cannot be taken later; but where it brings less after fees, the best that have more are not risked: a sender
     * could hold them with one small HTLC.
     */
    static boolean comeFirst(List<Claim> stay, List<Claim> best, long feeratePerKw, int nextHeight) {
        Predicate<Claim> hasMore = claim -> !claim.isContested(nextHeight + 1);
        Predicate<Claim> hasOne = claim -> !claim.isContested(nextHeight) && !hasMore.test(claim);
        ToLongFunction<Claim> netSat = claim -> claim.amountSat() - claim.weight() * feeratePerKw / 1000;
        return hasOne.test(stay.getLast()) && stay.stream().filter(hasOne).mapToLong(netSat).sum()
                > best.stream().filter(hasMore).mapToLong(netSat).sum();
    }

    /**
     * Whether claims that nobody else can take yet ask for coins before the races. A race may keep the only coin for a
     * block and be lost, and what expires meanwhile is the next race: so all that expire block after block are at
     * stake, and go first where they are worth more. Not what waits in the transaction of a race: it rises with that.
     */
    static boolean outweighRaces(List<Claim> batch, List<ClaimBatch> asking, OnChain state, int nextHeight) {
        List<Claim> raced = asking.stream().flatMap(each -> each.claims().stream())
                .filter(claim -> claim.isRacedFor(nextHeight)).toList();
        long racedSat = raced.stream().mapToLong(Claim::amountSat).sum();
        List<PublishedClaim> shared = state.claims().stream()
                .filter(made -> made.spendsAny(raced.stream().map(Claim::outPoint).toList())).toList();
        if (racedSat == 0 || batch.stream().anyMatch(claim -> claim.isContested(nextHeight)
                || shared.stream().anyMatch(made -> made.spends(claim.outPoint())))) {
            return false;
        }
        long atStakeSat = 0;
        long height = nextHeight;
        for (Claim claim : batch.stream().sorted(Comparator.comparingLong(Claim::deadline)).toList()) {
            if (!claim.isRacedFor(height + 1)) {
                break;
            }
            atStakeSat += claim.amountSat();
            height = claim.deadline();
        }
        return atStakeSat > racedSat;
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

    /**
     * What those that stay must pay in the last blocks before the peer can take them, where blocks have passed over the
     * same transaction: it has no more coins, and the estimate is wrong. Until then fees may fall, and all be saved.
     * The least valuable are given up for it, after six blocks a third of the worth, and before in proportion. More
     * than that must be due: their sender can add a small one that expires early.
     */
    static long lastTryPerKw(ClaimBatch batch, PublishedClaim published, int blocksWaited, Context context) {
        int nextHeight = context.blockHeight() + 1;
        long dueSat = batch.claims().stream().filter(claim -> !claim.isContested(nextHeight)
                        && claim.isContested(nextHeight + ClaimBatch.LAST_BLOCKS))
                .mapToLong(Claim::amountSat).sum();
        long spareSat = batch.sumSat() * Math.min(blocksWaited, FeePolicy.PATIENCE) / (3 * FeePolicy.PATIENCE);
        if (dueSat <= spareSat) {
            return 0;
        }
        int coins = published.coins().size();
        long lighter = batch.weight(coins);
        for (Claim claim : batch.claims().stream().skip(1).sorted(ClaimBatch.BY_WORTH.reversed()).toList()) {
            spareSat -= claim.amountSat();
            lighter -= spareSat >= 0 ? claim.weight() : 0;
        }
        return Math.max(blocksWaited >= FeePolicy.PATIENCE ? published.feeratePerKw() * 3 / 2 : 0,
                lighter < batch.weight(coins) ? published.feeSat() * 1000 / lighter : 0);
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
