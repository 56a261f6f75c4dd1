package lnhub.protocol.channel.enforcement;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import lnhub.protocol.channel.ClaimContext;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.VolatileChainState;
import lnhub.protocol.channel.candidates.PendingSplice;
import lnhub.protocol.channel.candidates.SpliceAttempt;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.claims.AnchorClaim;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.Truc;
import lnhub.protocol.units.Bytes;

/**
 * A candidate of a splice that may keep our force close out of the mempool: the peer can give it descendants that no
 * budget outbids (BIP 125, rule 3). Once an HTLC is due we also publish our commitment on the candidate, with a child
 * that pays for both.
 *
 * @param commitments on the candidate's output
 * @param feeSat as much of the candidate's fee as counts for the package
 */
record UnconfirmedSplice(Commitments commitments, int weight, long feeSat) {

    /** The candidate that the mempool was seen to have, else the latest that we have signed. */
    static Optional<UnconfirmedSplice> of(OnChain state, VolatileChainState chain, ClaimContext context) {
        // A version 3 commitment cannot spend an unconfirmed splice of version 2 (BIP 431).
        boolean mayFollow = state.funded().params().format().transactionVersion() != Truc.VERSION;
        return state.funded().splices().unlocked()
                .filter(splice -> splice.confirmed().isEmpty() && mayFollow && isOurForceClose(state)
                        && WaitingCommitment.isDue(state, context))
                .flatMap(splice -> {
                    Optional<ChainTransaction> seen = chain.splice().map(ChainTransaction::parse);
                    return seen.flatMap(known -> splice.attempt(known.txid()))
                            .map(attempt -> of(state, splice, attempt, seen, context))
                            .orElseGet(() -> splice.attempts().reversed().stream().filter(SpliceAttempt::isSigned)
                                    .findFirst().flatMap(latest -> of(state, splice, latest,
                                            latest.signed().map(ChainTransaction::parse), context)));
                });
    }

    /** Only then do we know that our commitment is not revoked, and never will be. */
    private static boolean isOurForceClose(OnChain state) {
        return !state.lost() && state.facts().spend().isEmpty() && state.transaction().isPresent()
                && !state.reason().equals(OnChain.REPEATED);
    }

    /** @param signed empty while the peer withholds its signatures */
    private static Optional<UnconfirmedSplice> of(OnChain state, PendingSplice splice, SpliceAttempt attempt,
            Optional<ChainTransaction> signed, ClaimContext context) {
        long weight = signed.map(known -> 3L * known.unsigned().encode().length() + known.raw().length())
                .orElseGet(() -> attempt.feeSat() * 1000 / Math.max(1, attempt.feeratePerKw()));
        // A miner takes a splice that pays more than that without its descendants.
        long feeSat = Math.min(attempt.feeSat(), weight * context.feerates().feerateWithin(1) / 1000);
        return splice.retired().stream().filter(funding -> funding.txid().equals(attempt.txid())).findFirst()
                .map(funding -> new UnconfirmedSplice(state.funded().commitments().on(funding),
                        (int) Math.min(weight, ChainTransaction.MAX_SIZE), feeSat));
    }

    Effect.Unbinding publishOurCommitment(VolatileChainState chain, ClaimContext context) {
        Unsigned.LocalCommitment ours = CommitmentTransactions.toPublish(commitments, context.keys());
        return signed(ours.build(), chain).<Effect.Unbinding>map(Effect.PublishAgain::new)
                .orElse(new Effect.Sign(ours));
    }

    private static Optional<Bytes> signed(Commitment ours, VolatileChainState chain) {
        return chain.ourCommitment().filter(signed -> ChainTransaction.parse(signed).txid().equals(ours.txid()));
    }

    /**
     * Ours, and those that the peer may have published on the candidate: ours could not outbid their descendants
     * either. The mempool refuses the children of those that it lacks.
     */
    List<WaitingCommitment> waiting(VolatileChainState chain, ClaimContext context) {
        Commitments.Remote remote = commitments.remote();
        List<WaitingCommitment> all = new ArrayList<>();
        Commitment ours = CommitmentTransactions.toPublish(commitments, context.keys()).build();
        waiting(ours, signed(ours, chain).orElseGet(ours::unsignedTransaction)).ifPresent(all::add);
        waiting(CommitmentTransactions.remote(commitments, remote.point(), remote.number(), View.REMOTE), Bytes.EMPTY)
                .ifPresent(all::add);
        if (remote.awaitingRevocation()) {
            waiting(CommitmentTransactions.remote(commitments, remote.nextPoint(), remote.number() + 1,
                    View.REMOTE_SIGNED), Bytes.EMPTY).ifPresent(all::add);
        }
        return all;
    }

    private Optional<WaitingCommitment> waiting(Commitment commitment, Bytes signed) {
        int ownWeight = commitments.params().format().commitmentWeight(commitment.htlcTransactions().size());
        return AnchorClaim.of(ChainClaims.channel(commitments), commitment).map(anchor -> new WaitingCommitment(anchor,
                signed, weight + ownWeight, feeSat + commitment.feeSat(), !signed.isEmpty(), 0, OptionalLong.empty()));
    }
}
