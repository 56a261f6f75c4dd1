package lnhub.node.seed;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import lnhub.protocol.crypto.LndRootKey;
import lnhub.protocol.units.Bytes;
import org.bitcoinj.crypto.MnemonicCode;
import org.bouncycastle.crypto.generators.SCrypt;

/**
 * Recognises and deciphers lnd's seed. It is 24 words of BIP 39's list too, and one in 256 even has a valid BIP 39
 * checksum. Its 33 bytes are the version, 0, then 23 of ciphertext, 5 of salt, and a CRC-32C of all these.
 */
final class Aezeed {
    private static final int WORDS = 24;
    private static final int BITS_PER_WORD = 11;
    private static final int SALT_AT = 24;
    private static final int CHECKED_BYTES = 29;
    private static final List<String> LIST = MnemonicCode.INSTANCE.getWordList();
    private static final String DEFAULT_PASSPHRASE = "aezeed";
    private static final int SCRYPT_N = 32_768;
    private static final int SCRYPT_R = 8;
    private static final int KEY_BYTES = 32;
    private static final int TAG_BYTES = 4;
    /** In the plaintext, after the version of the key derivation and two bytes of birthday. */
    private static final int ENTROPY_AT = 3;
    /** Version 1 came with taproot, and derives the same keys as 0. */
    private static final int LATEST_DERIVATION = 1;

    private Aezeed() {
    }

    /** Perhaps with a wrong word. */
    static boolean mayBe(List<String> words) {
        return words.size() == WORDS && LIST.containsAll(words) && bytes(indexes(words))[0] == 0;
    }

    static boolean is(List<String> words) {
        return mayBe(words) && isValid(indexes(words));
    }

    /**
     * @param words      for which {@link #is} holds
     * @param passphrase empty for none; lnd neither trims nor normalises it
     * @return empty if the passphrase is wrong
     * @throws IllegalArgumentException if a later lnd made the seed, with other keys
     */
    static Optional<LndRootKey> decipher(List<String> words, String passphrase) {
        byte[] bytes = bytes(indexes(words));
        byte[] salt = Arrays.copyOfRange(bytes, SALT_AT, CHECKED_BYTES);
        byte[] secret = (passphrase.isEmpty() ? DEFAULT_PASSPHRASE : passphrase).getBytes(StandardCharsets.UTF_8);
        byte[] associated = ByteBuffer.allocate(1 + salt.length).put(bytes[0]).put(salt).array();
        return new AezTiny(SCrypt.generate(secret, salt, SCRYPT_N, SCRYPT_R, 1, KEY_BYTES))
                .decrypt(Arrays.copyOfRange(bytes, 1, SALT_AT), associated, TAG_BYTES).map(Aezeed::rootKey);
    }

    private static LndRootKey rootKey(byte[] plain) {
        int derivation = Byte.toUnsignedInt(plain[0]);
        if (derivation > LATEST_DERIVATION) {
            throw new IllegalArgumentException("the seed derives its keys by version " + derivation
                    + ", and the hub knows only up to " + LATEST_DERIVATION);
        }
        return LndRootKey.fromEntropy(Bytes.wrap(Arrays.copyOfRange(plain, ENTROPY_AT, plain.length)));
    }

    /**
     * Why the checksum of 24 words of the list is wrong. It has 32 bits, enough to tell where a single slip is.
     *
     * @return a text that repeats no word
     */
    static String mistake(List<String> words) {
        int[] typed = indexes(words);
        for (int at = 0; at < WORDS; at++) {
            for (int other = at + 1; other < WORDS; other++) {
                int[] swapped = typed.clone();
                swapped[at] = typed[other];
                swapped[other] = typed[at];
                if (isValid(swapped)) {
                    return "the order is wrong: words " + (at + 1) + " and " + (other + 1) + " are swapped";
                }
            }
            int[] replaced = typed.clone();
            for (int index = 0; index < LIST.size(); index++) {
                replaced[at] = index;
                if (isValid(replaced)) {
                    return "word " + (at + 1) + " is wrong";
                }
            }
        }
        return "the checksum is wrong: the order is wrong, or several words are. Words in columns need their numbers";
    }

    private static boolean isValid(int[] indexes) {
        byte[] bytes = bytes(indexes);
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, CHECKED_BYTES);
        return bytes[0] == 0 && (int) checksum.getValue() == ByteBuffer.wrap(bytes).getInt(CHECKED_BYTES);
    }

    private static int[] indexes(List<String> words) {
        return words.stream().mapToInt(LIST::indexOf).toArray();
    }

    private static byte[] bytes(int[] indexes) {
        byte[] bytes = new byte[CHECKED_BYTES + Integer.BYTES];
        for (int at = 0; at < WORDS * BITS_PER_WORD; at++) {
            int bit = indexes[at / BITS_PER_WORD] >> (BITS_PER_WORD - 1 - at % BITS_PER_WORD) & 1;
            bytes[at / Byte.SIZE] |= (byte) (bit << (Byte.SIZE - 1 - at % Byte.SIZE));
        }
        return bytes;
    }
}
