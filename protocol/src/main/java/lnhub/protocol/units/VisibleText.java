package lnhub.protocol.units;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Text of others as a terminal may show it: nothing in it moves the cursor, hides text or changes its direction. */
public final class VisibleText {

    private static final Pattern HIDDEN = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private VisibleText() {
    }

    /** With control and format characters and line separators as the escapes that JSON has for them. */
    public static String escape(String text) {
        return text.chars().allMatch(c -> c >= ' ' && c <= '~') ? text
                : HIDDEN.matcher(text).replaceAll(found -> Matcher.quoteReplacement(found.group().chars()
                        .mapToObj(unit -> "\\u" + HexFormat.of().toHexDigits((char) unit))
                        .collect(Collectors.joining())));
    }

    /** 32 bytes of UTF-8 from a stranger, padded with zeros: only what can be shown is (BOLT 7). */
    public static String alias(Bytes32 alias) {
        return new String(alias.unsafeArray(), StandardCharsets.UTF_8).codePoints()
                .filter(c -> !Character.isISOControl(c) && Character.getType(c) != Character.FORMAT)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append).toString().strip();
    }
}
