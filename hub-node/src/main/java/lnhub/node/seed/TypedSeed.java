package lnhub.node.seed;

import java.io.IOException;
import java.io.InputStream;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A seed as people enter it: typed, pasted from a note or from the output of "hub init", or as a whole seed.txt. */
public final class TypedSeed {
    private static final int MAX_BYTES = 8_192;
    /** With its label and time, if it has them. Only with the year first: 01/02/2026 is ambiguous. */
    private static final Pattern DATE = Pattern.compile("(?:(?<!\\p{L})\\p{L}+\\h*[:=]\\h*)?"
            + "(?<date>(?<year>\\d{4})[-/.](?<month>\\d{1,2})[-/.](?<day>\\d{1,2}))(?:[T ]\\d\\d:\\d\\d\\S*)?");
    private static final String NO_DATE = "none";

    private TypedSeed() {
    }

    /** Line by line, until a seed is there. A single empty line may be part of what is pasted. */
    public static String ask(Terminal person) {
        return ask(person, "The 24 words (they are not shown): ",
                text -> isEncrypted(text) || words(text).isComplete());
    }

    static String ask(Terminal person, String question, Predicate<String> isComplete) {
        String text = "";
        while (!isComplete.test(text)) {
            int count = words(text).count();
            Optional<String> line = person.ask(count == 0 ? question
                    : "More words (" + count + " so far; Enter twice if that is all): ").map(String::strip);
            if (line.isEmpty() || line.get().isEmpty() && (text.endsWith("\n\n") || text.equals("\n"))) {
                break;
            }
            text += line.get() + "\n";
        }
        return text;
    }

    /**
     * Asks again after a wrong answer, so that the words need not be typed again.
     *
     * @return empty if the person does not know it
     */
    public static Optional<LocalDate> askDate(Terminal person) throws IOException {
        String fault = "";
        while (true) {
            String line = person.askWithEcho(fault + "The seed's date, like 2026-12-31, or \"" + NO_DATE
                    + "\" to read the whole chain: ").orElseThrow(() -> new IOException("no date was entered"));
            if (line.strip().equalsIgnoreCase(NO_DATE)) {
                return Optional.empty();
            }
            try {
                Optional<LocalDate> date = notAhead(earliestDate(line));
                if (date.isPresent()) {
                    return date;
                }
                fault = line.isBlank() ? "" : "Write the year first.\n";
            } catch (IOException wrong) {
                fault = wrong.getMessage() + "\n";
            }
        }
    }

    /** From a pipe or a file. */
    public static String read(InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(MAX_BYTES + 1);
        if (bytes.length > MAX_BYTES) {
            throw new IOException("the text with the seed is longer than " + MAX_BYTES + " bytes: give only its words");
        }
        return SeedText.decode("the input with the seed", bytes);
    }

    /**
     * @param made       wins over a date in the text
     * @param passphrase asked only if the text is that of an encrypted seed.txt
     * @return in plain words
     */
    public static SeedFile parse(String text, Optional<LocalDate> made, Passphrase passphrase) throws IOException {
        if (isEncrypted(text)) {
            SeedFile file = SeedFile.parse("the seed to restore", text);
            return SeedFile.of(file.open(passphrase), notAhead(made.or(file::made)));
        }
        try {
            return SeedFile.of(words(text).seed(), notAhead(made.isPresent() ? made : earliestDate(text)));
        } catch (IllegalArgumentException invalid) {
            throw new IOException("these words are no seed: " + invalid.getMessage());
        }
    }

    private static boolean isEncrypted(String text) {
        return SeedCipher.isEncrypted(text.strip());
    }

    static WrittenWords words(String text) {
        return new WrittenWords(DATE.matcher(text).replaceAll(" "));
    }

    /** Too early a date costs time; too late a one hides funds. */
    private static Optional<LocalDate> earliestDate(String text) throws IOException {
        List<LocalDate> dates = new ArrayList<>();
        Matcher found = DATE.matcher(text);
        while (found.find()) {
            try {
                dates.add(LocalDate.of(Integer.parseInt(found.group("year")), Integer.parseInt(found.group("month")),
                        Integer.parseInt(found.group("day"))));
            } catch (DateTimeException invalid) {
                throw new IOException(found.group("date") + " is no date like 2026-12-31");
            }
        }
        return dates.stream().min(Comparator.naturalOrder());
    }

    /** The wallet would miss every coin before that day. One day ahead is the same moment in another time zone. */
    private static Optional<LocalDate> notAhead(Optional<LocalDate> made) throws IOException {
        if (made.isPresent() && made.get().isAfter(LocalDate.now(ZoneOffset.UTC).plusDays(1))) {
            throw new IOException("the seed's date " + made.get() + " is in the future");
        }
        return made;
    }
}
