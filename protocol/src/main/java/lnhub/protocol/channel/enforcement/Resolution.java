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

    /** {@code COMMIT} is our balance. */
    public enum Type { COMMIT, INCOMING_HTLC, OUTGOING_HTLC }

    /**
     * An HTLC is {@code CLAIMED} with its preimage and has a {@code TIMEOUT} without, whichever side takes it. One that
     * our HTLC transaction takes has a {@code FIRST_STAGE}, and a second resolution for that transaction's output.
     */
    public enum Outcome { CLAIMED, UNCLAIMED, FIRST_STAGE, TIMEOUT }

    /**
     * As if the channel ended now. Penalties have none, as in lnd; nor have anchors, which are not watched once their
     * commitment is confirmed.
     */
    public static List<Resolution> of(OnChain state, ChannelPublicKeys keys) {
        return ChainClaims.of(state, keys).map(claims -> Stream.concat(
                claims.htlcs().values().stream().map(htlc -> ofHtlc(htlc, state)),
                claims.all().stream().flatMap(claim -> ofDelayed(claim, state, claims).stream())).toList())
                .orElse(List.of());
    }

    private static Resolution ofHtlc(ChainClaims.HtlcOutput htlc, OnChain state) {
        Optional<ChainFacts.Taken> taken = Optional.ofNullable(state.facts().taken().get(htlc.outPoint()));
        boolean ourCommitment = state.spend().orElseThrow() instanceof FundingSpend.Ours;
        Outcome outcome = taken.map(how -> ourCommitment && how.preimage() != htlc.offeredByUs() ? Outcome.FIRST_STAGE
                        : how.preimage() ? Outcome.CLAIMED : Outcome.TIMEOUT)
                .orElse(htlc.offeredByUs() ? Outcome.UNCLAIMED : Outcome.TIMEOUT);
        return new Resolution(type(htlc), outcome, htlc.outPoint(), htlc.htlc().amountMsat() / 1000,
                taken.map(ChainFacts.Taken::txid));
    }

    /** Our balance, or the output of our HTLC transaction. Of a forgotten commitment both count as balance. */
    private static Optional<Resolution> ofDelayed(Claim claim, OnChain state, ChainClaims claims) {
        if (claim.kind() != Claim.Kind.DELAYED && claim.kind() != Claim.Kind.TO_REMOTE) {
            return Optional.empty();
        }
        Type type = OnChainBalances.origin(claim.outPoint(), state).map(claims.htlcs()::get).map(Resolution::type)
                .orElse(Type.COMMIT);
        Optional<ChainFacts.Taken> taken = Optional.ofNullable(state.facts().taken().get(claim.outPoint()));
        Outcome outcome = taken.filter(how -> OnChainBalances.isLast(claim, how, state)).isEmpty() ? Outcome.UNCLAIMED
                : type == Type.OUTGOING_HTLC ? Outcome.TIMEOUT : Outcome.CLAIMED;
        return Optional.of(new Resolution(type, outcome, claim.outPoint(), claim.amountSat(),
                taken.map(ChainFacts.Taken::txid)));
    }

    private static Type type(ChainClaims.HtlcOutput htlc) {
        return htlc.offeredByUs() ? Type.OUTGOING_HTLC : Type.INCOMING_HTLC;
    }
}
