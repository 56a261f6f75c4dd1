package lnhub.protocol.units;

/** Keys, addresses and invoices as they come out of a clipboard, a QR code or a file written on Windows. */
public final class PastedText {
    private PastedText() {
    }

    /** Without white space at its ends, including no-break spaces, zero-width spaces and a byte order mark. */
    public static String strip(String text) {
        int from = 0;
        int to = text.length();
        while (from < to && isInvisible(text.charAt(from))) {
            from++;
        }
        while (to > from && isInvisible(text.charAt(to - 1))) {
            to--;
        }
        return text.substring(from, to);
    }

    /** The same, and without a leading "scheme:" or "scheme://" in either case. */
    public static String withoutScheme(String scheme, String text) {
        String bare = strip(text);
        if (!bare.regionMatches(true, 0, scheme + ":", 0, scheme.length() + 1)) {
            return bare;
        }
        int after = scheme.length() + 1;
        return strip(bare.substring(bare.startsWith("//", after) ? after + 2 : after));
    }

    /** Without white space anywhere: mail programs and terminals break long invoices and offers over lines. */
    public static String joined(String text) {
        StringBuilder joined = new StringBuilder(text.length());
        text.chars().filter(c -> !isInvisible((char) c)).forEach(c -> joined.append((char) c));
        return joined.toString();
    }

    private static boolean isInvisible(char c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c) || Character.getType(c) == Character.FORMAT;
    }
}
