package lnhub.protocol.channel;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.FeePolicy;

/**
 * HTLCs on the peer's commitment that were claimed together, and go on apart: those that have time take the place of
 * all. Not where they are worth less than the others, or the fee of all would leave little of them.
 *
 * @param left which begin anew
 */
record Parting(ClaimBatch goOn, List<Claim> left) {

    /** @param nextPerKw what they would pay now if they stayed together */
    static Optional<Parting> of(PublishedClaim published, List<Claim> claims, long nextPerKw, Context context) {
        int nextHeight = context.blockHeight() + 1;
        // A pin that only the miners see would hold all. One that shows has taken their place a block later.
        if (claims.stream().anyMatch(claim -> isHtlc(claim) && claim.isContested(nextHeight - 1))) {
            return without(claim -> claim.isContested(nextHeight), published, claims, nextHeight);
        }
        // They pay for the haste of what is due only until that has cost as much as it is worth.
        return without(claim -> isDue(claim, nextHeight), published, claims, nextHeight)
                .filter(parting -> published.isWellBelow(nextPerKw) && parting.saves(nextPerKw, context));
    }

    /**
     * A rival has taken the place of what was hastened: those that have time need not outbid that, and begin at the
     * estimate. Should the peer publish it again, it is a poor pin at such a rate.
     *
     * @param claims that would go on together
     */
    static Optional<Parting> afterRival(PublishedClaim published, List<Claim> claims, Context context) {
        int nextHeight = context.blockHeight() + 1;
        Map<Boolean, List<Claim>> due = claims.stream()
                .collect(Collectors.partitioningBy(claim -> !isHtlc(claim) || isDue(claim, nextHeight)));
        return Optional.of(due.get(false)).filter(goOn -> claims.size() > 1 && !goOn.isEmpty())
                .map(goOn -> new Parting(ClaimBatch.of(goOn, nextHeight), due.get(true)))
                .filter(parting -> published.feeratePerKw() > 2 * parting.goOn.estimatePerKw(context)
                        && parting.saves(published.feeratePerKw(), context));
    }

    /** Whether this rate costs those that go on more than the others are worth. */
    private boolean saves(long hastePerKw, Context context) {
        return (hastePerKw - goOn.estimatePerKw(context)) * goOn.weight(0) / 1000 > sumSat(left);
    }

    private static boolean isDue(Claim claim, int nextHeight) {
        return FeePolicy.blocksLeft(List.of(claim), nextHeight) < FeePolicy.SECURITY_DELAY;
    }

    private static Optional<Parting> without(Predicate<Claim> isLeft, PublishedClaim published, List<Claim> claims,
            int nextHeight) {
        Map<Boolean, List<Claim>> left = claims.stream()
                .collect(Collectors.partitioningBy(isLeft.and(Parting::isHtlc)));
        long goOnSat = sumSat(left.get(false));
        return left.get(true).isEmpty() || goOnSat <= sumSat(left.get(true)) || published.feeSat() > goOnSat * 3 / 4
                ? Optional.empty()
                : Optional.of(new Parting(ClaimBatch.of(left.get(false), nextHeight), left.get(true)));
    }

    private static boolean isHtlc(Claim claim) {
        return claim.kind() == Claim.Kind.HTLC_PREIMAGE;
    }

    private static long sumSat(List<Claim> claims) {
        return claims.stream().mapToLong(Claim::amountSat).sum();
    }
}
