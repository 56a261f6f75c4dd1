package lnhub.protocol.units;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Text that we put into an invoice, an offer or an announcement (BOLT 1, "Unicode characters validation"). */
public final class WrittenText {

    private static final Pattern FORBIDDEN = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

    private WrittenText() {
    }

    /** For text that another program has written, and that nobody can be asked to correct. */
    public static String withoutForbidden(String text) {
        return FORBIDDEN.matcher(text).replaceAll("");
    }

    /**
     * @param maxBytes of UTF-8
     * @return the text
     * @throws IllegalArgumentException if it is too long, or has a character for which readers must reject it
     */
    public static String checked(String text, int maxBytes) {
        Matcher forbidden = FORBIDDEN.matcher(text);
        if (forbidden.find()) {
            throw new IllegalArgumentException(String.format("character %s is U+%04X, and BOLT 1 allows no control,"
                    + " format, private-use or unassigned character, nor a line break",
                    text.codePointCount(0, forbidden.end()), text.codePointAt(forbidden.start())));
        }
        int bytes = text.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > maxBytes) {
            throw new IllegalArgumentException("it takes " + bytes + " bytes, at most " + maxBytes + " fit");
        }
        return text;
    }
}
