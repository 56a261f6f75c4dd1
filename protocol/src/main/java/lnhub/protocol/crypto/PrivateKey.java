package lnhub.protocol.crypto;

import java.security.MessageDigest;
import lnhub.protocol.units.Bytes32;

/** A secp256k1 secret, 32 bytes. It never prints itself: not in logs, messages or exception texts. */
public final class PrivateKey implements Ecdh {
    private final byte[] value;
    private volatile PublicKey publicKey;

    private PrivateKey(byte[] value) {
        if (value.length != 32) {
            throw new IllegalArgumentException("expected 32 bytes, got " + value.length);
        }
        this.value = value;
    }

    /** Takes ownership: the caller must not write to {@code value} afterwards. */
    public static PrivateKey wrap(byte[] value) {
        return new PrivateKey(value);
    }

    /** The secret itself; it must not be written to, stored in the clear or logged. */
    public byte[] unsafeArray() {
        return value;
    }

    /** The point of this secret; computed once. */
    @Override
    public PublicKey publicKey() {
        PublicKey key = publicKey;
        if (key == null) {
            key = Secp256k1.publicKey(this);
            publicKey = key;
        }
        return key;
    }

    @Override
    public Bytes32 ecdh(PublicKey point) {
        return Secp256k1.ecdh(this, point);
    }

    @Override
    public Bytes32 ecdh(PublicKey point, Bytes32 tweak) {
        return Secp256k1.ecdh(Secp256k1.multiply(this, tweak), point);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PrivateKey that && MessageDigest.isEqual(value, that.value);
    }

    @Override
    public int hashCode() {
        return publicKey().hashCode();
    }

    @Override
    public String toString() {
        return "PrivateKey(hidden)";
    }
}
