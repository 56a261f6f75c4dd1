package lnhub.protocol.channel.commitment;

import java.util.List;
import lnhub.protocol.claims.ClaimSigner;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.interactivetx.SharedTransaction;
import lnhub.protocol.transactions.Basepoints;
import lnhub.protocol.transactions.ClosingTransaction;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.CommitmentKeys;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelAnnouncement;

/**
 * Holds our secrets of one channel. Each call is given the thing that it signs, never a bare hash. Signatures are
 * deterministic (RFC 6979), so a retransmission repeats them.
 */
public interface ChannelSigner extends ClaimSigner {
    /** Our signatures of a commitment of the peer's, as commitment_signed carries them. */
    record CommitmentSignatures(Signature signature, List<Signature> htlcSignatures) {
    }

    /** Our funding_pubkey. */
    PublicKey fundingKey();

    Basepoints basepoints();

    /** Our per-commitment point of a commitment. @param number counts up from 0 */
    PublicKey commitmentPoint(long number);

    /** The secret of {@link #commitmentPoint}: handing it over revokes that commitment. */
    Bytes32 commitmentSecret(long number);

    /** The keys in our commitment of this number. */
    default CommitmentKeys localKeys(long number, Basepoints ours, Basepoints theirs) {
        return CommitmentKeys.derive(commitmentPoint(number), ours, theirs);
    }

    /** The keys in the peer's commitment that has this per-commitment point. */
    default CommitmentKeys remoteKeys(PublicKey remotePerCommitmentPoint, Basepoints ours, Basepoints theirs) {
        return CommitmentKeys.derive(remotePerCommitmentPoint, theirs, ours);
    }

    /** Signs a commitment of the peer's and all its HTLC transactions. */
    CommitmentSignatures signRemoteCommitment(Commitment commitment);

    /** Signs our own commitment, for a force close. */
    Signature signLocalCommitment(Commitment commitment);

    Signature signClosing(ClosingTransaction closing);

    /** Signs the input of a splice that spends this funding output. */
    Signature signSplice(SharedTransaction splice, FundingOutput funding);

    /** Our bitcoin_signature (BOLT 7). The signatures in the announcement are ignored. */
    Signature signAnnouncement(ChannelAnnouncement announcement);
}
