package lnhub.node.seed;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.bouncycastle.crypto.digests.Blake2bDigest;
import org.bouncycastle.util.BigIntegers;

/**
 * Decrypts with AEZ v5 (Hoang, Krovetz, Rogaway), as far as an aezeed needs it: a ciphertext of 16 to 31 bytes, no
 * nonce, and one string of associated data that is shorter than a block. The names are the specification's, and a block
 * is a number of 128 bits. Not in constant time: it runs once, on the operator's command line.
 */
final class AezTiny {
    private static final int BLOCK_BYTES = 16;
    private static final int BLOCK_BITS = 128;
    private static final int FEISTEL_ROUNDS = 8;
    /** x^128 + x^7 + x^2 + x + 1 */
    private static final BigInteger BLOCK_POLYNOMIAL = BigInteger.valueOf(0x87).setBit(BLOCK_BITS);
    /** FIPS 197, section 4.2: x^8 + x^4 + x^3 + x + 1 */
    private static final int AES_POLYNOMIAL = 0x11b;
    private static final int[] S_BOX = IntStream.range(0, 256).map(AezTiny::substitute).toArray();

    private final BigInteger keyI;
    private final BigInteger keyJ;
    private final BigInteger keyL;

    /** @param key of any length but 48 bytes, which the specification would take as they are */
    AezTiny(byte[] key) {
        byte[] extracted = new byte[3 * BLOCK_BYTES];
        Blake2bDigest blake2b = new Blake2bDigest(extracted.length * Byte.SIZE);
        blake2b.update(key, 0, key.length);
        blake2b.doFinal(extracted, 0);
        keyI = new BigInteger(1, extracted, 0, BLOCK_BYTES);
        keyJ = new BigInteger(1, extracted, BLOCK_BYTES, BLOCK_BYTES);
        keyL = new BigInteger(1, extracted, 2 * BLOCK_BYTES, BLOCK_BYTES);
    }

    /** @return empty unless the plaintext ends with {@code tagBytes} zeros, which are cut off */
    Optional<byte[]> decrypt(byte[] ciphertext, byte[] associated, int tagBytes) {
        // AEZ-hash of the tag's length, the empty nonce and the associated data.
        BigInteger delta = tweaked(3, 1, BigInteger.valueOf((long) tagBytes * Byte.SIZE))
                .xor(tweaked(4, 0, padded(BigInteger.ZERO, 0)))
                .xor(tweaked(5, 0, padded(new BigInteger(1, associated), associated.length * Byte.SIZE)));
        int half = ciphertext.length * Byte.SIZE / 2;
        BigInteger whole = new BigInteger(1, ciphertext);
        BigInteger left = whole.shiftRight(half);
        BigInteger right = whole.xor(left.shiftLeft(half));
        for (int round = FEISTEL_ROUNDS - 1; round >= 0; round--) {
            BigInteger mask = tweaked(0, 6, delta.xor(padded(right, half)).xor(BigInteger.valueOf(round)));
            BigInteger next = left.xor(mask.shiftRight(BLOCK_BITS - half));
            left = right;
            right = next;
        }
        byte[] plain = BigIntegers.asUnsignedByteArray(ciphertext.length, right.shiftLeft(half).or(left));
        int length = plain.length - tagBytes;
        return Arrays.equals(plain, length, plain.length, new byte[tagBytes], 0, tagBytes)
                ? Optional.of(Arrays.copyOf(plain, length)) : Optional.empty();
    }

    /** The bits, a one, and zeros to the end of the block. */
    private static BigInteger padded(BigInteger value, int bits) {
        return value.shiftLeft(1).setBit(0).shiftLeft(BLOCK_BITS - 1 - bits);
    }

    /** E^(j,i) for j from 0: four rounds of AES. */
    private BigInteger tweaked(int j, int i, BigInteger block) {
        BigInteger state = block.xor(times(j, keyJ)).xor(times(1 << Math.ceilDiv(i, 8), keyI)).xor(times(i % 8, keyL));
        for (BigInteger roundKey : List.of(keyJ, keyI, keyL, BigInteger.ZERO)) {
            state = aesRound(state).xor(roundKey);
        }
        return state;
    }

    /** In GF(2^128). */
    private static BigInteger times(int factor, BigInteger block) {
        if (factor == 0) {
            return BigInteger.ZERO;
        }
        BigInteger twice = times(factor / 2, block).shiftLeft(1);
        BigInteger reduced = twice.testBit(BLOCK_BITS) ? twice.xor(BLOCK_POLYNOMIAL) : twice;
        return factor % 2 == 0 ? reduced : reduced.xor(block);
    }

    /** FIPS 197, section 5.1: SubBytes, ShiftRows and MixColumns. No library offers a single round. */
    private static BigInteger aesRound(BigInteger block) {
        byte[] in = BigIntegers.asUnsignedByteArray(BLOCK_BYTES, block);
        byte[] out = new byte[BLOCK_BYTES];
        for (int column = 0; column < 4; column++) {
            int[] s = new int[4];
            for (int row = 0; row < 4; row++) {
                s[row] = S_BOX[Byte.toUnsignedInt(in[4 * ((column + row) % 4) + row])];
            }
            for (int row = 0; row < 4; row++) {
                out[4 * column + row] = (byte) (product(2, s[row]) ^ product(3, s[(row + 1) % 4]) ^ s[(row + 2) % 4]
                        ^ s[(row + 3) % 4]);
            }
        }
        return new BigInteger(1, out);
    }

    /** FIPS 197, section 5.1.1: the inverse in GF(2^8), then an affine map. */
    private static int substitute(int value) {
        int inverse = IntStream.range(1, 256).filter(other -> product(value, other) == 1).findFirst().orElse(0);
        int spread = inverse ^ inverse << 1 ^ inverse << 2 ^ inverse << 3 ^ inverse << 4;
        return (spread ^ spread >> Byte.SIZE ^ 0x63) & 0xff;
    }

    /** In GF(2^8). */
    private static int product(int factor, int value) {
        if (factor == 0) {
            return 0;
        }
        int twice = product(factor / 2, value) << 1;
        return (twice > 0xff ? twice ^ AES_POLYNOMIAL : twice) ^ factor % 2 * value;
    }
}
