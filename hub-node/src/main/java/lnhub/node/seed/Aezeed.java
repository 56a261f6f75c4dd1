package lnhub.node.seed;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;
import org.bitcoinj.crypto.MnemonicCode;

/**
 * Recognises lnd's seed. It is 24 words of BIP 39's list too, and one in 256 even has a valid BIP 39 checksum. Its 33
 * bytes begin with the version, 0, and end with a CRC-32C of the others.
 */
final class Aezeed {
    private static final int WORDS = 24;
    private static final int BITS_PER_WORD = 11;
    private static final int CHECKED_BYTES = 29;
    private static final List<String> LIST = MnemonicCode.INSTANCE.getWordList();

    private Aezeed() {
    }

    /** Perhaps with a wrong word. */
    static boolean mayBe(List<String> words) {
        return words.size() == WORDS && LIST.containsAll(words) && bytes(words)[0] == 0;
    }

    static boolean is(List<String> words) {
        if (!mayBe(words)) {
            return false;
        }
        byte[] bytes = bytes(words);
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, CHECKED_BYTES);
        return (int) checksum.getValue() == ByteBuffer.wrap(bytes).getInt(CHECKED_BYTES);
    }

    private static byte[] bytes(List<String> words) {
        int[] indexes = words.stream().mapToInt(LIST::indexOf).toArray();
        byte[] bytes = new byte[CHECKED_BYTES + Integer.BYTES];
        for (int at = 0; at < WORDS * BITS_PER_WORD; at++) {
            int bit = indexes[at / BITS_PER_WORD] >> (BITS_PER_WORD - 1 - at % BITS_PER_WORD) & 1;
            bytes[at / Byte.SIZE] |= (byte) (bit << (Byte.SIZE - 1 - at % Byte.SIZE));
        }
        return bytes;
    }
}
