package lnhub.routing.graph;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;

/**
 * A snapshot of the network: immutable, cheap to make from the one before, and safe to hand to any thread.
 * A node is in it as long as it has a channel (BOLT 7, "Pruning the Network View").
 */
public final class Graph {
    public static final Graph EMPTY =
            new Graph(PersistentMap.empty(), PersistentMap.empty(), PersistentMap.empty(), 0, 0);

    private final PersistentMap<ShortChannelId, Channel> channels;
    private final PersistentMap<PublicKey, Node> nodes;
    private final PersistentMap<Worth, Worth> byWorth;
    private final long bytes;
    private final int unchecked;

    private Graph(PersistentMap<ShortChannelId, Channel> channels, PersistentMap<PublicKey, Node> nodes,
            PersistentMap<Worth, Worth> byWorth, long bytes, int unchecked) {
        this.channels = channels;
        this.nodes = nodes;
        this.byWorth = byWorth;
        this.bytes = bytes;
        this.unchecked = unchecked;
    }

    /** What it takes of the heap, by reckoning. */
    public long bytes() {
        return bytes;
    }

    /** Of such channels the one with the least capacity for its bytes. One that is spent has none. */
    public Optional<Worth> leastWorth(Predicate<Channel> among) {
        for (Iterator<Worth> all = byWorth.values(); all.hasNext();) {
            Worth worth = all.next();
            if (among.test(channels.get(worth.shortChannelId()).orElseThrow())) {
                return Optional.of(worth);
            }
        }
        return Optional.empty();
    }

    public int channelCount() {
        return channels.size();
    }

    /** How many of the channels are not {@link Channel#isChecked checked}. */
    public int uncheckedCount() {
        return unchecked;
    }

    /** Whether the chain has shown a channel of this node. An unchecked one costs nothing, and earns no privilege. */
    public boolean hasCheckedChannel(PublicKey nodeId) {
        return nodes.get(nodeId).filter(node -> node.checked() > 0).isPresent();
    }

    public int nodeCount() {
        return nodes.size();
    }

    public Optional<Channel> channel(ShortChannelId shortChannelId) {
        return channels.get(shortChannelId);
    }

    public Optional<Node> node(PublicKey nodeId) {
        return nodes.get(nodeId);
    }

    /** All channels in ascending short_channel_id. */
    public Iterable<Channel> channels() {
        return channels::values;
    }

    /** The channels from this short_channel_id (inclusive) upwards, in ascending order. */
    public Iterable<Channel> channelsFrom(ShortChannelId first) {
        return () -> channels.valuesFrom(first);
    }

    /** All nodes in ascending node id. */
    public Iterable<Node> nodes() {
        return nodes::values;
    }

    /** The nodes from this id (inclusive) upwards, in ascending order. */
    public Iterable<Node> nodesFrom(PublicKey first) {
        return () -> nodes.valuesFrom(first);
    }

    /** This graph with the channel added, or replaced by one with the same announcement. */
    public Graph with(Channel channel) {
        ShortChannelId id = channel.shortChannelId();
        Optional<Channel> known = channels.get(id);
        if (known.isEmpty()) {
            return changed(channels.with(id, channel),
                    linked(linked(nodes, channel.nodeId(0), channel), channel.nodeId(1), channel),
                    concernedBy(channel, nodes));
        }
        return changed(channels.with(id, channel), nodes, Worth.isSame(known.get(), channel) ? List.of() : List.of(id));
    }

    /** This graph without the channel, and without nodes that had only this one. */
    public Graph without(ShortChannelId shortChannelId) {
        Optional<Channel> channel = channels.get(shortChannelId);
        if (channel.isEmpty()) {
            return this;
        }
        PersistentMap<PublicKey, Node> fewer = unlinked(
                unlinked(nodes, channel.get().nodeId(0), channel.get()), channel.get().nodeId(1), channel.get());
        return changed(channels.without(shortChannelId), fewer, concernedBy(channel.get(), fewer));
    }

