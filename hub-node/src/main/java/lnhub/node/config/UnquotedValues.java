package lnhub.node.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds values without straight quotes that HOCON misreads. No message repeats a value: it may be a password. */
final class UnquotedValues {
    /** After a number or a keyword a # is a comment; only in these settings can it be part of the value. */
    private static final String FREE_TEXT = "alias|color|user|password|data-folder|cookie-file|url|rpc-url";
    /** What may stand before the key: no comment, and only whole quoted strings. */
    private static final String BEFORE = "^(?:[^\"#/]|/(?!/)|\"[^\"]*\")*?(?<![\\w-])";
    /** A # with space on both sides begins a comment, as does a // after a space. */
    private static final Pattern CUT_SHORT = Pattern.compile(BEFORE + "(" + FREE_TEXT + ")\\s*[=:]"
            + "[^\"#${},]*?(?:(?<=\\S)(#|//)|(#)[^\\s#])");
    private static final Pattern COMMAS = Pattern.compile(BEFORE + "([\\w-]+)\\s*[=:]\\s*\\d+,\\d");
    /** A mark that HOCON takes for a letter, where a key, a value or an element of a list begins. */
    private static final Pattern OTHER_QUOTE = Pattern.compile(
            "^(?:(?:[^\"#/]|/(?!/)|\"(?:[^\"\\\\]|\\\\.)*\")*?(?:[=:\\[{(,]|include))??\\h*['\\p{Pi}\\p{Pf}„‚＂´]");
    /** Longer lines are not written by hand, and would overflow the stack of the matcher. */
    private static final int MAX_LINE = 500;

    private UnquotedValues() {
    }

    /** A message for each line with curly or single quotes, and for each in which a comment begins inside a value. */
    static Stream<String> misread(Path file, String text) {
        return Stream.concat(find(file, text, OTHER_QUOTE, (_, place) -> "a value (" + place + ") is in curly or"
                        + " single quotes, which would become part of it: write straight double quotes, as in \"...\""),
                find(file, text, CUT_SHORT, (found, place) -> found.group(1) + " (" + place + ") has an unquoted "
                        + Objects.requireNonNullElse(found.group(2), "#") + ", which begins a comment: put the value"
                        + " in quotes, as in " + found.group(1) + " = \"...\""));
    }

    /** A message for each line in which a number has a comma, which ends a setting. */
    static Stream<String> withCommas(Path file, String text) {
        return find(file, text, COMMAS, (found, place) -> found.group(1) + " (" + place
                + ") has a comma in its number: write a whole number with digits only");
    }

    private static Stream<String> find(Path file, String text, Pattern pattern,
            BiFunction<Matcher, String, String> fault) {
        List<String> lines = text.lines().toList();
        return IntStream.range(0, lines.size()).boxed().flatMap(index -> {
            Matcher line = pattern.matcher(lines.get(index));
            return lines.get(index).length() <= MAX_LINE && line.find()
                    ? Stream.of(fault.apply(line, file + ": " + (index + 1)))
                    : Stream.empty();
        });
    }
}
