package lnhub.actors.rpc;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import lnhub.actors.forward.Circle;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.PeerPolicies;
import lnhub.actors.payment.RouteHop;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.invoice.Invoice;
import lnhub.protocol.invoice.RoutingHint;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Graph;
import lnhub.routing.path.Avoid;
import lnhub.routing.path.CurrentPathFinder;
import lnhub.routing.path.DirectedChannel;
import lnhub.routing.path.HintedChannel;
import lnhub.routing.path.NodePair;
import lnhub.routing.path.PathFinder;
import lnhub.routing.path.Route;
import lnhub.routing.path.RouteCost;
import lnhub.routing.path.RouteLimits;
import lnhub.routing.path.RouteRequest;
import lnhub.routing.path.RouteResult;

/** Finds and builds routes for the operator. A route lists its HTLCs, from ours to the destination's. */
public final class RouteQueries {
    private static final int MAX_FINAL_DELTA = 2_016;
    private static final String NO_PATH = "unable to find a path to destination";

    private final ApiServices services;
    private final CurrentPathFinder paths;

    /** @param routeHints private paths to the destination */
    public record Query(PublicKey destination, long amountMsat, int finalCltvExpiryDelta, long feeLimitMsat,
            List<List<RoutingHint.Hop>> routeHints, Restrictions restrictions) {
    }

    /**
     * @param lastHop          who forwards to the destination; empty: anybody
     * @param outgoingChannels one of these is the first; empty: any
     * @param cltvLimit        blocks from now until the first HTLC expires
     */
    public record Restrictions(Set<PublicKey> ignoredNodes, Set<NodePair> ignoredPairs, Set<Edge> ignoredEdges,
            Optional<PublicKey> lastHop, List<ShortChannelId> outgoingChannels, OptionalInt cltvLimit) {
        public static Restrictions leavingBy(List<ShortChannelId> outgoingChannels) {
            return new Restrictions(Set.of(), Set.of(), Set.of(), Optional.empty(), outgoingChannels,
                    OptionalInt.empty());
        }
    }

    /** A channel in one direction. @param fromSecond from the node with the greater key to the other one */
    public record Edge(ShortChannelId shortChannelId, boolean fromSecond) {
    }

    public RouteQueries(ApiServices services) {
        this.services = services;
        this.paths = new CurrentPathFinder(services::graph);
    }

    /**
     * The cheapest route over these nodes, in their order; refuses with NOT_FOUND, and says where there is no channel.
     *
     * @param nodes           from our peer to the destination, which may be ourselves
     * @param outgoingChannel empty: any
     */
    public CompletionStage<List<RouteHop>> build(List<PublicKey> nodes, Optional<ShortChannelId> outgoingChannel,
            long amountMsat, int finalCltvExpiryDelta) {
        Refusals.within("the number of nodes", nodes.size(), 1, RouteLimits.MAX_HOPS);
        Refusals.check(!nodes.subList(0, nodes.size() - 1).contains(services.facts().nodeId()),
                "this node can only be the last one of a route that it begins");
        return services.tables().ask(() ->
                htlcs(RouteBuilder.build(services, nodes, outgoingChannel, amountMsat), finalCltvExpiryDelta));
    }

    /** The cheapest route; refuses with NOT_FOUND. */
    public CompletionStage<List<RouteHop>> find(Query query) {
        return find(query, Map.of());
    }

    /** @param penaltiesMsat of mission control, as in {@link Avoid#pairsMsat} */
    public CompletionStage<List<RouteHop>> find(Query query, Map<NodePair, Long> penaltiesMsat) {
        Refusals.within("the amount in millisatoshi", query.amountMsat(), 1, Invoice.MAX_AMOUNT_MSAT);
        Refusals.within("the final cltv_expiry_delta", query.finalCltvExpiryDelta(), 0, MAX_FINAL_DELTA);
        Refusals.within("the number of routing hints", query.routeHints().size(), 0, RouteHints.MAX);
        Restrictions rules = query.restrictions();
        Refusals.check(!isCircular(query) || rules.lastHop().isPresent() || !rules.outgoingChannels().isEmpty(),
                "a route to this node itself needs to know by which channels it leaves (outgoing_chan_ids), with whom"
                + " it comes back (last_hop_pubkey), or both");
        RouteLimits limits = limits(query);
        // Clients know by these words that there is nothing left to try.
        return services.tables().ask(() -> htlcs(Circle.real(
                search(query, limits, penaltiesMsat).orElseThrow(() -> Refusals.notFound(NO_PATH)),
                query.destination()), query.finalCltvExpiryDelta()));
    }

    private boolean isCircular(Query query) {
        return query.destination().equals(services.facts().nodeId());
    }

    /** The operator's limit is for the whole route, the finder's for what comes before the destination. */
    private static RouteLimits limits(Query query) {
        if (query.restrictions().cltvLimit().isEmpty()) {
            return RouteLimits.ofFee(query.feeLimitMsat());
        }
        int limit = query.restrictions().cltvLimit().getAsInt();
        Refusals.check(limit >= query.finalCltvExpiryDelta(), "the cltv limit must be at least the final"
                + " cltv_expiry_delta, " + query.finalCltvExpiryDelta() + " blocks, got " + limit);
        return new RouteLimits(query.feeLimitMsat(), limit - query.finalCltvExpiryDelta(), RouteLimits.MAX_HOPS);
    }

