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
        return without(claim -> FeePolicy.blocksLeft(List.of(claim), nextHeight) < FeePolicy.SECURITY_DELAY,
                published, claims, nextHeight).filter(parting -> published.isWellBelow(nextPerKw)
                && (nextPerKw - parting.goOn.estimatePerKw(context)) * parting.goOn.weight(0) / 1000
                        > sumSat(parting.left));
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
