package lnhub.protocol.channel.enforcement;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/**
 * What became of an output of a force close, in lnd's terms. The names of types and outcomes are stored.
 *
 * @param spentBy empty if nobody has taken it
 */
public record Resolution(Type type, Outcome outcome, OutPoint outPoint, long amountSat, Optional<Bytes32> spentBy) {

    /** {@code COMMIT} is our balance, or in a revoked commitment either side's. */
    public enum Type { COMMIT, INCOMING_HTLC, OUTGOING_HTLC, ANCHOR }

    /**
     * An HTLC is {@code CLAIMED} with its preimage and has a {@code TIMEOUT} without, whichever side takes it. One that
     * an HTLC transaction takes has a {@code FIRST_STAGE}, and a second resolution for that transaction's output. A
     * penalty is {@code CLAIMED}.
     */
    public enum Outcome { CLAIMED, UNCLAIMED, FIRST_STAGE, TIMEOUT }

    /** As if the channel ended now. Without the anchor, which a channel does not watch. */
    public static List<Resolution> of(OnChain state, ChannelPublicKeys keys) {
        return ChainClaims.of(state, keys).map(claims -> Stream.concat(
                claims.htlcs().values().stream().map(htlc -> ofHtlc(htlc, state, claims)),
                claims.all().stream().filter(claim -> !claims.htlcs().containsKey(claim.outPoint()))
                        .map(claim -> ofClaim(claim, state, claims))).toList()).orElse(List.of());
    }

    private static Resolution ofHtlc(ChainClaims.HtlcOutput htlc, OnChain state, ChainClaims claims) {
        Optional<ChainFacts.Taken> taken = Optional.ofNullable(state.facts().taken().get(htlc.outPoint()));
        boolean ourCommitment = state.spend().orElseThrow() instanceof FundingSpend.Ours;
        Outcome outcome = taken.map(how -> ourCommitment && how.preimage() != htlc.offeredByUs() ? Outcome.FIRST_STAGE
                        : how.preimage() ? Outcome.CLAIMED : Outcome.TIMEOUT)
                .orElse(htlc.offeredByUs() ? Outcome.UNCLAIMED : Outcome.TIMEOUT);
        return new Resolution(claims.type(htlc.outPoint()), outcome, htlc.outPoint(), htlc.htlc().amountMsat() / 1000,
                taken.map(ChainFacts.Taken::txid));
    }

    /** Our balance, the output of our HTLC transaction, or a penalty. */
    private static Resolution ofClaim(Claim claim, OnChain state, ChainClaims claims) {
        Type type = claims.type(claim.outPoint());
        Optional<ChainFacts.Taken> taken = Optional.ofNullable(state.facts().taken().get(claim.outPoint()));
        Outcome outcome = taken.map(how -> {
            if (OnChainBalances.isLast(claim, how, state)) {
                return claim.kind() == Claim.Kind.DELAYED && type == Type.OUTGOING_HTLC ? Outcome.TIMEOUT
                        : Outcome.CLAIMED;
            }
            return claim.kind() == Claim.Kind.PENALTY_HTLC ? Outcome.FIRST_STAGE : Outcome.UNCLAIMED;
        }).orElse(Outcome.UNCLAIMED);
        return new Resolution(type, outcome, claim.outPoint(), claim.amountSat(), taken.map(ChainFacts.Taken::txid));
    }
}
