package lnhub.protocol.crypto;

import java.util.Arrays;
import java.util.stream.IntStream;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.bouncycastle.crypto.engines.ChaChaEngine;
import org.bouncycastle.util.Pack;

/** ChaCha20-Poly1305 with a nonce of 24 bytes (draft-irtf-cfrg-xchacha). The JDK and Bouncy Castle lack it. */
public final class XChaCha20Poly1305 {
    public static final int NONCE_SIZE = 24;

    /** "expand 32-byte k" */
    private static final int[] CONSTANTS = {0x61707865, 0x3320646e, 0x79622d32, 0x6b206574};
    private static final int ROUNDS = 20;

    private XChaCha20Poly1305() {
    }

    /** @return the ciphertext, then its MAC of 16 bytes */
    public static Bytes seal(Bytes32 key, Bytes nonce, Bytes plaintext) {
        byte[] sealed = new byte[plaintext.length() + Aead.MAC_SIZE];
        cipher(key, nonce).seal(counter(nonce), plaintext.unsafeArray(), plaintext.length(), sealed, 0);
        return Bytes.wrap(sealed);
    }

    /** Under the subkey of HChaCha20: words 0 to 3 and 12 to 15 of the state, without ChaCha's final addition. */
    private static Aead cipher(Bytes32 key, Bytes nonce) {
        if (nonce.length() != NONCE_SIZE) {
            throw new IllegalArgumentException("a nonce has " + NONCE_SIZE + " bytes, got " + nonce.length());
        }
        int[] state = Arrays.copyOf(CONSTANTS, 16);
        Pack.littleEndianToInt(key.unsafeArray(), 0, state, 4, 8);
        Pack.littleEndianToInt(nonce.unsafeArray(), 0, state, 12, 4);
        int[] block = new int[16];
        ChaChaEngine.chachaCore(ROUNDS, state, block);
        return new Aead(Pack.intToLittleEndian(
                IntStream.of(0, 1, 2, 3, 12, 13, 14, 15).map(word -> block[word] - state[word]).toArray()));
    }

    private static long counter(Bytes nonce) {
        return Pack.littleEndianToLong(nonce.unsafeArray(), 16);
    }
}
