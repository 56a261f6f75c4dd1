package lnhub.node.config;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The text of a file of settings, within limits that HOCON's parser lacks: it would run out of heap or stack. */
final class ConfigText {
    static final int MAX_DEPTH = 64;
    private static final int MAX_MIB = 4;
    /** A bracket, or a string or comment, in which brackets do not count. */
    private static final Pattern TOKEN = Pattern.compile(
            "[\\[\\]{}]|\"{3}(?s:.*?)\"{3}|\"(?:[^\"\\\\\n]++|\\\\.)*+\"?|(?:#|//)[^\n]*+");
    private static final Pattern BARE_CR = Pattern.compile("\r[^\r\n]");

    private ConfigText() {
    }

    /** @throws IllegalArgumentException when it cannot be read, is no text with lines, or exceeds a limit */
    static String read(Path file) {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes((MAX_MIB << 20) + 1);
        } catch (IOException e) {
            throw unreadable(file, e.toString());
        }
        if (bytes.length > MAX_MIB << 20) {
            throw unreadable(file, "it is larger than " + MAX_MIB + " MiB");
        }
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (text.indexOf('\0') >= 0) {
            throw unreadable(file, "it is saved as UTF-16 (\"Unicode\" on Windows), or is no text: save it as UTF-8");
        }
        if (BARE_CR.matcher(text).find()) {
            throw unreadable(file, "it has lines that end with a bare CR, which HOCON reads as a space: save it with"
                    + " LF or CRLF line ends");
        }
        if (isTooDeep(text)) {
            throw unreadable(file, "its braces and brackets are nested deeper than " + MAX_DEPTH + " levels");
        }
        return text;
    }

    private static boolean isTooDeep(String text) {
        Matcher token = TOKEN.matcher(text);
        int depth = 0;
        while (depth <= MAX_DEPTH && token.find()) {
            depth += switch (text.charAt(token.start())) {
                case '{', '[' -> 1;
                case '}', ']' -> -1;
                default -> 0;
            };
        }
        return depth > MAX_DEPTH;
    }

    static IllegalArgumentException unreadable(Path file, String why) {
        return new IllegalArgumentException("cannot read the configuration " + file + ": " + why);
    }
}
