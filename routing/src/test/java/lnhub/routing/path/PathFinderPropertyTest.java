package lnhub.routing.path;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.forward.RelayPolicy;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;
import lnhub.routing.graph.RandomNetwork;
import lnhub.routing.graph.UpdateBudget;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class PathFinderPropertyTest {

    @Property(tries = 60)
    void whatIsFoundRespectsEveryConstraint(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Graph graph = RandomNetwork.of(seed, 200, 600);
        PathFinder finder = PathFinder.of(graph);
        for (int i = 0; i < 20; i++) {
            RouteRequest request = request(graph, random, 200, 1L << random.nextInt(8, 34),
                    new RouteLimits(random.nextLong(10_000_000), random.nextInt(600), 1 + random.nextInt(20)),
                    RouteCost.DEFAULT, avoid(graph, random));
            if (finder.find(request) instanceof RouteResult.Found(Route route)) {
                RouteCheck.assertValid(graph, request, route);
            }
        }
    }

    /** Whatever has changed: policies, whether there is one, what nodes understand, and which channels there are. */
    @Property(tries = 60)
    void theOneThatFollowsFindsWhatANewOneFinds(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Graph graph = RandomNetwork.of(seed, 50, 150);
        PathFinder following = PathFinder.of(graph);
        for (int i = 0; i < 20; i++) {
            graph = changed(graph, random);
            following = following.following(graph);
            RouteRequest request = request(graph, random, 50, 1L << random.nextInt(8, 34),
                    RouteLimits.ofFee(random.nextLong(10_000_000)), RouteCost.DEFAULT, Avoid.NOTHING);
            assertThat(following.find(request)).isEqualTo(PathFinder.of(graph).find(request));
        }
    }

    private static Graph changed(Graph graph, SplittableRandom random) {
        List<Channel> channels = new ArrayList<>();
        graph.channels().forEach(channels::add);
        Channel channel = channels.get(random.nextInt(channels.size()));
        return switch (random.nextInt(8)) {
            case 0 -> graph.without(channel.shortChannelId());
            case 1 -> graph.with(channel.spentAt(9));
            case 2 -> graph.with(new Node.Announced(new NodeAnnouncement(
                    channel.announcement().nodeSignature1(), Features.of(random.nextInt(2) * 998), 1,
                    channel.nodeId(random.nextInt(2)), Bytes.fromHex("000000"), Bytes32.ZEROES, Bytes.EMPTY,
                    Bytes.EMPTY),
                    UpdateBudget.full(1, 0)));
            default -> graph.with(RandomNetwork.with(channel, random.nextInt(2), new RelayPolicy(random.nextInt(2_000),
                    random.nextInt(1_000), random.nextInt(80), 1, 1_000_000), random.nextInt(4) > 0));
        };
    }

    @Property(tries = 400)
    void theFeeIsTheLeastOfAllRoutesWhenOnlyFeesCount(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Graph graph = smallGraph(random, 6, 11);
        PathFinder finder = PathFinder.of(graph);
        RouteRequest request = request(graph, random, 6, 1 + random.nextLong(10_000_000),
                new RouteLimits(1_000_000_000, 100_000, RouteLimits.MAX_HOPS), RouteCost.FEE_ONLY, Avoid.NOTHING);
        OptionalLong least = AllRoutes.leastFeeMsat(graph, request);
        if (least.isEmpty()) {
            assertThat(finder.find(request)).isEqualTo(new RouteResult.NoPath());
        } else {
            assertThat(finder.find(request)).isInstanceOfSatisfying(RouteResult.Found.class,
                    found -> assertThat(found.route().feeMsat()).isEqualTo(least.getAsLong()));
        }
    }

    /**
     * Base fees only, and one channel for each pair. Where channels work both ways the cheapest walk may be a loop:
     * then the route that is found instead need not be the cheapest.
     */
    @Property(tries = 400)
    void theFeeIsTheLeastOfAllRoutesWithInboundFees(@ForAll long seed, @ForAll boolean bothWays) {
        SplittableRandom random = new SplittableRandom(seed);
        Graph graph = Graph.EMPTY;
        for (int pair = 0; pair < 36; pair++) {
            if (pair / 6 < pair % 6 && random.nextInt(3) > 0) {
                Channel channel = Channel.announced(RandomNetwork.announcement(
                        pair, RandomNetwork.nodeId(pair / 6), RandomNetwork.nodeId(pair % 6)), 10_000);
                for (int direction = 0; direction < 2; direction++) {
                    channel = RandomNetwork.with(channel, direction, new RelayPolicy(random.nextInt(5_000), 0, 40, 0,
                            10_000_000, new InboundFee(random.nextInt(2) * random.nextInt(-5_000, 500), 0)),
                            bothWays || direction == 0);
                }
                graph = graph.with(channel);
            }
        }
        RouteRequest request = request(graph, random, 6, 100_000, RouteLimits.ofFee(100_000), RouteCost.FEE_ONLY,
                Avoid.NOTHING);
        OptionalLong least = AllRoutes.leastFeeMsat(graph, request);

        if (PathFinder.of(graph).find(request) instanceof RouteResult.Found(Route route)) {
            assertThat(route.hops()).extracting(Hop::nodeId).doesNotHaveDuplicates();
            assertThat(route.feeMsat()).isBetween(least.orElseThrow(), bothWays ? 100_000 : least.orElseThrow());
        } else {
            assertThat(least).isEmpty();
        }
    }

    @Property(tries = 400)
    void withOneTightLimitARouteIsFoundIfThereIsOne(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Graph graph = smallGraph(random, 6, 11);
        PathFinder finder = PathFinder.of(graph);
        RouteLimits limits = switch (random.nextInt(3)) {
            case 0 -> new RouteLimits(random.nextLong(30_000), 100_000, RouteLimits.MAX_HOPS);
            case 1 -> new RouteLimits(1_000_000_000, random.nextInt(200), RouteLimits.MAX_HOPS);
            default -> new RouteLimits(1_000_000_000, 100_000, 1 + random.nextInt(3));
        };
        RouteRequest request = request(graph, random, 6, 1 + random.nextLong(1_000_000), limits,
                RouteCost.DEFAULT, Avoid.NOTHING);
        boolean exists = AllRoutes.leastFeeMsat(graph, request).isPresent();
        assertThat(finder.find(request) instanceof RouteResult.Found).isEqualTo(exists);
    }

    private static RouteRequest request(Graph graph, SplittableRandom random, int nodes, long amountMsat,
            RouteLimits limits, RouteCost cost, Avoid avoid) {
        PublicKey source = RandomNetwork.nodeId(random.nextInt(nodes));
        PublicKey destination = source;
        while (destination.equals(source)) {
            destination = RandomNetwork.nodeId(random.nextInt(nodes));
        }
        List<FirstHop> local = new ArrayList<>();
        for (ShortChannelId id : graph.node(source).map(node -> node.channels()).orElse(List.of())) {
            Channel channel = graph.channel(id).orElseThrow();
            PublicKey peer = channel.nodeId(0).equals(source) ? channel.nodeId(1) : channel.nodeId(0);
            local.add(new FirstHop(id, peer, 1_000, random.nextLong(channel.capacityMsat() + 1)));
        }
        return new RouteRequest(source, destination, amountMsat, local, List.of(), limits, cost, avoid);
    }

    private static Avoid avoid(Graph graph, SplittableRandom random) {
        Set<PublicKey> nodes = new HashSet<>();
        Map<DirectedChannel, Long> penalties = new HashMap<>();
        for (Channel channel : graph.channels()) {
            if (random.nextInt(20) == 0) {
                nodes.add(channel.nodeId(0));
            }
            if (random.nextInt(5) == 0) {
                penalties.put(new DirectedChannel(channel.shortChannelId(), channel.nodeId(random.nextInt(2))),
                        random.nextBoolean() ? Avoid.BANNED : random.nextLong(10_000));
            }
        }
        return new Avoid(nodes, penalties);
    }

    /** Without minimums: paying more than needed, to reach one, is nothing the finder does. */
    private static Graph smallGraph(SplittableRandom random, int nodes, int channels) {
        Graph graph = Graph.EMPTY;
        for (int i = 0; i < channels; i++) {
            int one = random.nextInt(nodes);
            int other = (one + 1 + random.nextInt(nodes - 1)) % nodes;
            Channel channel = Channel.announced(RandomNetwork.announcement(
                    i + 1, RandomNetwork.nodeId(one), RandomNetwork.nodeId(other)), 10_000);
            for (int direction = 0; direction < 2; direction++) {
                RelayPolicy policy = new RelayPolicy(random.nextInt(5_000), random.nextInt(20_000),
                        random.nextInt(100), 0, random.nextLong(10_000_001));
                channel = RandomNetwork.with(channel, direction, policy, random.nextInt(10) > 0);
            }
            graph = graph.with(channel);
        }
        return graph;
    }
}
