package lnhub.routing.path;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import lnhub.routing.forward.RelayPolicy;

/**
 * One run of Dijkstra's algorithm from the destination backwards, because the amount of each HTLC is what the next
 * one carries plus the fee for it (BOLT 7, "The channel_update Message": "calculated backward").
 *
 * <p>An inbound fee makes a node's fee depend on the channel before it, which is chosen later. Such a node is queued
 * without its own fee, and is expanded again for each later way that is cheaper with that fee.
 */
final class Search {

    /** How often a node with inbound fees is expanded: it bounds the work, whatever fees are announced. */
    private static final int MAX_EXPANSIONS = 16;

    /**
     * A way from a node to the destination.
     *
     * @param edge of the query, over which the node forwards
     * @param next the way from the other end of that edge; null at the destination
     * @param amountMsat of the HTLC over that edge
     * @param outboundFeeMsat what the node asks for that edge
     * @param cost without the node's own fee
     * @param leastCost with as much of that fee as is certain
     */
    private record Way(int node, int edge, Way next, long amountMsat, long outboundFeeMsat, int cltvExpiryDelta,
            int hops, double cost, double leastCost) implements Comparable<Way> {

        @Override
        public int compareTo(Way other) {
            int byCost = Double.compare(leastCost, other.leastCost);
            return byCost != 0 ? byCost : Integer.compare(hops, other.hops);
        }

        boolean visits(int other) {
            return node == other || next != null && next.visits(other);
        }
    }

    private final Query query;
    private final Weights weights;
    private final RouteLimits limits;
    private final long maxAmountMsat;
    private final PriorityQueue<Way> open = new PriorityQueue<>();
    /** By node: the cheapest way with the node's outbound fee, of those queued and of those expanded. */
    private final Way[] queued;
    private final Way[] expanded;
    private final int[] expansions;
    /** By node, once a way from it was queued. */
    private final boolean[] hasInboundFee;
    private boolean limited;

    Search(Query query, Weights weights) {
        this.query = query;
        this.weights = weights;
        this.limits = query.request.limits();
        long amount = query.request.amountMsat();
        this.maxAmountMsat = amount + Math.min(limits.maxFeeMsat(), Long.MAX_VALUE - amount);
        int nodes = query.nodeCount();
        queued = new Way[nodes];
        expanded = new Way[nodes];
        expansions = new int[nodes];
        hasInboundFee = new boolean[nodes];
    }

    Optional<Route> run() {
        open.add(new Way(query.destination, -1, null, query.request.amountMsat(), 0, 0, 0, 0, 0));
        while (!open.isEmpty()) {
            Way way = open.remove();
            int node = way.node;
            if (node == query.source) {
                return Optional.of(route(way));
            }
            if (!isSettled(node) && (expanded[node] == null || fullCost(way) < fullCost(expanded[node]))) {
                expanded[node] = way;
                expansions[node]++;
                expand(way);
            }
        }
        return Optional.empty();
    }

    /** Whether a limit on fee, expiry or hops cut off a way. */
    boolean wasLimited() {
        return limited;
    }

    private boolean isSettled(int node) {
        return expansions[node] == (hasInboundFee[node] ? MAX_EXPANSIONS : 1);
    }

    private double fullCost(Way way) {
        return way.cost + way.outboundFeeMsat * weights.fee();
    }

    private void expand(Way way) {
        if (way.hops == limits.maxHops()) {
            limited = true;
            return;
        }
        relax(query.extra, query.network.edges().size(), way);
        if (way.node < query.network.nodeCount()) {
            relax(query.network.edges(), 0, way);
        }
    }

