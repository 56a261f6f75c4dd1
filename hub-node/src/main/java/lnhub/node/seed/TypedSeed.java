package lnhub.node.seed;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import lnhub.protocol.crypto.NodeSeed;

/** A seed as people enter it: typed, pasted from the numbered list of "hub init", or as a whole seed.txt. */
public final class TypedSeed {
    private static final int WORDS = 24;
    private static final int MAX_BYTES = 8_192;
    private static final Pattern DATE = Pattern.compile("\\d{4}-\\d{2}-\\d{2}");
    private static final Pattern WORD = Pattern.compile("(?:(\\d{1,2})[\\h.:)]*)?(\\p{L}+)");

    private TypedSeed() {
    }

    /** Line by line, until all words are there or a line is empty. */
    public static String ask(Terminal person) {
        StringBuilder text = new StringBuilder();
        for (long words = 0; words < WORDS; words = WORD.matcher(text).results().count()) {
            String line = person.ask(words == 0 ? "The 24 words (they are not shown): "
                    : "More words (" + words + " so far; empty if that is all): ").orElse("");
            if (line.isBlank()) {
                break;
            }
            text.append(line).append('\n');
        }
        return text.toString();
    }

    /** From a pipe or a file. */
    public static String read(InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(MAX_BYTES);
        boolean utf16 = bytes.length > 1 && (bytes[0] & 0xfe) == 0xfe;
        return new String(bytes, utf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
    }

    /**
     * @param made       wins over a date in the text
     * @param passphrase asked only if the text is that of an encrypted seed.txt
     * @return in plain words
     */
    public static SeedFile parse(String text, Optional<LocalDate> made, Passphrase passphrase) throws IOException {
        if (SeedCipher.isEncrypted(text.replace("\uFEFF", "").strip())) {
            SeedFile file = SeedFile.parse("the seed to restore", text);
            return SeedFile.of(file.open(passphrase), notAhead(made.or(file::made)));
        }
        try {
            Matcher date = DATE.matcher(text);
            Optional<LocalDate> written = date.find() ? Optional.of(LocalDate.parse(date.group())) : Optional.empty();
            return SeedFile.of(NodeSeed.fromMnemonic(words(date.replaceAll(" "))), notAhead(made.or(() -> written)));
        } catch (DateTimeParseException invalid) {
            throw new IOException(invalid.getParsedString() + " is no date like 2026-12-31");
        } catch (IllegalArgumentException invalid) {
            throw new IOException("these words are no seed: " + invalid.getMessage()
                    + ". The words of lnd (aezeed) cannot be used");
        }
    }

    /** A list in columns is read by its numbers. */
    private static List<String> words(String text) {
        List<MatchResult> found = WORD.matcher(text.toLowerCase(Locale.ROOT)).results().toList();
        boolean numbered = found.stream().allMatch(word -> word.group(1) != null);
        return found.stream().sorted(Comparator.comparingInt(word -> numbered ? Integer.parseInt(word.group(1)) : 0))
                .map(word -> word.group(2)).toList();
    }

    /** The wallet would miss every coin before that day. One day ahead is the same moment in another time zone. */
    private static Optional<LocalDate> notAhead(Optional<LocalDate> made) throws IOException {
        if (made.isPresent() && made.get().isAfter(LocalDate.now(ZoneOffset.UTC).plusDays(1))) {
            throw new IOException("the seed's date " + made.get() + " is in the future");
        }
        return made;
    }
}
