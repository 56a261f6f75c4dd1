package lnhub.routing.path;

import java.util.Arrays;
import lnhub.routing.forward.InboundFee;

/**
 * Directed channels as parallel arrays, those that lead to the same node next to each other: a search walks backwards
 * from the destination, and reads them in the order in which they lie in memory.
 */
final class Edges {
    final int[] from;
    final long[] shortChannelId;
    final long[] feeBaseMsat;
    final long[] feeProportionalMillionths;
    final int[] cltvExpiryDelta;
    final long[] minimumMsat;
    final long[] maximumMsat;
    /** What the node that the edge leads to adds to its fee for an HTLC that arrives over it. */
    final InboundFee[] inbound;
    private final int[] start;
    private final int[] filled;

    /** @param incoming how many edges lead to each node */
    Edges(int[] incoming) {
        start = new int[incoming.length + 1];
        for (int node = 0; node < incoming.length; node++) {
            start[node + 1] = start[node] + incoming[node];
        }
        filled = Arrays.copyOf(start, incoming.length);
        int count = start[incoming.length];
        from = new int[count];
        shortChannelId = new long[count];
        feeBaseMsat = new long[count];
        feeProportionalMillionths = new long[count];
        cltvExpiryDelta = new int[count];
        minimumMsat = new long[count];
        maximumMsat = new long[count];
        inbound = new InboundFee[count];
        Arrays.fill(inbound, InboundFee.NONE);
    }

    private Edges(Edges same) {
        start = same.start;
        filled = same.filled;
        from = same.from;
        shortChannelId = same.shortChannelId;
        feeBaseMsat = same.feeBaseMsat.clone();
        feeProportionalMillionths = same.feeProportionalMillionths.clone();
        cltvExpiryDelta = same.cltvExpiryDelta.clone();
        minimumMsat = same.minimumMsat.clone();
        maximumMsat = same.maximumMsat.clone();
        inbound = same.inbound.clone();
    }

    /** The same channels, whose policies may be changed without changing these. */
    Edges copy() {
        return new Edges(this);
    }

    /** Adds the next edge that leads to {@code to}; its fields are for the caller to set at the index returned. */
    int add(int from, int to) {
        int edge = filled[to]++;
        if (edge >= start[to + 1]) {
            throw new IllegalStateException("more edges to node " + to + " than announced");
        }
        this.from[edge] = from;
        return edge;
    }

    int size() {
        return from.length;
    }

    /** The first edge that leads to the node. */
    int firstTo(int node) {
        return start[node];
    }

    /** The edge after the last one that leads to the node. */
    int endTo(int node) {
        return start[node + 1];
    }

    /** Whether an edge that leads to the node has an inbound fee. */
    boolean hasInboundFee(int node) {
        for (int edge = firstTo(node); edge < endTo(node); edge++) {
            if (!inbound[edge].equals(InboundFee.NONE)) {
                return true;
            }
        }
        return false;
    }

    /** The edge of a channel to a node; -1 if there is none. They must have been added in the order of their ids. */
    int find(long shortChannelId, int to) {
        int low = start[to];
        int high = start[to + 1] - 1;
        while (low <= high) {
            int edge = (low + high) >>> 1;
            int order = Long.compareUnsigned(this.shortChannelId[edge], shortChannelId);
            if (order == 0) {
                return edge;
            }
            low = order < 0 ? edge + 1 : low;
            high = order < 0 ? high : edge - 1;
        }
        return -1;
    }
}
