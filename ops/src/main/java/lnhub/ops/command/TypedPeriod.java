package lnhub.ops.command;

import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQuery;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import lnhub.protocol.units.TimeSpan;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A day, a month or a year in UTC, as people write it. Every command reads its dates and times here. */
public record TypedPeriod(LocalDate first, LocalDate last) {
    /** For the help of an option that takes {@link Start} or {@link End}. */
    static final String TIME_HELP = "a date or time in UTC, seconds since 1970, or back from now as -2d"
            + " (s m h d w M y)";
    private static final String EXAMPLES = "such as 2026-03-01, 1 March 2026, 2026-03, 2026, yesterday or 30 days ago";
    /** Separators are spaces by now. */
    private static final List<DateTimeFormatter> FORMATS = Stream.of("uuuu[ M[ d]]", "uuuuMMdd", "uuuu MMM[ d]",
            "uuuu MMMM[ d]", "M uuuu", "d M uuuu", "[d ]MMM uuuu", "[d ]MMMM uuuu", "MMM d uuuu", "MMMM d uuuu")
            .map(TypedPeriod::format).toList();
    private static final DateTimeFormatter MONTH_FIRST = format("M d uuuu");
    private static final DateTimeFormatter WITH_TIME = new DateTimeFormatterBuilder().parseCaseInsensitive()
            .append(DateTimeFormatter.ISO_LOCAL_DATE).appendPattern("['T'][ ]").append(DateTimeFormatter.ISO_LOCAL_TIME)
            .appendPattern("[XXX]").toFormatter(Locale.ENGLISH).withResolverStyle(ResolverStyle.STRICT)
            .withZone(ZoneOffset.UTC);
    /** No node has anything from before the genesis block. A smaller number is a date or a count of days. */
    private static final long EARLIEST_S = 1_231_006_505;

