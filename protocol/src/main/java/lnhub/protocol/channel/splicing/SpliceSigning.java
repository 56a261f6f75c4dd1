package lnhub.protocol.channel.splicing;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.FundingChain;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.SpliceStep;
import lnhub.protocol.channel.candidates.SpliceAttempt;
import lnhub.protocol.channel.candidates.Splices;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.FundingSignatures;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.interactivetx.NegotiationFailure;
import lnhub.protocol.interactivetx.PeerWitnesses;
import lnhub.protocol.interactivetx.SharedTransaction;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.SpliceTlvs;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.TxSignatures;

/**
 * The signatures of a negotiated splice: commitment_signed both ways, then tx_signatures. Ours leaves only when the
 * peer's signature of our commitment on the new output is recorded, and the backup has that output.
 */
record SpliceSigning(Normal state, SpliceAttempt attempt, Context context) {
    /** Of the agreed feerate. Weights are estimates until the transaction is signed. */
    private static final int LEAST_FEERATE_PERCENT = 95;

    /** Of the candidate whose signatures are being exchanged, if there is one. */
    static Optional<SpliceSigning> of(Normal state, Context context) {
        return state.funded().splices().incomplete().map(attempt -> new SpliceSigning(state, attempt, context));
    }

    private Commitments commitments() {
        return state.funded().commitments();
    }

    private SharedTransaction transaction() {
        return attempt.transaction().orElseThrow();
    }

    private boolean hasPeerCommitment() {
        return commitments().funding(attempt.txid()).isPresent();
    }

    /** Whether this is the answer to our {@link Effect.PrepareSplice} on this connection. */
    boolean awaitsPreparation(Bytes32 txid, Link link) {
        return attempt.stage() == SpliceAttempt.Stage.NEGOTIATED && attempt.txid().equals(txid)
                && link.quiescence().step() instanceof SpliceStep.Signing;
    }

    /** Nothing can fail on our side from here on, so the peer never signs a splice that we then have to abort. */
    Decision prepared(List<Bytes> witnesses, Link link) {
        DecisionDraft draft = new DecisionDraft(link);
        draft.event(new Event.SpliceTxidUsed(new Splices.UsedTxid(attempt.txid(), transaction().lockTime())));
        draft.bind(new Event.SpliceCommitmentSent(witnesses), new Effect.SignBinding(commitment()));
        return thenSignIfFirst(draft.decision());
    }

    Unsigned commitment() {
        Commitments spliced = commitments().on(attempt.funding());
        return CommitmentTransactions.commitmentSigned(spliced, CommitmentTransactions.signCurrentRemote(spliced));
    }

    /** No revocation follows: the commitment number stays. */
    Decision received(CommitmentSigned message, Link link) {
        if (hasPeerCommitment()) {
            Violation.check(SpliceTlvs.fundingTxid(message).map(attempt.txid()::equals).orElse(true),
                    "commitment_signed before the splice is signed");
            return Decision.none(link);
        }
        var ours = CommitmentTransactions.currentLocal(
                commitments().on(attempt.funding().signed(message.signature(), message.htlcSignatures())));
        CommitmentTransactions.faultIn(ours, context.keys()).ifPresent(fault -> {
            throw new NegotiationFailure(fault);
        });
        return thenSignIfFirst(Decision.recorded(link, new Event.SpliceCommitmentsReceived(
                List.of(new FundingSignatures(attempt.txid(), message.signature(), message.htlcSignatures()))),
                new Effect.TellSigner(ours)));
    }

    private Decision thenSignIfFirst(Decision before) {
        SpliceSigning next = of((Normal) before.appliedTo(state), context).orElseThrow();
        boolean due = attempt.signsFirst() && next.attempt.stage() == SpliceAttempt.Stage.COMMITTED
                && next.hasPeerCommitment();
        return due ? before.and(next.sign(before.link())) : before;
    }

    private Decision sign(Link link) {
        return Decision.recorded(link, new Event.SpliceSignaturesSent(), new Effect.SignBinding(signatures()));
    }

    /** Signatures are deterministic, so a retransmission repeats them. */
    Unsigned signatures() {
        return new Unsigned.ToPeer(new TxSignatures(commitments().params().channelId(), attempt.txid(),
                attempt.witnesses(), TlvStream.EMPTY), new SignerRequest.SignSplice(transaction(), parent()));
    }

    private FundingOutput parent() {
        return new FundingChain(state.funded()).root().output();
    }

    Decision received(TxSignatures message, Link link) {
        Violation.check(hasPeerCommitment() && attempt.stage() != SpliceAttempt.Stage.NEGOTIATED,
                "tx_signatures before commitment_signed");
        NegotiationFailure.check(message.txid().equals(attempt.txid()), "tx_signatures is for another transaction");
        FundingOutput parent = parent();
        Signature theirs = SpliceTlvs.sharedSignature(message)
                .filter(shared -> Secp256k1.verify(transaction().sharedSighash(parent), shared, parent.remoteKey()))
                .orElseThrow(() -> Violation.fail("tx_signatures has no valid shared_input_signature"));
        PeerWitnesses.check(transaction(), message.witnesses());
        return (attempt.isSigned() ? Decision.none(link) : sign(link)).and(Decision.of(link, new Effect.Sign(
                new Unsigned.Splice(transaction(), parent, theirs, attempt.witnesses(), message.witnesses()))));
    }

    /** The signer has added our signature to the peer's. */
    Decision completed(Bytes signed, Link link) {
        DecisionDraft draft = new DecisionDraft(link.at(new SpliceStep.Over()));
        draft.bind(new Event.SpliceCompleted(signed), new Effect.PublishTx(signed));
        feerateShortfall(signed).ifPresent(draft::effect);
        if (attempt.initiator()) {
            draft.effect(new Effect.Answer(new Effect.Outcome.FundingPublished(attempt.funding().outPoint())));
        }
        return draft.decision();
    }

    /**
     * The peer's witnesses may be heavier than it has paid for. The candidate stays: the peer can publish it with
     * lighter ones, and a force close does not depend on it.
     */
    private Optional<Effect.Alert> feerateShortfall(Bytes signed) {
        long weight = 3L * transaction().unsigned().encode().length() + signed.length();
        long paidPerKw = attempt.feeSat() * 1000 / weight;
        return paidPerKw * 100 >= (long) attempt.feeratePerKw() * LEAST_FEERATE_PERCENT ? Optional.empty()
                : Optional.of(new Effect.Alert("splice " + attempt.txid().reversed() + " pays " + paidPerKw
                        + " sat/kw with the peer's witnesses, not the agreed " + attempt.feeratePerKw()
                        + " sat/kw: it may not confirm"));
    }
}
