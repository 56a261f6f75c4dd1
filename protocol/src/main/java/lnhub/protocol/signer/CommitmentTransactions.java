package lnhub.protocol.signer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.signer.SignerRequest.ValidateLocalCommitment;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.CommitmentHtlc;
import lnhub.protocol.transactions.CommitmentKeys;
import lnhub.protocol.transactions.CommitmentTerms;
import lnhub.protocol.transactions.HtlcTransaction;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.SpliceTlvs;
import lnhub.protocol.wire.StartBatch;

/** Builds and checks the commitments that {@link Commitments} describes, and words the signer's requests (BOLT 3). */
public final class CommitmentTransactions {
    private CommitmentTransactions() {
    }

    private static CommitmentTerms localTerms(Commitments commitments, long number, View view) {
        ChannelParams params = commitments.params();
        return new CommitmentTerms(commitments.localCommitment(), params.local().basepoints(),
                params.remote().basepoints(), number, commitments.spec(view));
    }

    private static CommitmentTerms remoteTerms(Commitments commitments, long number, View view) {
        ChannelParams params = commitments.params();
        return new CommitmentTerms(commitments.remoteCommitment(), params.remote().basepoints(),
                params.local().basepoints(), number, commitments.spec(view));
    }

    public static Commitment local(Commitments commitments, ChannelPublicKeys keys, long number, View view) {
        return localTerms(commitments, number, view).build(keys.commitmentPoint(number));
    }

    public static Commitment remote(Commitments commitments, PublicKey point, long number, View view) {
        return remoteTerms(commitments, number, view).build(point);
    }

    // --- the peer's commitments, which we sign ---

    public static SignerRequest signCurrentRemote(Commitments commitments) {
        return signRemote(commitments, commitments.remote().number(), View.REMOTE, commitments.remote().point());
    }

    private static SignerRequest signRemote(Commitments commitments, long number, View view, PublicKey point) {
        return new SignerRequest.SignRemoteCommitment(remoteTerms(commitments, number, view),
                commitments.fulfilled(view), point);
    }

    /** Our commitment_signed of the peer's next commitment, or of the one that still waits for its revocation. */
    public static Unsigned.ToPeer commitmentSigned(Commitments commitments, View view) {
        return commitmentSigned(commitments,
                signRemote(commitments, commitments.remote().number() + 1, view, commitments.remote().nextPoint()));
    }

    public static Unsigned.ToPeer commitmentSigned(Commitments commitments, SignerRequest request) {
        return new Unsigned.ToPeer(new CommitmentSigned(commitments.params().channelId(), Unsigned.BLANK, List.of(),
                SpliceTlvs.ofFundingTxid(commitments.funding().txid())), request);
    }

    /** @param proposed our updates that are not signed yet */
    public static SignerRequest.ReserveHtlcs reserve(long signedNumber, List<Update> proposed) {
        List<CommitmentHtlc> htlcs = new ArrayList<>(proposed.size());
        for (Update update : proposed) {
            if (update instanceof Update.Add add) {
                htlcs.add(new CommitmentHtlc(true, add.id(), add.amountMsat(), add.paymentHash(), add.cltvExpiry()));
            }
        }
        return new SignerRequest.ReserveHtlcs(signedNumber, htlcs);
    }

    /** @param first at commitment 0 */
    public static SignerRequest.AddChannel addChannel(Commitments first) {
        return new SignerRequest.AddChannel(first.params(), first.funding().output(), first.localMsat(),
                first.feeratePerKw(), first.remote().point());
    }

    /** One for each funding. */
    public static List<Unsigned.ToPeer> batch(Commitments commitments, View view) {
        return commitments.fundings().size() == 1 ? List.of(commitmentSigned(commitments, view))
                : commitments.fundings().stream().map(each -> commitmentSigned(commitments.on(each), view)).toList();
    }

    /** What precedes a batch of several (BOLT 2, "Batching channel messages"). */
    public static Optional<StartBatch> startBatch(Commitments commitments) {
        int size = commitments.fundings().size();
        return size == 1 ? Optional.empty()
                : Optional.of(new StartBatch(commitments.params().channelId(), size, SpliceTlvs.OF_COMMITMENTS));
    }

    // --- ours, which the peer signs ---

    /** Our next commitment, with the peer's signatures, which nobody has checked yet. */
    public static ValidateLocalCommitment nextLocal(Commitments next, CommitmentSigned message) {
        return new ValidateLocalCommitment(localTerms(next, next.localNumber() + 1, View.LOCAL_NEXT),
                next.fulfilled(View.LOCAL_NEXT), message.signature(), message.htlcSignatures());
    }

    /** Our current commitment, with the signatures that its funding has. */
    public static ValidateLocalCommitment currentLocal(Commitments commitments) {
        return new ValidateLocalCommitment(localTerms(commitments, commitments.localNumber(), View.LOCAL),
                commitments.fulfilled(View.LOCAL), commitments.funding().signature(),
                commitments.funding().htlcSignatures());
    }

    /** The same, to be published. */
    public static Unsigned.LocalCommitment toPublish(Commitments commitments, ChannelPublicKeys keys) {
        return new Unsigned.LocalCommitment(currentLocal(commitments), keys.commitmentPoint(commitments.localNumber()));
    }

    /** What is wrong with the peer's signatures, if anything is. */
    public static Optional<String> faultIn(ValidateLocalCommitment signed, ChannelPublicKeys ours) {
        CommitmentTerms terms = signed.terms();
        long number = terms.number();
        CommitmentKeys keys = CommitmentKeys.derive(ours.commitmentPoint(number), terms.holder(), terms.other());
        Commitment commitment = Commitment.build(terms.params(), keys, number, terms.spec());
        if (Secp256k1.firstInvalid(List.of(commitment.sighash()), List.of(signed.signature()),
                terms.params().otherFundingKey()) >= 0) {
            return Optional.of("invalid signature of commitment " + number);
        }
        List<Bytes32> htlcs = commitment.htlcTransactions().stream().map(HtlcTransaction::otherSighash).toList();
        if (htlcs.size() != signed.htlcSignatures().size()) {
            return Optional.of("expected " + htlcs.size() + " HTLC signatures, got " + signed.htlcSignatures().size());
        }
        int invalid = htlcs.isEmpty() ? -1
                : Secp256k1.firstInvalid(htlcs, signed.htlcSignatures(), keys.otherHtlcKey());
        return invalid < 0 ? Optional.empty()
                : Optional.of("invalid signature of HTLC output " + invalid + " of commitment " + number);
    }
}