    /** The first second of what is typed, since 1970. */
    static final class Start implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return converted(() -> seconds(text, Instant.now(), false));
        }
    }

    /** The last second of what is typed, since 1970. */
    static final class End implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return converted(() -> seconds(text, Instant.now(), true));
        }
    }

    /** The first day of what is typed. */
    public static final class FirstDay implements ITypeConverter<LocalDate> {
        @Override
        public LocalDate convert(String text) {
            return converted(() -> parse(text, LocalDate.now(ZoneOffset.UTC)).first);
        }
    }

    /** The last day of what is typed. */
    static final class LastDay implements ITypeConverter<LocalDate> {
        @Override
        public LocalDate convert(String text) {
            return converted(() -> parse(text, LocalDate.now(ZoneOffset.UTC)).last);
        }
    }

    private static <T> T converted(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (IllegalArgumentException unreadable) {
            throw new TypeConversionException(unreadable.getMessage());
        }
    }

    /** @throws IllegalArgumentException if it is no date, could be two, or has a time of day or a zone */
    static TypedPeriod parse(String typed, LocalDate today) {
        String text = plain(typed).toLowerCase(Locale.ROOT);
        if (text.equals("today") || text.equals("yesterday")) {
            return day(today.minusDays(text.equals("today") ? 0 : 1));
        }
        if (text.matches("-?[0-9.]+ ?(d|w|y|m|days?|weeks?|months?|years?)( ago)?")) {
            // Among dates m is a month, and no minute.
            return day(today.minusDays(TimeSpan.parse(text.replaceAll("^-| ago$", "").replaceAll("m$", "M")).toDays()));
        }
        return read(WITH_TIME, text, Instant::from).map(time -> time.atOffset(ZoneOffset.UTC))
                .filter(time -> time.toLocalTime().equals(LocalTime.MIDNIGHT)).map(time -> day(time.toLocalDate()))
                .orElseGet(() -> calendar(typed, text));
    }

    /**
     * Also reads lncli's forms, and a date with its time. 0 and 1 are how lncli's users say "from the beginning".
     *
     * @param end whether a period stands for its last second, and not its first
     */
    static long seconds(String typed, Instant now, boolean end) {
        String text = plain(typed);
        if (text.matches("[0-9]+")) {
            if (text.length() > 10 || Long.parseLong(text) > 1 && Long.parseLong(text) < EARLIEST_S) {
                throw new IllegalArgumentException(typed + " is no plausible time in seconds since 1970: write a date"
                        + " as 2026-12-31, or a time back from now as -30d");
            }
            return Long.parseLong(text);
        }
        Instant time = text.matches("-[0-9.]+[smhdwMy]") ? now.minus(TimeSpan.parse(text.substring(1)))
                : read(WITH_TIME, text, Instant::from).orElseGet(() ->
                        parse(typed, LocalDate.ofInstant(now, ZoneOffset.UTC)).second(end));
        // The API takes 0 for a bound that is not given.
        return Math.max(1, time.getEpochSecond());
    }

    private Instant second(boolean end) {
        return (end ? last.atTime(LocalTime.MAX) : first.atStartOfDay()).toInstant(ZoneOffset.UTC);
    }

    private static TypedPeriod calendar(String typed, String text) {
        String words = text.replaceAll("(?<=\\d)(st|nd|rd|th)\\b( of)?", "").replaceAll("\\bsept\\b", "sep")
                .replaceAll("[-/., ]+", " ").stripTrailing();
        // With dots the day is first everywhere. With slashes it depends on the country.
        List<DateTimeFormatter> formats =
                text.contains(".") ? FORMATS : Stream.concat(FORMATS.stream(), Stream.of(MONTH_FIRST)).toList();
        List<TypedPeriod> readings =
                formats.stream().flatMap(format -> read(format, words, TypedPeriod::of).stream()).distinct().toList();
        if (readings.size() == 1) {
            return readings.getFirst();
        }
        if (readings.size() > 1) {
            throw new IllegalArgumentException(typed + " can be two days: write the year first, as in 2026-03-01");
        }
        boolean hasTime = text.contains(":") || formats.stream().anyMatch(format -> beginsWithDay(format, words));
        throw new IllegalArgumentException(hasTime
                ? typed + " is more than a date: days are whole and in UTC, so leave out the time and the zone"
                : typed + " is no date, " + EXAMPLES);
    }

    private static boolean beginsWithDay(DateTimeFormatter format, String words) {
        try {
            TypedPeriod period = of(format.parse(words, new ParsePosition(0)));
            return period.first.equals(period.last);
        } catch (DateTimeException other) {
            return false;
        }
    }

    private static <T> Optional<T> read(DateTimeFormatter format, String text, TemporalQuery<T> query) {
        try {
            return Optional.of(format.parse(text, query));
        } catch (DateTimeException other) {
            return Optional.empty();
        }
    }

    private static TypedPeriod of(TemporalAccessor parsed) {
        if (parsed.isSupported(ChronoField.DAY_OF_MONTH)) {
            return day(LocalDate.from(parsed));
        }
        if (parsed.isSupported(ChronoField.MONTH_OF_YEAR)) {
            return new TypedPeriod(YearMonth.from(parsed).atDay(1), YearMonth.from(parsed).atEndOfMonth());
        }
        Year year = Year.from(parsed);
        return new TypedPeriod(year.atDay(1), year.atDay(year.length()));
    }

    private static TypedPeriod day(LocalDate date) {
        return new TypedPeriod(date, date);
    }

    /** Without the spaces and dashes that a word processor puts in. */
    private static String plain(String typed) {
        return typed.replace('\u00a0', ' ').replaceAll("[\u2010-\u2015]", "-").strip();
    }

    private static DateTimeFormatter format(String pattern) {
        return new DateTimeFormatterBuilder().parseCaseInsensitive().appendPattern(pattern).toFormatter(Locale.ENGLISH)
                .withResolverStyle(ResolverStyle.STRICT);
    }
}
