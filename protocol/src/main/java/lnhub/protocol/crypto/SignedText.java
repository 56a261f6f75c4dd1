package lnhub.protocol.crypto;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * Anything that a node signs to prove who it is, in the form that lnd, Core Lightning and LDK share: the signature lets
 * the signer's key be found, and is written in z-base-32. What is signed begins so that it can be nothing else.
 */
public final class SignedText {
    private static final byte[] BEGINNING = "Lightning Signed Message:".getBytes(StandardCharsets.US_ASCII);
    private static final String ALPHABET = "ybndrfg8ejkmcpqxot1uwisza345h769";
    private static final int BITS = 5;
    /** One byte for the way in which the key is found, before the signature: together a whole number of characters. */
    private static final int SIZE = 1 + Signature.SIZE;
    private static final int CHARACTERS = SIZE * 8 / BITS;
    /** Of a signature by a key that is written in 33 bytes, as bitcoin's signed messages have it. */
    private static final int FIRST_HEADER = 31;

    private SignedText() {
    }

    /** @param once whether it is hashed once, for readers other than {@link #signer}, and not twice */
    public static String sign(Bytes text, boolean once, PrivateKey key) {
        Bytes32 hash = once ? Hashes.sha256(BEGINNING, text.unsafeArray()) : hash(text);
        Signature signature = Secp256k1.sign(hash, key);
        byte[] signed = new byte[SIZE];
        signed[0] = (byte) (FIRST_HEADER + Secp256k1.recoveryId(hash, signature, key.publicKey()));
        System.arraycopy(signature.unsafeArray(), 0, signed, 1, Signature.SIZE);
        return encode(signed);
    }

    private static Bytes32 hash(Bytes text) {
        return Hashes.doubleSha256(BEGINNING, text.unsafeArray());
    }

    /**
     * Whose signature this is; nobody's when no key could have made it.
     *
     * @throws IllegalArgumentException when it is not written as a signature is
     */
    public static Optional<PublicKey> signer(Bytes text, String signature) {
        byte[] signed = decode(signature);
        int recoveryId = signed[0] - FIRST_HEADER;
        if (recoveryId < 0 || recoveryId > 3) {
            return Optional.empty();
        }
        try {
            return Optional.of(Secp256k1.recover(hash(text),
                    Signature.wrap(Arrays.copyOfRange(signed, 1, SIZE)), recoveryId));
        } catch (IllegalArgumentException noSuchPoint) {
            return Optional.empty();
        }
    }

    private static String encode(byte[] signed) {
        StringBuilder text = new StringBuilder(CHARACTERS);
        for (int i = 0; i < CHARACTERS; i++) {
            int value = 0;
            for (int bit = i * BITS; bit < (i + 1) * BITS; bit++) {
                value = value << 1 | signed[bit / 8] >> 7 - bit % 8 & 1;
            }
            text.append(ALPHABET.charAt(value));
        }
        return text.toString();
    }

    private static byte[] decode(String text) {
        if (text.length() != CHARACTERS) {
            throw new IllegalArgumentException("a signature has " + CHARACTERS + " characters, got " + text.length());
        }
        byte[] signed = new byte[SIZE];
        for (int i = 0; i < CHARACTERS; i++) {
            int value = ALPHABET.indexOf(text.charAt(i));
            if (value < 0) {
                throw new IllegalArgumentException("a signature has only the characters " + ALPHABET);
            }
            for (int bit = 0; bit < BITS; bit++) {
                int at = i * BITS + bit;
                signed[at / 8] |= (byte) ((value >> BITS - 1 - bit & 1) << 7 - at % 8);
            }
        }
        return signed;
    }
}