    /** @param offset what to add to an index in {@code edges} for the number of the edge in the query */
    private void relax(Edges edges, int offset, Way way) {
        boolean own = edges == query.extra;
        Map<Integer, Long> highestFees = !own && hasInboundFee[way.node] ? highestFees(edges, way) : Map.of();
        for (int edge = edges.firstTo(way.node); edge < edges.endTo(way.node); edge++) {
            int from = edges.from[edge];
            // The source's own channels are the extra ones: what the graph says of them is older.
            if (isSettled(from) || !own && from == query.source || query.banned.get(from)
                    || expansions[from] > 0 && way.visits(from)) {
                continue;
            }
            long feeMsat = feeMsat(edges, edge, way);
            feeMsat = highestFees.isEmpty() ? feeMsat : highestFees.getOrDefault(from, feeMsat);
            if (feeMsat > maxAmountMsat - way.amountMsat) {
                limited = true;
            } else if (carries(edges, edge, way.amountMsat + feeMsat)) {
                reach(edges, edge, offset, way, feeMsat);
            }
        }
    }

    /** All that the way's node keeps of an HTLC that arrives over the edge. The destination keeps nothing. */
    private long feeMsat(Edges edges, int edge, Way way) {
        if (!hasInboundFee[way.node]) {
            return way.outboundFeeMsat;
        }
        long feeMsat = edges.inbound[edge].totalMsat(way.amountMsat, way.outboundFeeMsat);
        return query.undiscounted.get(way.node) ? Math.max(feeMsat, way.outboundFeeMsat) : feeMsat;
    }

    /**
     * By the node before: it may forward over any of its channels to the way's node (BOLT 4, "Non-strict Forwarding"),
     * so the fee must do for each of them.
     */
    private Map<Integer, Long> highestFees(Edges edges, Way way) {
        Map<Integer, Long> highest = new HashMap<>();
        for (int edge = edges.firstTo(way.node); edge < edges.endTo(way.node); edge++) {
            long feeMsat = feeMsat(edges, edge, way);
            if (feeMsat <= Long.MAX_VALUE - way.amountMsat && carries(edges, edge, way.amountMsat + feeMsat)) {
                highest.merge(edges.from[edge], feeMsat, Math::max);
            }
        }
        return highest;
    }

    private static boolean carries(Edges edges, int edge, long amountMsat) {
        return amountMsat >= edges.minimumMsat[edge] && amountMsat <= edges.maximumMsat[edge];
    }

    /** @param nextFeeMsat what the node at the end of the edge keeps */
    private void reach(Edges edges, int edge, int offset, Way next, long nextFeeMsat) {
        int from = edges.from[edge];
        if (queued[from] == null) {
            hasInboundFee[from] = from != query.source && query.hasInboundFee(from);
        }
        long amountMsat = next.amountMsat + nextFeeMsat;
        long feeMsat = RelayPolicy.feeMsat(edges.feeBaseMsat[edge], edges.feeProportionalMillionths[edge], amountMsat);
        long leastFeeMsat = hasInboundFee[from] ? 0 : feeMsat;
        int delta = edges.cltvExpiryDelta[edge];
        if (leastFeeMsat > maxAmountMsat - amountMsat || next.cltvExpiryDelta + delta > limits.maxCltvExpiryDelta()) {
            limited = true;
            return;
        }
        double cost = next.cost + nextFeeMsat * weights.fee() + delta * weights.perBlock() + weights.perHop()
                + query.penaltyMsat(edge + offset);
        if (cost < Double.POSITIVE_INFINITY) {
            queue(new Way(from, edge + offset, next, amountMsat, feeMsat, next.cltvExpiryDelta + delta, next.hops + 1,
                    cost, cost + leastFeeMsat * weights.fee()));
        }
    }

    /** Unless a queued way is as good, whatever the inbound fee turns out to be. */
    private void queue(Way way) {
        Way best = queued[way.node];
        boolean cheapest = best == null || fullCost(way) < fullCost(best);
        if (cheapest || way.compareTo(best) < 0) {
            open.add(way);
            queued[way.node] = cheapest ? way : best;
        }
    }

    private Route route(Way whole) {
        List<Hop> route = new ArrayList<>();
        for (Way way = whole; way.next != null; way = way.next) {
            route.add(new Hop(query.nodeId(way.next.node), query.shortChannelId(way.edge), way.amountMsat,
                    way.amountMsat - way.next.amountMsat, way.next.cltvExpiryDelta));
        }
        return new Route(route);
    }
}
