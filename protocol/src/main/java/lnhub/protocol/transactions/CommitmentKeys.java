package lnhub.protocol.transactions;

import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;

/**
 * The keys in one commitment (BOLT 3, "Key Derivation"). Deriving them costs a few curve operations (0.2 ms), so those
 * of HTLCs are derived only when there is one: half of the commitments of a channel with little to do have none.
 */
public final class CommitmentKeys {
    private final PublicKey perCommitmentPoint;
    private final Basepoints holder;
    private final Basepoints other;
    private final PublicKey holderDelayedKey;
    private final PublicKey revocationKey;
    // Two threads may both derive them, and get the same.
    private PublicKey holderHtlcKey;
    private PublicKey otherHtlcKey;

    private CommitmentKeys(PublicKey perCommitmentPoint, Basepoints holder, Basepoints other, PublicKey revocationKey) {
        this.perCommitmentPoint = perCommitmentPoint;
        this.holder = holder;
        this.other = other;
        this.holderDelayedKey = KeyDerivation.derivePublicKey(holder.delayedPayment(), perCommitmentPoint);
        this.revocationKey = revocationKey;
    }

    /**
     * @param perCommitmentPoint the holder's point for this commitment
     * @throws IllegalArgumentException when a point is not on the curve
     */
    public static CommitmentKeys derive(PublicKey perCommitmentPoint, Basepoints holder, Basepoints other) {
        return new CommitmentKeys(perCommitmentPoint, holder, other,
                KeyDerivation.revocationPublicKey(other.revocation(), perCommitmentPoint));
    }

    /** The same keys, derived faster by the holder. */
    public static CommitmentKeys byHolder(PrivateKey perCommitmentSecret, Basepoints holder, Basepoints other) {
        return new CommitmentKeys(perCommitmentSecret.publicKey(), holder, other,
                KeyDerivation.revocationPublicKey(other.revocation(), perCommitmentSecret));
    }

    /** The same keys, derived faster by the other side. */
    public static CommitmentKeys byOther(PublicKey perCommitmentPoint, Basepoints holder, Basepoints other,
            PrivateKey revocationBasepointSecret) {
        return new CommitmentKeys(perCommitmentPoint, holder, other,
                KeyDerivation.revocationPublicKey(revocationBasepointSecret, perCommitmentPoint));
    }

    public PublicKey perCommitmentPoint() {
        return perCommitmentPoint;
    }

    public PublicKey holderDelayedKey() {
        return holderDelayedKey;
    }

    public PublicKey revocationKey() {
        return revocationKey;
    }

    public PublicKey otherPaymentKey() {
        return other.payment();
    }

    public PublicKey holderHtlcKey() {
        PublicKey key = holderHtlcKey;
        if (key == null) {
            key = KeyDerivation.derivePublicKey(holder.htlc(), perCommitmentPoint);
            holderHtlcKey = key;
        }
        return key;
    }

    public PublicKey otherHtlcKey() {
        PublicKey key = otherHtlcKey;
        if (key == null) {
            key = KeyDerivation.derivePublicKey(other.htlc(), perCommitmentPoint);
            otherHtlcKey = key;
        }
        return key;
    }
}
