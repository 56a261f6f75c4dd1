package lnhub.protocol.crypto;

/**
 * The operations of {@link Secp256k1} on plain bytes: scalars and hashes 32, signatures 64. Points are taken
 * compressed (33) or expanded (65) and returned expanded, since expanding one costs a square root.
 * What is invalid (not on the curve, out of range, a result at infinity) throws some {@link RuntimeException}.
 */
interface Curve {
    boolean isPoint(byte[] point);

    boolean isSecret(byte[] secret);

    byte[] publicKey(byte[] secret);

    byte[] sign(byte[] hash, byte[] secret);

    byte[] expand(byte[] point);

    /** A high s, as everything else that is wrong with the signature, is false or throws. */
    boolean verify(byte[] hash, byte[] signature, byte[] point);

    /** BIP 340, without auxiliary randomness. */
    byte[] signSchnorr(byte[] hash, byte[] secret);

    /** @param x the key's 32 bytes */
    boolean verifySchnorr(byte[] hash, byte[] signature, byte[] x);

    byte[] recover(byte[] hash, byte[] signature, int recoveryId);

    byte[] ecdh(byte[] secret, byte[] point);

    byte[] addToPoint(byte[] point, byte[] tweak);

    byte[] addPoints(byte[] a, byte[] b);

    byte[] multiplyPoint(byte[] point, byte[] tweak);

    byte[] addToSecret(byte[] secret, byte[] tweak);

    byte[] multiplySecret(byte[] secret, byte[] tweak);
}
