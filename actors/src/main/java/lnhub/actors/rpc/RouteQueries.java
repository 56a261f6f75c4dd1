package lnhub.actors.rpc;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import lnhub.actors.api.Hop;
import lnhub.actors.api.QueryRoutes;
import lnhub.actors.api.RouteHint;
import lnhub.actors.api.RoutingApi.Pair;
import lnhub.actors.api.RoutingApi.Wishes;
import lnhub.actors.forward.Circle;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.PeerPolicies;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Graph;
import lnhub.routing.path.Avoid;
import lnhub.routing.path.CurrentPathFinder;
import lnhub.routing.path.DirectedChannel;
import lnhub.routing.path.HintedChannel;
import lnhub.routing.path.PathFinder;
import lnhub.routing.path.Route;
import lnhub.routing.path.RouteCost;
import lnhub.routing.path.RouteLimits;
import lnhub.routing.path.RouteRequest;
import lnhub.routing.path.RouteResult;

/** Ways through the network, as the operator wants them. */
public final class RouteQueries {
    static final int MAX_FINAL_DELTA = 2_016;
    static final long MAX_AMOUNT_MSAT = 2_100_000_000_000_000_000L;
    private static final int MAX_HINTS = 20;
    private static final String NO_PATH = "unable to find a path to destination";

    private final ApiServices services;
    private final CurrentPathFinder paths;

    public RouteQueries(ApiServices services) {
        this.services = services;
        this.paths = new CurrentPathFinder(services.network().graph());
    }

    public CompletionStage<List<lnhub.actors.api.Route>> find(QueryRoutes query) {
        Refusals.within("the amount in millisatoshi", query.amountMsat(), 1, MAX_AMOUNT_MSAT);
        Refusals.within("the fee limit in millisatoshi", query.feeLimitMsat(), 0, MAX_AMOUNT_MSAT);
        Refusals.within("the final cltv_expiry_delta", query.finalCltvExpiryDelta(), 0, MAX_FINAL_DELTA);
        Refusals.within("the number of routing hints", query.routeHints().size(), 0, MAX_HINTS);
        Wishes wishes = query.wishes();
        Refusals.check(!isCircular(query) || wishes.lastHop().isPresent() || !wishes.outgoingChannels().isEmpty(),
                "a route to this node itself needs to know by which channels it leaves (outgoing_chan_ids), with whom"
                + " it comes back (last_hop_pubkey), or both");
        RouteLimits limits = limits(query);
        // Clients know by these words that there is nothing left to try.
        return services.tables().ask(() -> List.of(route(Circle.real(
                search(query, limits).orElseThrow(() -> Refusals.notFound(NO_PATH)), query.destination()),
                query.finalCltvExpiryDelta())));
    }

    private boolean isCircular(QueryRoutes query) {
        return query.destination().equals(services.facts().nodeId());
    }

    /** The operator's limit is for the whole route, the finder's for what comes before the destination. */
    private static RouteLimits limits(QueryRoutes query) {
        if (query.wishes().cltvLimit().isEmpty()) {
            return RouteLimits.ofFee(query.feeLimitMsat());
        }
        int limit = query.wishes().cltvLimit().getAsInt();
        Refusals.check(limit >= query.finalCltvExpiryDelta(), "the cltv limit must be at least the final"
                + " cltv_expiry_delta, " + query.finalCltvExpiryDelta() + " blocks, got " + limit);
        return new RouteLimits(query.feeLimitMsat(), limit - query.finalCltvExpiryDelta(), RouteLimits.MAX_HOPS);
    }

    private Optional<Route> search(QueryRoutes query, RouteLimits limits) {
        PathFinder finder = paths.get();
        PublicKey end = isCircular(query) ? Circle.OURSELVES : query.destination();
        Avoid avoid = avoid(query.wishes(), finder.graph(), end);
        PeerPolicies peers = new PeerPolicies(finder.graph(), services.network().peerUpdates());
        List<NodeChannel> out = services.channels().all().all().stream()
                .filter(channel -> mayBegin(channel, query, avoid)).toList();
        List<Circle.Sides> choices = isCircular(query) ? Circle.sides(out, back(query.wishes()), peers)
                : List.of(toAnother(query, out, peers));
        return choices.stream().map(sides -> finder.find(new RouteRequest(services.facts().nodeId(), end,
                        query.amountMsat(), sides.out(), sides.back(), limits, RouteCost.DEFAULT, avoid)))
                .flatMap(result -> result instanceof RouteResult.Found(Route route) ? Stream.of(route) : Stream.empty())
                .findFirst();
    }

