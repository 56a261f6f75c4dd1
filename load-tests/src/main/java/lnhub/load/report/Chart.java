package lnhub.load.report;

import java.util.List;
import java.util.Locale;
import lnhub.node.sandbox.lab.Markup;

/** Drawings of figures: lines over an axis, and a bar of parts. All have the same width and scale with the page. */
public final class Chart {
    private static final double WIDTH = 440;
    private static final double HEIGHT = 210;
    private static final double LEFT = 54;
    private static final double RIGHT = 24;
    private static final double BOTTOM = 30;
    private static final double TOP = 14;
    private static final int STEPS = 4;
    /** Of a letter in the widest of the usual fonts, on average. */
    private static final double LETTER = 6.6;
    private static final double MOST_FOR_WORDS = 264;

    /** One line. @param style one of line0, line1, line2 */
    record Line(String style, List<double[]> points) {
    }

    /** The horizontal axis. @param ticks where it is marked, each with a word */
    record Axis(double from, double to, List<Tick> ticks) {
    }

    record Tick(double at, String word) {
    }

    /** One part of a bar. */
    public record Part(String word, double value) {
    }

    private Chart() {
    }

    /** @param what is drawn, for those who cannot see it */
    public static String lines(String what, Axis axis, List<Line> lines) {
        double most = lines.stream().flatMap(line -> line.points().stream()).mapToDouble(point -> point[1]).max()
                .orElse(1);
        double top = roundUp(Math.max(most, 1e-9));
        Markup svg = begin(what, HEIGHT);
        for (int i = 0; i <= STEPS; i++) {
            double y = y(top * i / STEPS, top);
            svg.path("grid", "M%.1f %.1fH%.1f", LEFT, y, WIDTH);
            svg.label(LEFT - 6, y + 4, "end", number(top * i / STEPS));
        }
        for (Tick tick : axis.ticks) {
            svg.label(x(tick.at, axis), HEIGHT - 10, "tick", tick.word);
        }
        for (Line line : lines) {
            StringBuilder path = new StringBuilder();
            for (double[] point : line.points) {
                path.append(String.format(Locale.ROOT, "%s%.1f %.1f", path.isEmpty() ? "M" : "L", x(point[0], axis),
                        y(point[1], top)));
            }
            svg.raw("<path class=\"" + line.style + "\" d=\"" + path + "\"/>");
        }
        return svg.raw("</svg>").toString();
    }

    private static Markup begin(String what, double height) {
        return new Markup().raw(String.format(Locale.ROOT,
                "<svg viewBox=\"0 0 %.0f %.0f\" role=\"img\" aria-label=\"%s\">", WIDTH, height,
                Markup.escape(what)));
    }

    private static double x(double at, Axis axis) {
        return LEFT + (at - axis.from) / Math.max(1e-9, axis.to - axis.from) * (WIDTH - LEFT - RIGHT);
    }

    private static double y(double value, double top) {
        return HEIGHT - BOTTOM - value / top * (HEIGHT - BOTTOM - TOP);
    }

    /** The next one of 1, 2, 4, 6, 8, 10, 20, ...: four steps of it are round. */
    static double roundUp(double value) {
        double power = Math.pow(10, Math.floor(Math.log10(value)));
        for (double factor : new double[] {1, 2, 4, 6, 8}) {
            if (value <= factor * power) {
                return factor * power;
            }
        }
        return 10 * power;
    }

    public static String number(double value) {
        return value >= 10 || value == Math.rint(value) ? String.format(Locale.ROOT, "%,.0f", value)
                : String.format(Locale.ROOT, "%.2f", value);
    }

    /** Values beside each other, the largest as long as the page is wide. @param mark a line across all, or 0 */
    public static String bars(String what, List<Part> parts, double mark) {
        double row = 26;
        int longest = parts.stream().mapToInt(part -> part.word.length()).max().orElse(0);
        double from = Math.clamp(16 + LETTER * longest, 132, MOST_FOR_WORDS);
        double most = Math.max(mark, parts.stream().mapToDouble(Part::value).max().orElse(1));
        double scale = (WIDTH - from - 44) / Math.max(1e-9, most);
        Markup svg = begin(what, row * parts.size() + 8);
        for (int i = 0; i < parts.size(); i++) {
            Part part = parts.get(i);
            svg.label(from - 8, row * i + 18, "end", part.word);
            svg.rectangle(from, row * i + 5, Math.max(1, part.value * scale), row - 9, "part");
            svg.label(from + Math.max(0, part.value) * scale + 6, row * i + 18, "value", number(part.value));
        }
        if (mark > 0) {
            svg.path("mark", "M%.1f 0V%.1f", from + mark * scale, row * parts.size() + 6);
        }
        return svg.raw("</svg>").toString();
    }
}
