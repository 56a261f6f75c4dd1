package lnhub.protocol.units;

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
}