    private Optional<Route> search(Query query, RouteLimits limits, Map<NodePair, Long> penaltiesMsat) {
        PathFinder finder = paths.get();
        PublicKey end = isCircular(query) ? Circle.OURSELVES : query.destination();
        Avoid avoid = avoid(query, penaltiesMsat, finder.graph(), end);
        PeerPolicies peers = new PeerPolicies(finder.graph(), services.gossip()::peerUpdate);
        List<NodeChannel> out = services.channels().all().all().stream()
                .filter(channel -> mayBegin(channel, query, avoid)).toList();
        List<Circle.Sides> choices = isCircular(query) ? Circle.sides(out, back(query.restrictions()), peers)
                : List.of(toAnother(query, out, peers));
        return choices.stream().map(sides -> finder.find(new RouteRequest(services.facts().nodeId(), end,
                        query.amountMsat(), sides.out(), sides.back(), limits, RouteCost.DEFAULT, avoid)))
                .flatMap(result -> result instanceof RouteResult.Found(Route route) ? Stream.of(route) : Stream.empty())
                .findFirst();
    }

    private static Circle.Sides toAnother(Query query, List<NodeChannel> out, PeerPolicies peers) {
        return new Circle.Sides(out.stream().map(peers::firstHop).toList(), hints(query).stream()
                .filter(hint -> !hint.to().equals(query.destination()) || mayEnd(query.restrictions(), hint.from()))
                .toList());
    }

    private static boolean mayEnd(Restrictions rules, PublicKey last) {
        return rules.lastHop().map(last::equals).orElse(true);
    }

    private boolean mayBegin(NodeChannel channel, Query query, Avoid avoid) {
        Restrictions rules = query.restrictions();
        PublicKey self = services.facts().nodeId();
        return channel.usable()
                && (rules.outgoingChannels().isEmpty() || rules.outgoingChannels().contains(channel.shortChannelId()))
                && !rules.ignoredPairs().contains(new NodePair(self, channel.peer()))
                && !avoid.penaltiesMsat().containsKey(new DirectedChannel(channel.shortChannelId(), self))
                && (!channel.peer().equals(query.destination()) || mayEnd(rules, self));
    }

    private List<NodeChannel> back(Restrictions rules) {
        return services.channels().all().all().stream().filter(channel -> channel.usable()
                && mayEnd(rules, channel.peer()) && !rules.outgoingChannels().contains(channel.shortChannelId())
                && !rules.ignoredPairs().contains(new NodePair(channel.peer(), services.facts().nodeId()))).toList();
    }

    private static Avoid avoid(Query query, Map<NodePair, Long> penaltiesMsat, Graph graph, PublicKey end) {
        Restrictions rules = query.restrictions();
        Map<NodePair, Long> pairs = new HashMap<>();
        // In a circle another key stands for this node at the end.
        penaltiesMsat.forEach((pair, msat) ->
                pairs.put(pair.to().equals(query.destination()) ? new NodePair(pair.from(), end) : pair, msat));
        rules.ignoredPairs().forEach(pair -> pairs.put(pair, Avoid.BANNED));
        Map<DirectedChannel, Long> banned = new HashMap<>();
        rules.ignoredEdges().forEach(one -> graph.channel(one.shortChannelId()).ifPresent(channel ->
                banned.put(new DirectedChannel(one.shortChannelId(), channel.nodeId(one.fromSecond() ? 1 : 0)),
                        Avoid.BANNED)));
        rules.lastHop().ifPresent(last -> channels(graph, end).filter(channel -> !other(channel, end).equals(last))
                .forEach(channel -> ban(channel, other(channel, end), banned)));
        return new Avoid(rules.ignoredNodes(), banned, pairs);
    }

    private static void ban(Channel channel, PublicKey from, Map<DirectedChannel, Long> banned) {
        banned.put(new DirectedChannel(channel.shortChannelId(), from), Avoid.BANNED);
    }

    /** The public channels of a node. */
    public static Stream<Channel> channels(Graph graph, PublicKey nodeId) {
        return graph.node(nodeId).stream().flatMap(node -> node.channels().stream())
                .flatMap(id -> graph.channel(id).stream());
    }

    static PublicKey other(Channel channel, PublicKey nodeId) {
        return channel.nodeId(channel.nodeId(0).equals(nodeId) ? 1 : 0);
    }

    private static List<HintedChannel> hints(Query query) {
        List<HintedChannel> hints = new ArrayList<>();
        for (List<RoutingHint.Hop> path : query.routeHints()) {
            for (int i = 0; i < path.size(); i++) {
                RoutingHint.Hop hint = path.get(i);
                PublicKey next = i + 1 < path.size() ? path.get(i + 1).nodeId() : query.destination();
                hints.add(Refusals.read("routing hint", hint, from -> new HintedChannel(from.nodeId(), next,
                        from.shortChannelId(), from.feeBaseMsat(), from.feeProportionalMillionths(),
                        from.cltvExpiryDelta())));
            }
        }
        return hints;
    }

    private List<RouteHop> htlcs(Route route, int finalDelta) {
        int end = services.chain().view().height() + finalDelta;
        return route.hops().stream().map(hop ->
                new RouteHop(hop.nodeId(), hop.shortChannelId(), hop.amountMsat(), end + hop.cltvExpiryDelta()))
                .toList();
    }

    /** 0 when only a hint tells of the channel. */
    public long capacitySat(ShortChannelId channel) {
        Optional<Long> announced = services.graph().channel(channel).map(Channel::capacitySat);
        return announced.or(() -> services.channels().all().get(channel).map(ours -> ours.funding().capacitySat()))
                .orElse(0L);
    }
}
