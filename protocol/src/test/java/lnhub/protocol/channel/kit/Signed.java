package lnhub.protocol.channel.kit;

import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.transactions.ClosingTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.CommitmentSigned;

/** Signs for a test that plays a channel's peer, or checks its signatures. */
public final class Signed {
    private Signed() {
    }

    public static CommitmentSigned commitment(Commitments commitments, LocalChannelSigner signer, View view) {
        return (CommitmentSigned) signer.sign(CommitmentTransactions.commitmentSigned(commitments, view));
    }

    /** Of the peer's current commitment, as on a splice's output. */
    public static CommitmentSigned currentCommitment(Commitments commitments, LocalChannelSigner signer) {
        return (CommitmentSigned) signer.sign(CommitmentTransactions.commitmentSigned(commitments,
                CommitmentTransactions.signCurrentRemote(commitments)));
    }

    /** What a force close would publish. */
    public static Bytes localCommitment(Commitments commitments, LocalChannelSigner signer) {
        Unsigned.LocalCommitment ours = CommitmentTransactions.toPublish(commitments, signer);
        return ours.signed(signer.answer(ours.requests()));
    }

    public static Signature closing(End signer, ClosingTransaction closing) {
        return Secp256k1.sign(closing.sighash(), signer.node.keys(signer.ref).funding());
    }
}
