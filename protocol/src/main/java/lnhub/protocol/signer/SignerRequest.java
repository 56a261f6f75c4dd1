package lnhub.protocol.signer;

import java.util.List;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.interactivetx.SharedTransaction;
import lnhub.protocol.transactions.ClosingTransaction;
import lnhub.protocol.transactions.CommitmentTerms;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelAnnouncement;

/**
 * What a channel asks of its signer. A request names the thing to be signed, never a bare hash, and may be repeated:
 * signatures are deterministic (RFC 6979), so the answer is the same.
 */
public sealed interface SignerRequest {

    /** Answered with {@link SignerAnswer.Keys}. */
    record GetKeys() implements SignerRequest {
    }

    /** Answered with the {@link SignerAnswer.Point} of our commitment of this number. */
    record GetPoint(long number) implements SignerRequest {
    }

    /** The peer has signed a commitment of ours. The signer hears of it before its predecessor is revoked. */
    record ValidateLocalCommitment(CommitmentTerms terms, Signature signature, List<Signature> htlcSignatures)
            implements SignerRequest {
    }

    /** Answered with a {@link SignerAnswer.Revocation}. */
    record RevokeLocalCommitment(long number) implements SignerRequest {
    }

    /** The peer has revoked its commitment of this number. */
    record ValidateRevocation(long number, Bytes32 secret) implements SignerRequest {
    }

    /** Answered with the signature of the commitment, and then those of its HTLC transactions in output order. */
    record SignRemoteCommitment(CommitmentTerms terms, PublicKey perCommitmentPoint) implements SignerRequest {
    }

    /** Only to publish it. Neither it nor a later one is revoked afterwards. */
    record SignLocalCommitment(CommitmentTerms terms) implements SignerRequest {
    }

    record SignClosing(ClosingTransaction closing) implements SignerRequest {
    }

    /** For the input that spends this funding output. */
    record SignSplice(SharedTransaction splice, FundingOutput funding) implements SignerRequest {
    }

    /** Our bitcoin_signature (BOLT 7). The signatures in the announcement are ignored. */
    record SignAnnouncement(ChannelAnnouncement announcement) implements SignerRequest {
    }

    /** Answered with a signature for each claim that needs one, in input order. */
    record SignClaim(ClaimTransaction transaction) implements SignerRequest {
    }
}