    /** This graph with a newer announcement of a node that is in it. */
    public Graph with(Node.Announced announced) {
        PublicKey nodeId = announced.announcement().nodeId();
        Node node = nodes.get(nodeId).orElseThrow(() -> new IllegalArgumentException("unknown node " + nodeId));
        Node next = new Node(node.nodeId(), node.ids(), node.checked(), Optional.of(announced));
        return changed(channels, nodes.with(node.nodeId(), next), List.of(node.oldestChannel()));
    }

    /** The channels that have changed since an older graph was this one's; nothing when some have come or gone. */
    public Optional<List<Channel>> changedSince(Graph older) {
        return channels.replacedSince(older.channels).flatMap(changed -> nodes.replacedSince(older.nodes).map(said -> {
            List<Channel> all = new ArrayList<>(changed);
            said.forEach(node -> node.channels().forEach(id -> all.add(channels.get(id).orElseThrow())));
            return all;
        }));
    }

    /** @param concerned the channels whose worth may be another then, each once */
    private Graph changed(PersistentMap<ShortChannelId, Channel> nextChannels, PersistentMap<PublicKey, Node> nextNodes,
            List<ShortChannelId> concerned) {
        PersistentMap<Worth, Worth> order = byWorth;
        long sum = bytes;
        int nextUnchecked = unchecked;
        for (ShortChannelId id : concerned) {
            nextUnchecked += uncheckedIn(nextChannels, id) - uncheckedIn(channels, id);
            Optional<Worth> before = channels.get(id).map(channel -> worth(channel, nodes));
            Optional<Worth> after = nextChannels.get(id).map(channel -> worth(channel, nextNodes));
            if (!before.equals(after)) {
                order = before.isPresent() ? order.without(before.get()) : order;
                order = after.isPresent() ? order.with(after.get(), after.get()) : order;
                sum += after.map(Worth::bytes).orElse(0) - before.map(Worth::bytes).orElse(0);
            }
        }
        return new Graph(nextChannels, nextNodes, order, sum, nextUnchecked);
    }

    private static int uncheckedIn(PersistentMap<ShortChannelId, Channel> channels, ShortChannelId id) {
        return channels.get(id).filter(channel -> !channel.isChecked()).isPresent() ? 1 : 0;
    }

    private static Worth worth(Channel channel, PersistentMap<PublicKey, Node> nodes) {
        return Worth.of(channel, nodes.get(channel.nodeId(0)).orElseThrow(),
                nodes.get(channel.nodeId(1)).orElseThrow());
    }

    /** A channel that comes or goes, and those that are charged with its nodes while it is not there. */
    private static List<ShortChannelId> concernedBy(Channel channel, PersistentMap<PublicKey, Node> withoutIt) {
        List<ShortChannelId> ids = new ArrayList<>(List.of(channel.shortChannelId()));
        for (int end = 0; end < 2; end++) {
            withoutIt.get(channel.nodeId(end)).map(Node::oldestChannel)
                    .filter(id -> id.compareTo(channel.shortChannelId()) > 0 && !ids.contains(id)).ifPresent(ids::add);
        }
        return ids;
    }

    private static PersistentMap<PublicKey, Node> linked(
            PersistentMap<PublicKey, Node> nodes, PublicKey nodeId, Channel channel) {
        ShortChannelId id = channel.shortChannelId();
        Node node = nodes.get(nodeId).orElseGet(() -> new Node(nodeId, PersistentMap.empty(), 0, Optional.empty()));
        return nodes.with(node.nodeId(), new Node(node.nodeId(), node.ids().with(id, id),
                node.checked() + (channel.isChecked() ? 1 : 0), node.announced()));
    }

    private static PersistentMap<PublicKey, Node> unlinked(
            PersistentMap<PublicKey, Node> nodes, PublicKey nodeId, Channel channel) {
        Node node = nodes.get(nodeId).orElseThrow();
        PersistentMap<ShortChannelId, ShortChannelId> fewer = node.ids().without(channel.shortChannelId());
        return fewer.size() == 0 ? nodes.without(nodeId)
                : nodes.with(nodeId, new Node(node.nodeId(), fewer, node.checked() - (channel.isChecked() ? 1 : 0),
                        node.announced()));
    }
}
