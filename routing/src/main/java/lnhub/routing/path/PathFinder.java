package lnhub.routing.path;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;

/**
 * Finds routes in one snapshot of the graph, which is copied into arrays first: some tens of milliseconds for the
 * whole network, so make one for many searches, and the next one from it. Immutable and safe to share; every search has
 * its own state.
 */
public final class PathFinder {
    private static final long NOTHING = -1;

    private final Graph graph;
    private final Map<PublicKey, Integer> indices;
    private final PublicKey[] nodeIds;
    private final Edges edges;

    private PathFinder(Graph graph, Map<PublicKey, Integer> indices, PublicKey[] nodeIds, Edges edges) {
        this.graph = graph;
        this.indices = indices;
        this.nodeIds = nodeIds;
        this.edges = edges;
    }

    public static PathFinder of(Graph graph) {
        Map<PublicKey, Integer> indices = HashMap.newHashMap(graph.nodeCount());
        PublicKey[] nodeIds = new PublicKey[graph.nodeCount()];
        for (Node node : graph.nodes()) {
            nodeIds[indices.size()] = node.nodeId();
            indices.put(node.nodeId(), indices.size());
        }
        return new PathFinder(graph, indices, nodeIds, edges(graph, indices));
    }

    /** The one for a later graph. Where only policies have changed, as each second, it takes a millisecond or two. */
    public PathFinder following(Graph later) {
        if (later == graph) {
            return this;
        }
        return later.changedSince(graph).map(changed -> {
            Edges next = edges.copy();
            for (Channel channel : changed) {
                for (int direction = 0; direction < 2; direction++) {
                    int to = indices.get(channel.nodeId(1 - direction));
                    fill(next, next.find(channel.shortChannelId().value(), to), later, channel, direction);
                }
            }
            return new PathFinder(later, indices, nodeIds, next);
        }).orElseGet(() -> of(later));
    }

    /** The best route by the request's cost; if its limits forbid that one, the cheapest or quickest within them. */
    public RouteResult find(RouteRequest request) {
        Query query = new Query(this, request);
        boolean limited = false;
        for (Weights weights : Weights.inTurn(request)) {
            Search search = new Search(query, weights);
            Optional<Route> route = search.run();
            if (route.isPresent()) {
                return new RouteResult.Found(route.get());
            }
            limited = search.wasLimited();
            if (!limited) {
                break;
            }
            query.forgetAdvice();
        }
        return limited ? new RouteResult.BeyondLimits() : new RouteResult.NoPath();
    }

    public Graph graph() {
        return graph;
    }

    Edges edges() {
        return edges;
    }

    int nodeCount() {
        return nodeIds.length;
    }

    PublicKey nodeId(int node) {
        return nodeIds[node];
    }

    Optional<Integer> index(PublicKey nodeId) {
        return Optional.ofNullable(indices.get(nodeId));
    }

    private static Edges edges(Graph graph, Map<PublicKey, Integer> indices) {
        int[] ends = new int[graph.channelCount() * 2];
        int[] incoming = new int[indices.size()];
        int half = 0;
        for (Channel channel : graph.channels()) {
            for (int direction = 0; direction < 2; direction++) {
                ends[half] = indices.get(channel.nodeId(direction));
                incoming[ends[half++]]++;
            }
        }
        Edges edges = new Edges(incoming);
        half = 0;
        for (Channel channel : graph.channels()) {
            for (int direction = 0; direction < 2; direction++) {
                int edge = edges.add(ends[half + direction], ends[half + 1 - direction]);
                edges.shortChannelId[edge] = channel.shortChannelId().value();
                fill(edges, edge, graph, channel, direction);
            }
            half += 2;
        }
        return edges;
    }

    /** What cannot be routed over at present carries nothing: it is disabled, spent or not understood. */
    private static void fill(Edges edges, int edge, Graph graph, Channel channel, int direction) {
        Optional<Direction> usable = Usable.direction(channel, direction)
                .filter(known -> graph.node(channel.nodeId(direction)).filter(Usable::understands).isPresent());
        if (usable.isEmpty()) {
            edges.maximumMsat[edge] = NOTHING;
            return;
        }
        ChannelUpdate update = usable.get().update();
        edges.inbound[edge] = channel.direction(1 - direction).map(other -> InboundFee.of(other.update()))
                .orElse(InboundFee.NONE);
        edges.feeBaseMsat[edge] = update.feeBaseMsat();
        edges.feeProportionalMillionths[edge] = update.feeProportionalMillionths();
        edges.cltvExpiryDelta[edge] = update.cltvExpiryDelta();
        edges.minimumMsat[edge] = update.htlcMinimumMsat();
        edges.maximumMsat[edge] = update.htlcMaximumMsat();
    }
}
