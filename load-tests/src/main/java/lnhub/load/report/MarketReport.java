package lnhub.load.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.load.market.Outcome;

/** What each fee strategy has earned in the modelled market. Money is in sat per day and BTC of the hub's own funds. */
public record MarketReport(String graph, int nodes, int channels, int days, long seed, Range tunedRange,
        List<Median> medians, List<Run> runs) {
    /** The baselines that need no hindsight: proportional fees in the range chosen on the tuning nodes. */
    public static final String TUNED = "tuned";
    public static final String TUNED_REBALANCING = "tuned, rebalancing";

    static final String CAVEAT = "Demand is modelled, not observed: compare the strategies with each other, and do not"
            + " expect these sums.";
    static final List<String> MEDIAN_COLUMNS = List.of("strategy", "net", "against tuned", "against tuned, rebalancing",
            "against the best baseline", "successes", "against that baseline", "updates per channel and day");

    public record Range(int lowestPpm, int highestPpm) {
    }

    /** @param unevenStart whether the hub begins with random balances instead of half of every channel */
    public record Conditions(int oneWayPercent, boolean unevenStart) {
        public String heading() {
            return oneWayPercent + " % of the volume one way" + (unevenStart ? ", from uneven balances" : "");
        }
    }

    /**
     * One strategy on one hub.
     *
     * @param net fees, less rebalancing and restoring the opening balances
     * @param feesByDay what each day has earned, per BTC
     */
    public record Result(String strategy, double net, double fees, double rebalancing, double restoring,
            long settled, double successPercent, double updatesPerChannelAndDay, List<Double> feesByDay) {

        public static Result of(String strategy, Outcome outcome, double fundsBtc, int channels) {
            int days = outcome.feesByDayMsat().size();
            double divisor = 1_000 * fundsBtc * days;
            List<Double> byDay = new ArrayList<>();
            long before = 0;
            for (long upToDay : outcome.feesByDayMsat()) {
                byDay.add(Math.rint((upToDay - before) * days / divisor));
                before = upToDay;
            }
            return new Result(strategy, outcome.netMsat() / divisor, outcome.feesMsat() / divisor,
                    outcome.rebalancingMsat() / divisor, outcome.restoringMsat() / divisor, outcome.settled(),
                    100 * outcome.successShare(), (double) outcome.updates() / channels / days, byDay);
        }
    }

    /** All strategies on one hub in one scenario. @param node the graph's number for it */
    public record Run(int node, int channels, double fundsBtc, int oneWayPercent, boolean unevenStart,
            int bestConstantPpm, List<Result> baselines, List<Result> engine) {

        Conditions conditions() {
            return new Conditions(oneWayPercent, unevenStart);
        }

        Result baseline(String strategy) {
            return baselines.stream().filter(result -> result.strategy.equals(strategy)).findFirst().orElseThrow();
        }

        List<Result> results() {
            return Stream.concat(baselines.stream(), engine.stream()).toList();
        }

        Result bestBaseline() {
            return baselines.stream().max(Comparator.comparingDouble(Result::net)).orElseThrow();
        }
    }

    /**
     * The medians of one strategy over the hubs. Each gain is the median of the comparisons on each hub.
     *
     * @param gainPercent of the net earnings, against the baseline that is best on the hub; a baseline that nets less
     *        than 1 sat counts as 1 sat
     * @param successGainPoints in percentage points
     */
    public record Median(int oneWayPercent, boolean unevenStart, String strategy, double net, double gainPercent,
            double gainOverTunedPercent, double gainOverTunedRebalancingPercent, double successPercent,
            double successGainPoints, double updatesPerChannelAndDay) {

        Conditions conditions() {
            return new Conditions(oneWayPercent, unevenStart);
        }

        List<String> cells() {
            return List.of(strategy, format("%,.0f", net), format("%+.0f %%", gainOverTunedPercent),
                    format("%+.0f %%", gainOverTunedRebalancingPercent), format("%+.0f %%", gainPercent),
                    format("%.1f %%", successPercent), format("%+.1f", successGainPoints),
                    format("%.2f", updatesPerChannelAndDay));
        }
    }

    public static MarketReport of(String graph, int nodes, int channels, int days, long seed, Range tunedRange,
            List<Run> runs) {
        List<Median> medians = new ArrayList<>();
        for (Conditions conditions : runs.stream().map(Run::conditions).distinct().toList()) {
            List<Run> scenario = runs.stream().filter(run -> run.conditions().equals(conditions)).toList();
            for (int strategy = 0; strategy < scenario.getFirst().results().size(); strategy++) {
                medians.add(median(scenario, strategy));
            }
        }
        return new MarketReport(graph, nodes, channels, days, seed, tunedRange, medians, runs);
    }

    private static Median median(List<Run> runs, int strategy) {
        return new Median(runs.getFirst().oneWayPercent, runs.getFirst().unevenStart,
                runs.getFirst().results().get(strategy).strategy,
                median(runs, run -> run.results().get(strategy).net),
                gainPercent(runs, strategy, Run::bestBaseline), gainPercent(runs, strategy, run -> run.baseline(TUNED)),
                gainPercent(runs, strategy, run -> run.baseline(TUNED_REBALANCING)),
                median(runs, run -> run.results().get(strategy).successPercent),
                median(runs, run -> run.results().get(strategy).successPercent - run.bestBaseline().successPercent),
                median(runs, run -> run.results().get(strategy).updatesPerChannelAndDay));
    }

    private static double gainPercent(List<Run> runs, int strategy, Function<Run, Result> baseline) {
        return median(runs, run -> 100 * (run.results().get(strategy).net - baseline.apply(run).net)
                / Math.max(1, Math.abs(baseline.apply(run).net)));
    }

    static double median(List<Run> runs, ToDoubleFunction<Run> value) {
        double[] sorted = runs.stream().mapToDouble(value).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    List<Conditions> scenarios() {
        return medians.stream().map(Median::conditions).distinct().toList();
    }

    List<Run> runs(Conditions conditions) {
        return runs.stream().filter(run -> run.conditions().equals(conditions)).toList();
    }

    List<Median> medians(Conditions conditions) {
        return medians.stream().filter(median -> median.conditions().equals(conditions)).toList();
    }

    String summary() {
        return format("%s: %,d nodes and %,d channels; %d days, seed %d. \"%s\" is proportional from %d to %d ppm.",
                graph, nodes, channels, days, seed, TUNED, tunedRange.lowestPpm, tunedRange.highestPpm);
    }

    /** A heading, then the net earnings of each hub. */
    List<List<String>> byHub(Conditions conditions) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(Stream.concat(Stream.of("node", "channels", "BTC", "best ppm"),
                medians(conditions).stream().map(Median::strategy)).toList());
        for (Run run : runs(conditions)) {
            rows.add(Stream.concat(Stream.of(format("%d", run.node), format("%d", run.channels),
                            format("%.1f", run.fundsBtc), format("%d", run.bestConstantPpm)),
                    run.results().stream().map(result -> format("%,.0f", result.net))).toList());
        }
        return rows;
    }

    /** A heading, then the medians of each strategy. */
    List<List<String>> byStrategy(Conditions conditions) {
        return Stream.concat(Stream.of(MEDIAN_COLUMNS), medians(conditions).stream().map(Median::cells)).toList();
    }

    public String text() {
        return summary() + "\n" + scenarios().stream().map(one -> "\n" + one.heading()
                + ". Net sat per BTC and day:\n" + table(byHub(one)) + "Medians:\n" + table(byStrategy(one)))
                .collect(Collectors.joining()) + "\n" + CAVEAT + "\n";
    }

    private static String table(List<List<String>> rows) {
        StringBuilder text = new StringBuilder();
        for (List<String> row : rows) {
            for (int i = 0; i < row.size(); i++) {
                int column = i;
                int width = rows.stream().mapToInt(other -> other.get(column).length()).max().orElseThrow();
                text.append(format("  %" + (column == 0 ? "-" : "") + width + "s", row.get(column)));
            }
            text.append('\n');
        }
        return text.toString();
    }

    private static String format(String pattern, Object... values) {
        return String.format(Locale.ROOT, pattern, values);
    }
}
