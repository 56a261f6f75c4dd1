package lnhub.protocol.channel;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/**
 * Outputs that somebody else was seen to spend in the mempool, where our claim may then be refused. What replaces a
 * transaction there need not take the same outputs, so each is kept with what was last seen to take it.
 *
 * @param beaten the last claim of ours that the mempool has refused beside a rival, by its first output
 */
record Rivals(Map<OutPoint, Bytes32> txids, Map<OutPoint, Bytes32> beaten) {
    static final Rivals NONE = new Rivals(Map.of(), Map.of());

    Rivals with(Collection<OutPoint> outputs, Bytes32 txid) {
        Map<OutPoint, Bytes32> more = new HashMap<>(txids);
        outputs.forEach(output -> more.put(output, txid));
        return new Rivals(more, beaten);
    }

    Rivals refusing(PublishedClaim claim) {
        Map<OutPoint, Bytes32> more = new HashMap<>(beaten);
        more.put(claim.outputs().getFirst(), claim.txid());
        return hasAny(claim.outputs()) ? new Rivals(txids, more) : this;
    }

    boolean haveBeaten(PublishedClaim claim) {
        return claim.txid().equals(beaten.get(claim.outputs().getFirst()));
    }

    boolean isKnown(OutPoint output, Bytes32 txid) {
        return txid.equals(txids.get(output));
    }

    boolean hasAny(Collection<OutPoint> outputs) {
        return outputs.stream().anyMatch(txids::containsKey);
    }

    /** Whether somebody takes some of these outputs and not the others, or not in the same transaction. */
    boolean divide(Collection<OutPoint> outputs) {
        return outputs.stream().map(output -> Optional.ofNullable(txids.get(output))).distinct().count() > 1;
    }

    /** Whether somebody has taken a part of what coins pay for as a whole. */
    boolean displace(PublishedClaim published) {
        return !published.coins().isEmpty() && divide(published.outputs());
    }

    /**
     * What must not be in one transaction of ours, or whoever pins one output would keep the others too.
     *
     * @return first what nobody else takes, if anything, then what is worth most
     */
    List<List<Claim>> apart(Collection<Claim> claims) {
        Map<Optional<Bytes32>, List<Claim>> byRival = claims.stream()
                .collect(Collectors.groupingBy(claim -> Optional.ofNullable(txids.get(claim.outPoint()))));
        List<List<Claim>> groups = new ArrayList<>(byRival.values());
        groups.sort(Comparator.<List<Claim>, Boolean>comparing(group -> txids.containsKey(group.getFirst().outPoint()))
                .thenComparing(Comparator.<List<Claim>>comparingLong(
                        group -> group.stream().mapToLong(Claim::amountSat).sum()).reversed()));
        return groups;
    }

    /**
     * What one transaction took, output by output, the most valuable first. Not where none could outbid it, or a dearer
     * one before it: a rival can go, and the peer publish ours again, which would pin them at no cost to him. Penalties
     * for HTLCs part all the same: what he takes of them is taken from him again.
     */
    List<List<Claim>> separated(List<Claim> claims, PublishedClaim published, int nextHeight) {
        List<List<Claim>> each = claims.stream().sorted(Comparator.comparingLong(Claim::amountSat).reversed())
                .map(List::of).toList();
        boolean mayComeBack = hasAny(published.outputs()) || published.highestFeeSat() > published.feeSat();
        return claims.getFirst().kind() != Claim.Kind.PENALTY_HTLC && mayComeBack
                && !ClaimBatch.of(each.getFirst(), nextHeight).canOutbid(published.highestFeeSat()) ? apart(claims)
                : each;
    }
}