    private static Circle.Sides toAnother(QueryRoutes query, List<NodeChannel> out, PeerPolicies peers) {
        return new Circle.Sides(out.stream().map(peers::firstHop).toList(), hints(query).stream()
                .filter(hint -> !hint.to().equals(query.destination()) || mayEnd(query.wishes(), hint.from()))
                .toList());
    }

    private static boolean mayEnd(Wishes wishes, PublicKey last) {
        return wishes.lastHop().map(last::equals).orElse(true);
    }

    private boolean mayBegin(NodeChannel channel, QueryRoutes query, Avoid avoid) {
        Wishes wishes = query.wishes();
        PublicKey self = services.facts().nodeId();
        return channel.usable()
                && (wishes.outgoingChannels().isEmpty() || wishes.outgoingChannels().contains(channel.shortChannelId()))
                && !wishes.ignoredPairs().contains(new Pair(self, channel.peer()))
                && !avoid.penaltiesMsat().containsKey(new DirectedChannel(channel.shortChannelId(), self))
                && (!channel.peer().equals(query.destination()) || mayEnd(wishes, self));
    }

    private List<NodeChannel> back(Wishes wishes) {
        return services.channels().all().all().stream().filter(channel -> channel.usable()
                && mayEnd(wishes, channel.peer()) && !wishes.outgoingChannels().contains(channel.shortChannelId())
                && !wishes.ignoredPairs().contains(new Pair(channel.peer(), services.facts().nodeId()))).toList();
    }

    private static Avoid avoid(Wishes wishes, Graph graph, PublicKey end) {
        Map<DirectedChannel, Long> banned = new HashMap<>();
        wishes.ignoredChannels().forEach(one -> graph.channel(one.shortChannelId()).ifPresent(channel ->
                banned.put(new DirectedChannel(one.shortChannelId(), channel.nodeId(one.fromSecond() ? 1 : 0)),
                        Avoid.BANNED)));
        wishes.ignoredPairs().forEach(pair -> channels(graph, pair.to())
                .filter(channel -> other(channel, pair.to()).equals(pair.from()))
                .forEach(channel -> ban(channel, pair.from(), banned)));
        wishes.lastHop().ifPresent(last -> channels(graph, end).filter(channel -> !other(channel, end).equals(last))
                .forEach(channel -> ban(channel, other(channel, end), banned)));
        return new Avoid(wishes.ignoredNodes(), banned);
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

    private static List<HintedChannel> hints(QueryRoutes query) {
        List<HintedChannel> hints = new ArrayList<>();
        for (List<RouteHint> path : query.routeHints()) {
            for (int i = 0; i < path.size(); i++) {
                RouteHint hint = path.get(i);
                PublicKey next = i + 1 < path.size() ? path.get(i + 1).nodeId() : query.destination();
                hints.add(Refusals.read("routing hint", hint, from -> new HintedChannel(from.nodeId(), next,
                        from.shortChannelId(), from.feeBaseMsat(), from.feeProportionalMillionths(),
                        from.cltvExpiryDelta())));
            }
        }
        return hints;
    }

    /** What a hop passes on is the next HTLC; the last one keeps its own (BOLT 4, "Payload Format"). */
    public lnhub.actors.api.Route route(Route route, int finalDelta) {
        int end = services.chain().view().height() + finalDelta;
        List<Hop> hops = new ArrayList<>();
        for (int i = 0; i < route.hops().size(); i++) {
            var hop = route.hops().get(i);
            var next = route.hops().get(Math.min(i + 1, route.hops().size() - 1));
            hops.add(new Hop(hop.shortChannelId(), hop.nodeId(), capacitySat(hop.shortChannelId()),
                    next.amountMsat(), hop.feeMsat(), end + next.cltvExpiryDelta()));
        }
        return new lnhub.actors.api.Route(route.hops().getFirst().amountMsat(), route.feeMsat(),
                end + route.cltvExpiryDelta(), List.copyOf(hops));
    }

    /** 0 when only a hint tells of the channel. */
    private long capacitySat(ShortChannelId channel) {
        Optional<Long> announced = services.network().graph().get().channel(channel).map(Channel::capacitySat);
        return announced.or(() -> services.channels().all().get(channel).map(ours -> ours.funding().capacitySat()))
                .orElse(0L);
    }
}
