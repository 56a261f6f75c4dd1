package lnhub.protocol.units;

import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a length of time as lnd writes it (1.5h, 1h30m, 1M) and as people do (90 days, 6 months). */
public final class TimeSpan {
    private static final Pattern PART = Pattern.compile("\\G\\s*(\\d{1,12}(?:\\.\\d{1,9})?)\\s*(\\p{L}+)\\s*");
    private static final double DAY_S = 86_400;
    /** Months and years are as long as in lnd. */
    private static final Map<Pattern, Double> SECONDS = Map.of(
            Pattern.compile("ns"), 1e-9, Pattern.compile("[u\u00b5]s"), 1e-6, Pattern.compile("ms"), 1e-3,
            Pattern.compile("(?i)s|sec(ond)?s?"), 1.0, Pattern.compile("m|(?i:min(ute)?s?)"), 60.0,
            Pattern.compile("(?i)h|hours?"), 3_600.0, Pattern.compile("(?i)d|days?"), DAY_S,
            Pattern.compile("(?i)w|weeks?"), 7 * DAY_S, Pattern.compile("M|(?i:months?)"), 30.44 * DAY_S,
            Pattern.compile("(?i)y|years?"), 365.25 * DAY_S);
    private static final double LONGEST_S = 1_000 * 366 * DAY_S;

    private TimeSpan() {
    }

    /** @throws IllegalArgumentException unless it is numbers with units, of at most a thousand years */
    public static Duration parse(String text) {
        Matcher part = PART.matcher(text);
        double seconds = 0;
        int end = 0;
        while (part.find()) {
            String unit = part.group(2);
            seconds += Double.parseDouble(part.group(1)) * SECONDS.entrySet().stream()
                    .filter(known -> known.getKey().matcher(unit).matches()).map(Map.Entry::getValue).findAny()
                    .orElseThrow(() -> new IllegalArgumentException("\"" + unit + "\" is no unit of time"));
            end = part.end();
        }
        if (end == 0 || end < text.length() || seconds > LONGEST_S) {
            throw new IllegalArgumentException("\"" + text + "\" is no length of time, such as 24h, 30d or 1y");
        }
        return Duration.ofMillis(Math.round(seconds * 1000));
    }
}
