package lnhub.load.fees;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import lnhub.load.market.Market;
import lnhub.load.market.Network;
import lnhub.load.market.Outcome;
import lnhub.load.market.Strategy;
import lnhub.load.market.World;
import lnhub.load.report.MarketReport;
import lnhub.load.report.MarketReport.Conditions;

/** Runs every strategy for each hub, with and without one-way flow, and from uneven balances. */
public final class Comparison {
    private static final int HUBS = 13;
    private static final int LEAST_CHANNELS = 100;
    private static final int MAX_DAYS = 365;
    private static final List<Conditions> CONDITIONS =
            List.of(new Conditions(0, false), new Conditions(40, false), new Conditions(40, true));
    private static final List<Contender> CONTENDERS = List.of(new Contender("engine", () -> new EngineStrategy(false)),
            new Contender("engine, rebalancing", () -> new EngineStrategy(true)));

    private final World world;
    private final long seed;
    private final int days;
    private final List<Integer> hubs;
    private final List<Integer> tuningHubs;

    /** Which of the hubs are run. The engine's constants were chosen on the tuning nodes of the real graph alone. */
    public enum Nodes {
        ALL, TUNING, OTHERS;

        /** @param place by falling capacity; the tuning nodes are the 3rd, 7th and 11th */
        boolean has(int place) {
            return this == ALL || (this == TUNING) == (place % 4 == 2);
        }
    }

    private record Contender(String name, Supplier<Strategy> strategy) {
    }

    /** @throws IllegalArgumentException if the graph has no hub, or for too few or too many days */
    public Comparison(Network network, long seed, int days, Nodes nodes) {
        if (days < 1 || days > MAX_DAYS) {
            throw new IllegalArgumentException("--days must be 1 to " + MAX_DAYS + ", is " + days);
        }
        List<Integer> all = network.hubs(HUBS, LEAST_CHANNELS);
        this.hubs = IntStream.range(0, all.size()).filter(nodes::has).mapToObj(all::get).toList();
        if (hubs.isEmpty()) {
            throw new IllegalArgumentException("the graph has too few nodes with " + LEAST_CHANNELS
                    + " or more channels that are enabled both ways: " + all.size());
        }
        // A small graph has no third hub.
        List<Integer> tuning = IntStream.range(0, all.size()).filter(Nodes.TUNING::has).mapToObj(all::get).toList();
        this.tuningHubs = tuning.isEmpty() ? all : tuning;
        this.world = new World(network, seed);
        this.seed = seed;
        this.days = days;
    }

    /** @param graph what the report calls it */
    public MarketReport run(String graph, Consumer<String> progress) {
        Network network = world.network();
        Baselines.Proportional tuned = tune(progress);
        List<MarketReport.Run> runs = new ArrayList<>();
        for (int hub : hubs) {
            progress.accept("hub " + (hubs.indexOf(hub) + 1) + " of " + hubs.size() + ": node " + network.name(hub)
                    + " with " + network.leaving(hub).size() + " channels");
            Market market = new Market(world, hub);
            for (Conditions conditions : CONDITIONS) {
                Market.Scenario scenario = scenario(market, conditions);
                progress.accept("  " + conditions.heading() + ": " + scenario.payments() + " payments could pass it");
                runs.add(compare(scenario, hub, conditions, tuned));
            }
        }
        return MarketReport.of(graph, network.nodes(), network.edges().size() / 2, days, seed,
                new MarketReport.Range(tuned.lowestPpm(), tuned.highestPpm()), runs);
    }

    private Market.Scenario scenario(Market market, Conditions conditions) {
        return market.scenario(days, conditions.oneWayPercent() / 100.0, conditions.unevenStart());
    }

    /** The range that nets most per BTC on the tuning nodes, under all conditions together. */
    private Baselines.Proportional tune(Consumer<String> progress) {
        double[] net = new double[Baselines.RANGES.size()];
        for (int hub : tuningHubs) {
            progress.accept("choosing the range of proportional fees on node " + world.network().name(hub));
            Market market = new Market(world, hub);
            for (Conditions conditions : CONDITIONS) {
                Market.Scenario scenario = scenario(market, conditions);
                IntStream.range(0, net.length).parallel().forEach(range ->
                        net[range] += scenario.run(Baselines.RANGES.get(range)).netMsat() / scenario.fundsBtc());
            }
        }
        return Baselines.RANGES.get(IntStream.range(0, net.length).boxed()
                .max(Comparator.comparingDouble(range -> net[range])).orElseThrow());
    }

    private MarketReport.Run compare(Market.Scenario scenario, int hub, Conditions conditions,
            Baselines.Proportional tuned) {
        int channels = world.network().leaving(hub).size();
        BiFunction<String, Outcome, MarketReport.Result> result =
                (name, outcome) -> MarketReport.Result.of(name, outcome, scenario.fundsBtc(), channels);
        List<Outcome> constants = Baselines.CONSTANTS_PPM.parallelStream().map(Baselines::constant).map(scenario::run)
                .toList();
        Outcome best = constants.stream().max(Comparator.comparingLong(Outcome::netMsat)).orElseThrow();
        int bestPpm = Baselines.CONSTANTS_PPM.get(constants.indexOf(best));
        List<MarketReport.Result> baselines = List.of(result.apply("default fee", constants.getFirst()),
                result.apply("real fees", scenario.run(Baselines.real())), result.apply("best constant", best),
                result.apply("proportional", scenario.run(new Baselines.Proportional(0, 2 * bestPpm))),
                result.apply(MarketReport.TUNED, scenario.run(tuned)),
                result.apply(MarketReport.TUNED_REBALANCING, scenario.run(new SimpleRebalancer(tuned))));
        return new MarketReport.Run(world.network().name(hub), channels, scenario.fundsBtc(),
                conditions.oneWayPercent(), conditions.unevenStart(), bestPpm, baselines, CONTENDERS.parallelStream()
                        .map(one -> result.apply(one.name, scenario.run(one.strategy.get()))).toList());
    }
}
