package lnhub.protocol.channel.simulation;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import lnhub.protocol.channel.kit.Entity;
import lnhub.protocol.units.ChannelRef;

/** The connection of two peers, shared by their channels: two directions, each in order; up or down. */
final class Cable {
    final SimNode a;
    final SimNode b;
    final List<Topology.Edge> edges;
    private final Deque<byte[]> toA = new ArrayDeque<>();
    private final Deque<byte[]> toB = new ArrayDeque<>();
    /** Incarnations that hold an end of this connection although another process has taken their channels over. */
    final Map<ChannelRef, Entity> late = new HashMap<>();
    boolean up;
    /** Of the latest connection, from 1. */
    int number;

    Cable(SimNode a, SimNode b, List<Topology.Edge> edges) {
        this.a = a;
        this.b = b;
        this.edges = edges;
    }

    boolean has(SimNode node) {
        return a == node || b == node;
    }

    Deque<byte[]> to(SimNode node) {
        return node == a ? toA : toB;
    }

    /** What is sent while the connection is down is lost; the sender may not know yet that it is. */
    void send(SimNode from, byte[] message) {
        if (up) {
            to(from == a ? b : a).add(message);
        }
    }

    void cut() {
        up = false;
        toA.clear();
        toB.clear();
        late.clear();
    }

    @Override
    public String toString() {
        return a + "-" + b;
    }
}
