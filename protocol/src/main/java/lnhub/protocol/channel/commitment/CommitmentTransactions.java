package lnhub.protocol.channel.commitment;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.CommitmentKeys;
import lnhub.protocol.transactions.HtlcTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.SpliceTlvs;
import lnhub.protocol.wire.StartBatch;

/** Builds, signs and checks the commitments that {@link Commitments} describes (BOLT 3). */
public final class CommitmentTransactions {
    private CommitmentTransactions() {
    }

    public static Commitment local(Commitments commitments, ChannelSigner signer, long number, View view) {
        ChannelParams params = commitments.params();
        CommitmentKeys keys = signer.localKeys(number, params.local().basepoints(), params.remote().basepoints());
        return Commitment.build(commitments.localCommitment(), keys, number, commitments.spec(view));
    }

    public static Commitment remote(Commitments commitments, PublicKey point, long number, View view) {
        ChannelParams params = commitments.params();
        CommitmentKeys keys = CommitmentKeys.derive(point, params.remote().basepoints(),
                params.local().basepoints());
        return Commitment.build(commitments.remoteCommitment(), keys, number, commitments.spec(view));
    }

    /** Our signatures of the peer's next commitment, or of the one that still waits for its revocation. */
    public static CommitmentSigned sign(Commitments commitments, ChannelSigner signer, View view) {
        return sign(commitments, signer, commitments.remote().nextPoint(), commitments.remote().number() + 1, view);
    }

    /** The same for each funding, behind start_batch where there are several (BOLT 2, "Batching channel messages"). */
    public static List<ChannelMessage> signAll(Commitments commitments, ChannelSigner signer, View view) {
        List<Funding> fundings = commitments.fundings();
        if (fundings.size() == 1) {
            return List.of(sign(commitments, signer, view));
        }
        List<ChannelMessage> batch = new ArrayList<>();
        batch.add(new StartBatch(commitments.params().channelId(), fundings.size(), SpliceTlvs.OF_COMMITMENTS));
        fundings.forEach(funding -> batch.add(sign(commitments.on(funding), signer, view)));
        return batch;
    }

    /** Our signatures of the peer's current commitment: the first on a splice's output. */
    public static CommitmentSigned signCurrent(Commitments commitments, ChannelSigner signer) {
        return sign(commitments, signer, commitments.remote().point(), commitments.remote().number(), View.REMOTE);
    }

    private static CommitmentSigned sign(Commitments commitments, ChannelSigner signer, PublicKey point, long number,
            View view) {
        ChannelParams params = commitments.params();
        CommitmentKeys keys = signer.remoteKeys(point, params.local().basepoints(), params.remote().basepoints());
        Commitment commitment = Commitment.build(commitments.remoteCommitment(), keys, number, commitments.spec(view));
        ChannelSigner.CommitmentSignatures signed = signer.signRemoteCommitment(commitment);
        return new CommitmentSigned(params.channelId(), signed.signature(), signed.htlcSignatures(),
                SpliceTlvs.ofFundingTxid(commitments.funding().txid()));
    }

    private static List<Bytes32> hashes(List<HtlcTransaction> htlcs) {
        List<Bytes32> hashes = new ArrayList<>(htlcs.size());
        for (HtlcTransaction htlc : htlcs) {
            hashes.add(htlc.otherSighash());
        }
        return hashes;
    }

    /** What is wrong with the peer's signatures of our next commitment, if anything is. */
    public static Optional<String> faultIn(Commitments next, ChannelSigner signer, CommitmentSigned message) {
        return faultIn(next, signer, message, next.localNumber() + 1, View.LOCAL_NEXT);
    }

    /** The same of our current commitment: the first on a splice's output. */
    public static Optional<String> faultInCurrent(Commitments current, ChannelSigner signer, CommitmentSigned message) {
        return faultIn(current, signer, message, current.localNumber(), View.LOCAL);
    }

    private static Optional<String> faultIn(Commitments next, ChannelSigner signer, CommitmentSigned message,
            long number, View view) {
        ChannelParams params = next.params();
        CommitmentKeys keys = signer.localKeys(number, params.local().basepoints(), params.remote().basepoints());
        Commitment commitment = Commitment.build(next.localCommitment(), keys, number, next.spec(view));
        if (Secp256k1.firstInvalid(List.of(commitment.sighash()), List.of(message.signature()),
                next.funding().remoteKey()) >= 0) {
            return Optional.of("invalid signature of commitment " + number);
        }
        List<HtlcTransaction> htlcs = commitment.htlcTransactions();
        if (htlcs.size() != message.htlcSignatures().size()) {
            return Optional.of("expected " + htlcs.size() + " HTLC signatures, got " + message.htlcSignatures().size());
        }
        int invalid = htlcs.isEmpty() ? -1
                : Secp256k1.firstInvalid(hashes(htlcs), message.htlcSignatures(), keys.otherHtlcKey());
        return invalid < 0 ? Optional.empty()
                : Optional.of("invalid signature of HTLC output " + invalid + " of commitment " + number);
    }

    /** Our current commitment with both signatures: what a force close publishes. */
    public static Bytes signedLocal(Commitments commitments, ChannelSigner signer) {
        Commitment commitment = local(commitments, signer, commitments.localNumber(), View.LOCAL);
        Signature ours = signer.signLocalCommitment(commitment);
        return commitment.signedTransaction(ours, commitments.funding().signature());
    }
}
