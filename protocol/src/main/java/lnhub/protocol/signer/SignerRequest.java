package lnhub.protocol.signer;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.interactivetx.SharedTransaction;
import lnhub.protocol.tower.Breach;
import lnhub.protocol.transactions.ClosingTransaction;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.CommitmentHtlc;
import lnhub.protocol.transactions.CommitmentTerms;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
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

    /**
     * The peer has signed a commitment of ours. The signer hears of it before its predecessor is revoked.
     *
     * @param fulfilled the ids of our HTLCs that it lacks because they were fulfilled; any other was failed
     */
    record ValidateLocalCommitment(CommitmentTerms terms, List<Long> fulfilled, Signature signature,
            List<Signature> htlcSignatures) implements SignerRequest {
        /** @param built from its terms */
        public boolean isSigned(Commitment built) {
            return Secp256k1.verify(built.sighash(), signature, terms.params().otherFundingKey());
        }
    }

    /** Answered with a {@link SignerAnswer.Revocation}. */
    record RevokeLocalCommitment(long number) implements SignerRequest {
    }

    /** The peer has revoked its commitment of this number. */
    record ValidateRevocation(long number, Bytes32 secret) implements SignerRequest {
    }

    /**
     * Answered with the signature of the commitment, and then those of its HTLC transactions in output order.
     *
     * @param fulfilled the ids of the peer's HTLCs that it lacks because they were fulfilled; any other was failed
     */
    record SignRemoteCommitment(CommitmentTerms terms, List<Long> fulfilled, PublicKey perCommitmentPoint)
            implements SignerRequest {
    }

    /** Only to publish it. Neither it nor a later one is revoked afterwards. */
    record SignLocalCommitment(CommitmentTerms terms) implements SignerRequest {
    }

    record SignClosing(UnsignedTransaction transaction, FundingOutput funding) implements SignerRequest {
        public SignClosing(ClosingTransaction closing) {
            this(closing.transaction(), closing.funding());
        }
    }

    /** For the input that spends this funding output. */
    record SignSplice(SharedTransaction splice, FundingOutput funding) implements SignerRequest {
    }

    /** Our bitcoin_signature (BOLT 7). The signatures in the announcement are ignored. */
    record SignAnnouncement(ChannelAnnouncement announcement) implements SignerRequest {
    }

    /**
     * Answered with a signature for each claim that needs one, in input order.
     *
     * @param claims of its first inputs; the wallet signs the others
     * @param parent an unconfirmed transaction that it spends, which the signer's mempool may lack
     */
    record SignClaim(UnsignedTransaction transaction, List<Claim> claims, Optional<Bytes> parent)
            implements SignerRequest {
    }

    /**
     * Answered with the signature of the peer's balance in a watchtower's justice transaction. That has no other input:
     * nobody can look up a commitment that is not published, and BIP 143 signs the value of one input only.
     */
    record SignJustice(Breach breach, Bytes sweepScript, long feeratePerKw) implements SignerRequest {
    }

    /**
     * Asked before the hub commits itself to something, so that a refusal leaves no channel stuck. What is approved
     * is signed later, whatever has happened to the budgets since.
     */
    sealed interface Approval extends SignerRequest {
    }

    /** At commitment 0. @param remotePoint the peer's first per-commitment point */
    record AddChannel(ChannelParams params, FundingOutput funding, long localMsat, int feeratePerKw,
            PublicKey remotePoint) implements Approval {
    }

    /**
     * Before update_add_htlc, and when a proposal is dropped.
     *
     * @param signedNumber of the peer's commitment that we have signed last
     * @param htlcs all of ours that are proposed and not signed, as our commitment would have them
     */
    record ReserveHtlcs(long signedNumber, List<CommitmentHtlc> htlcs) implements Approval {
    }

    /** Before an update_fee that raises it. */
    record ApproveFeerate(int feeratePerKw) implements Approval {
    }

    /** Before the shutdown that the operator asks for, which may name any address. */
    record ApproveDelivery(Bytes script) implements Approval {
    }

    /** Before anything is signed for a candidate. @param localSat what it adds to our balance */
    record AddSplice(SharedTransaction splice, FundingOutput funding, long localSat) implements Approval {
    }

    /** Before splice_locked, after which no commitment is signed on the other fundings. */
    record LockSplice(Bytes32 txid) implements Approval {
    }
}
