package lnhub.protocol.channel;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.transactions.OutPoint;

/**
 * A claim of ours that is in the mempool again, in the place of those that followed it: whoever has seen it can
 * publish it once what had replaced it is gone. Its outputs may have parted since, and no part may be able to outbid
 * the fee of all (BIP 125, rule 3). So it is our claim again, and is raised as before.
 */
final class OldClaim {
    private OldClaim() {
    }

    /** Empty for what is not ours, and where one of ours pays more: that takes its place, or has taken it already. */
    static Optional<Event.ClaimPublished> takenUp(ChainTransaction seen, OnChain state, Context context) {
        List<OutPoint> inputs = seen.inputs().stream().map(ChainTransaction.Input::outPoint).toList();
        List<PublishedClaim> parts = state.claims().stream().filter(claim -> claim.spendsAny(inputs)).toList();
        Map<OutPoint, Claim> open = ChainClaims.of(state, context.signer()).map(ChainClaims::open).orElse(List.of())
                .stream().collect(Collectors.toMap(Claim::outPoint, claim -> claim));
        Map<OutPoint, FeeInput> known = state.coins().stream()
                .collect(Collectors.toMap(FeeInput::outPoint, coin -> coin, (coin, same) -> coin));
        List<Claim> claims = inputs.stream().map(open::get).filter(Objects::nonNull).toList();
        List<FeeInput> coins = inputs.stream().map(known::get).filter(Objects::nonNull).toList();
        if (claims.isEmpty() || claims.size() + coins.size() < inputs.size() || !isSignedByUs(seen, claims)) {
            return Optional.empty();
        }
        ClaimBatch batch = ClaimBatch.of(claims, context.blockHeight() + 1);
        long feeSat = claims.stream().mapToLong(Claim::amountSat).sum()
                + coins.stream().mapToLong(FeeInput::amountSat).sum()
                - seen.outputs().stream().mapToLong(ChainTransaction.Output::amountSat).sum();
        // As a mempool reckons: the weight that is planned with is off by a twentieth for a single claim.
        long perKw = Math.min(feeSat * 1000 / seen.claimWeight(), FeePolicy.HIGHEST_PER_KW);
        PublishedClaim old = new PublishedClaim(seen.txid(),
                seen.beforeSigning(coins.stream().map(FeeInput::outPoint).toList()),
                claims.stream().map(Claim::outPoint).toList(), coins, feeSat, perKw, context.blockHeight());
        if (batch.needsCoins() == coins.isEmpty()
                || parts.stream().anyMatch(part -> part.txid().equals(seen.txid()) || outbids(part, old))) {
            return Optional.empty();
        }
        return Optional.of(new Event.ClaimPublished(old.after(parts),
                parts.stream().map(PublishedClaim::txid).toList()));
    }

    /**
     * Whether it spends a coin of ours, and nothing else but what one of our claims takes now with coins. Mostly the
     * news of it has only come late; as a rival's it would send that claim behind all others that wait for coins.
     * Not where that claim is thought to be displaced: its parts would not outbid this one.
     */
    static boolean isReplaced(ChainTransaction seen, OnChain state, Rivals rivals) {
        Set<OutPoint> claimed = seen.inputs().stream().map(ChainTransaction.Input::outPoint)
                .collect(Collectors.toCollection(HashSet::new));
        return claimed.removeAll(state.coins().stream().map(FeeInput::outPoint).toList())
                && state.claims().stream().anyMatch(claim -> !claim.txid().equals(seen.txid())
                        && !claim.coins().isEmpty() && Set.copyOf(claim.outputs()).containsAll(claimed)
                        && !rivals.displace(claim));
    }

    /**
     * The same of a penalty for HTLCs, which needs no coins. For a rival it would part, and no part outbid it. What has
     * replaced it may have left out the HTLCs that are not worth the new fee.
     */
    static boolean isReplacedPenalty(ChainTransaction seen, OnChain state, Rivals rivals, Context context) {
        Set<OutPoint> inputs = seen.inputs().stream().map(ChainTransaction.Input::outPoint).collect(Collectors.toSet());
        if (state.claims().stream().noneMatch(claim -> claim.coins().isEmpty() && !claim.txid().equals(seen.txid())
                && !rivals.hasAny(claim.outputs()) && claim.outputs().stream().anyMatch(inputs::contains))) {
            return false;
        }
        List<Claim> penalties = ChainClaims.of(state, context.signer()).map(ChainClaims::open).orElse(List.of())
                .stream().filter(claim -> claim.kind() == Claim.Kind.PENALTY_HTLC && inputs.contains(claim.outPoint()))
                .toList();
        return penalties.size() == inputs.size() && isSignedByUs(seen, penalties);
    }

    /**
     * By its fee and by its rate: after a reorganisation it may have more outputs than the old one. A part may have
     * given its coins back: with others it is made anew, for what its own outputs are worth.
     */
    private static boolean outbids(PublishedClaim part, PublishedClaim old) {
        return part.feeSat() >= old.feeSat() + part.relayFeeSat() && part.feeratePerKw() > old.feeratePerKw()
                && (part.coins().isEmpty() || old.outputs().stream().allMatch(part::spends));
    }

    /** Where it pays says nothing: the wallet gives another address whenever the channel is read from the database. */
    private static boolean isSignedByUs(ChainTransaction seen, List<Claim> claims) {
        Map<OutPoint, ChainTransaction.Input> inputs = seen.inputs().stream()
                .collect(Collectors.toMap(ChainTransaction.Input::outPoint, input -> input, (input, same) -> input));
        return claims.stream().allMatch(claim -> claim.isOurs(inputs.get(claim.outPoint()).witness()));
    }
}
