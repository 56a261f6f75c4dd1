package lnhub.ops.command;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.Month;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import lnhub.protocol.units.TimeSpan;

/** A day, a month or a year as people write it. */
record TypedPeriod(LocalDate first, LocalDate last) {
    private static final String EXAMPLES = "such as 2026-03-01, 1 March 2026, 2026-03, 2026, yesterday or 30 days ago";
    private static final Pattern TIME_AT_END = Pattern.compile("[t ]00:00(:00)?z?$");
    private static final Pattern ORDINAL = Pattern.compile("(?<=\\d)(st|nd|rd|th)\\b( of)?");
    private static final int MONTHS = 12;

    /** @throws IllegalArgumentException if it is no date, or could be two */
    static TypedPeriod parse(String typed, LocalDate today) {
        String text = typed.replace('\u00a0', ' ').replaceAll("[\u2010-\u2015]", "-").strip();
        String lower = ORDINAL.matcher(TIME_AT_END.matcher(text.toLowerCase(Locale.ROOT)).replaceAll(""))
                .replaceAll("");
        if (lower.equals("today") || lower.equals("yesterday")) {
            return day(today.minusDays(lower.equals("today") ? 0 : 1));
        }
        try {
            if (lower.matches("-?[0-9.]+ ?(d|w|y|m|days?|weeks?|months?|years?)( ago)?")) {
                // Among dates m is a month, and no minute.
                return day(today.minusDays(TimeSpan.parse(lower.replaceAll("^-| ago$", "").replaceAll("m$", "M"))
                        .toDays()));
            }
            return calendar(typed, lower.replaceAll("^(\\d{4})(\\d\\d)(\\d\\d)$", "$1-$2-$3"));
        } catch (DateTimeException | NumberFormatException impossible) {
            throw new IllegalArgumentException(typed + " is no date, " + EXAMPLES, impossible);
        }
    }

    private static TypedPeriod calendar(String typed, String text) {
        List<String> parts = new ArrayList<>(List.of(text.split("[-/., ]+")));
        if (parts.isEmpty()) {
            throw new DateTimeException("only separators");
        }
        boolean yearFirst = parts.getFirst().matches("\\d{4}");
        if (parts.size() > 3 || !yearFirst && !parts.getLast().matches("\\d{4}")) {
            throw new DateTimeException("no year");
        }
        int year = Integer.parseInt(yearFirst ? parts.removeFirst() : parts.removeLast());
        if (parts.isEmpty()) {
            return new TypedPeriod(LocalDate.of(year, 1, 1), LocalDate.of(year, MONTHS, 31));
        }
        if (parts.size() == 1) {
            YearMonth month = YearMonth.of(year, month(parts.getFirst()));
            return new TypedPeriod(month.atDay(1), month.atEndOfMonth());
        }
        boolean monthFirst = yearFirst || isMonthFirst(typed, parts, text.contains("."));
        return day(LocalDate.of(year, month(parts.get(monthFirst ? 0 : 1)),
                Integer.parseInt(parts.get(monthFirst ? 1 : 0))));
    }

    /** With dots the day is first everywhere. With slashes it depends on the country. */
    private static boolean isMonthFirst(String typed, List<String> parts, boolean dots) {
        if (!parts.stream().allMatch(part -> part.matches("\\d+")) || dots) {
            return !parts.getFirst().matches("\\d+");
        }
        int first = Integer.parseInt(parts.getFirst());
        int second = Integer.parseInt(parts.getLast());
        if (first != second && first <= MONTHS && second <= MONTHS) {
            throw new IllegalArgumentException(typed + " can be two days: write the year first, as in 2026-03-01");
        }
        return second > MONTHS;
    }

    private static int month(String text) {
        return Stream.of(Month.values())
                .filter(month -> text.length() >= 3 && month.name().toLowerCase(Locale.ROOT).startsWith(text))
                .map(Month::getValue).findFirst().orElseGet(() -> Integer.parseInt(text));
    }

    private static TypedPeriod day(LocalDate date) {
        return new TypedPeriod(date, date);
    }
}
