package lnhub.load.fees;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import lnhub.load.market.Market;
import lnhub.load.market.Network;
import lnhub.load.market.Outcome;
import lnhub.load.market.Strategy;
import lnhub.load.market.World;
import lnhub.load.report.MarketReport;

/** Runs every strategy for each hub, with and without one-way flow. */
public final class Comparison {
    private static final int HUBS = 13;
    private static final int LEAST_CHANNELS = 100;
    private static final int MAX_DAYS = 365;
    private static final List<Integer> ONE_WAY_PERCENTS = List.of(0, 40);
    private static final List<Contender> CONTENDERS = List.of(new Contender("engine", () -> new EngineStrategy(false)),
            new Contender("engine, rebalancing", () -> new EngineStrategy(true)));

    private final World world;
    private final long seed;
    private final int days;
    private final List<Integer> hubs;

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
        this.world = new World(network, seed);
        this.seed = seed;
        this.days = days;
    }

    /** @param graph what the report calls it */
    public MarketReport run(String graph, Consumer<String> progress) {
        Network network = world.network();
        List<MarketReport.Run> runs = new ArrayList<>();
        for (int hub : hubs) {
            progress.accept("hub " + (hubs.indexOf(hub) + 1) + " of " + hubs.size() + ": node " + network.name(hub)
                    + " with " + network.leaving(hub).size() + " channels");
            Market market = new Market(world, hub);
            for (int percent : ONE_WAY_PERCENTS) {
                Market.Scenario scenario = market.scenario(days, percent / 100.0);
                progress.accept("  " + percent + " % one way: " + scenario.payments() + " payments could pass it");
                runs.add(compare(scenario, hub, percent));
            }
        }
        return MarketReport.of(graph, network.nodes(), network.edges().size() / 2, days, seed, runs);
    }

    private MarketReport.Run compare(Market.Scenario scenario, int hub, int oneWayPercent) {
        int channels = world.network().leaving(hub).size();
        double fundsBtc = world.network().capacityMsat(hub) / 2 / 1e11;
        List<Outcome> constants = Baselines.CONSTANTS_PPM.parallelStream().map(Baselines::constant).map(scenario::run)
                .toList();
        Outcome best = constants.stream().max(Comparator.comparingLong(Outcome::netMsat)).orElseThrow();
        int bestPpm = Baselines.CONSTANTS_PPM.get(constants.indexOf(best));
        List<MarketReport.Result> baselines = List.of(
                MarketReport.Result.of("default fee", constants.getFirst(), fundsBtc, channels),
                MarketReport.Result.of("real fees", scenario.run(Baselines.real()), fundsBtc, channels),
                MarketReport.Result.of("best constant", best, fundsBtc, channels),
                MarketReport.Result.of("proportional", scenario.run(new Baselines.Proportional(bestPpm)), fundsBtc,
                        channels));
        return new MarketReport.Run(world.network().name(hub), channels, fundsBtc, oneWayPercent, bestPpm, baselines,
                CONTENDERS.parallelStream().map(contender -> MarketReport.Result.of(contender.name,
                        scenario.run(contender.strategy.get()), fundsBtc, channels)).toList());
    }
}
