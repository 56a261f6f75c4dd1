package lnhub.node.seed;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Turns the bytes of a seed, a key or a passphrase into text. Only UTF-8 is read, so that no letter is guessed. */
final class SeedText {
    private SeedText() {
    }

    /**
     * @param source where the bytes are from, for the error
     * @return without a byte order mark
     */
    static String decode(String source, byte[] bytes) throws IOException {
        String text;
        try {
            text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException malformed) {
            throw notUtf8(source);
        }
        // UTF-16 without a byte order mark is valid UTF-8, with a NUL beside each letter.
        if (text.indexOf(0) >= 0) {
            throw notUtf8(source);
        }
        return text.replaceFirst("\\A\uFEFF", "");
    }

    private static IOException notUtf8(String source) {
        return new IOException(source + " is not text in UTF-8: convert it if it is UTF-16 (\"Unicode\" on Windows)"
                + " or Latin-1");
    }
}
