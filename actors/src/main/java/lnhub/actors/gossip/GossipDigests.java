package lnhub.actors.gossip;

import java.util.Iterator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;

/**
 * All that this process knows of the network, in an order: two members find by digests of ranges of it where they
 * differ. Channels that are being closed are left out: each member sees the chain itself.
 */
final class GossipDigests {
    /** Things in a range that is compared. */
    private static final int STRETCH = 256;

    private final Supplier<Graph> graph;
    private final FundingWatch chain;
    private final UnannouncedChannels unannounced;

    GossipDigests(Supplier<Graph> graph, FundingWatch chain, UnannouncedChannels unannounced) {
        this.graph = graph;
        this.chain = chain;
        this.unannounced = unannounced;
    }

    /** One thing, where it is, and what tells it from an older state of itself. */
    private record Thing(GossipCursor place, long digest, Consumer<SharedGossipBuilder> add) {
    }

    /** A range of what we know. */
    record Range(GossipCursor start, GossipCursor end, int count, long digest) {
    }

    Range range(GossipCursor start) {
        Iterator<Thing> things = things(start).iterator();
        int count = 0;
        long digest = 0;
        while (things.hasNext()) {
            Thing thing = things.next();
            if (count == STRETCH) {
                return new Range(start, thing.place(), count, digest);
            }
            count++;
            digest += thing.digest();
        }
        return new Range(start, start.nextKind(), count, digest);
    }

    /** Whether another one, who knows this, knows the same there as we do. */
    boolean isSame(Range other) {
        Iterator<Thing> things = things(other).iterator();
        int count = 0;
        long digest = 0;
        while (things.hasNext() && count <= other.count()) {
            count++;
            digest += things.next().digest();
        }
        return count == other.count() && digest == other.digest();
    }

    /** Puts in what we know there, until it is full. @return where to go on */
    GossipCursor pack(Range range, SharedGossipBuilder builder) {
        for (Iterator<Thing> things = things(range).iterator(); things.hasNext();) {
            Thing thing = things.next();
            if (builder.isFull()) {
                return thing.place();
            }
            thing.add().accept(builder);
        }
        return range.end();
    }

    /** Puts in a channel, if it is there and not being closed. */
    void pack(ShortChannelId shortChannelId, SharedGossipBuilder builder) {
        graph.get().channel(shortChannelId).filter(channel -> !channel.isSpent())
                .ifPresent(channel -> builder.add(channel, chain.funding(shortChannelId)));
    }

    /**
     * Puts in what a node says of itself, and a channel of it: without one nobody is a node, and the other member may
     * be told of its channels later than of this, by somebody else.
     */
    void packNode(PublicKey nodeId, SharedGossipBuilder builder) {
        graph.get().node(nodeId).filter(node -> node.announcement().isPresent()).ifPresent(node -> {
            node.channels().stream().flatMap(id -> graph.get().channel(id).stream())
                    .filter(channel -> !channel.isSpent()).findFirst()
                    .ifPresent(channel -> thing(channel).add().accept(builder));
            node.announcement().ifPresent(builder::add);
        });
    }

    Graph graph() {
        return graph.get();
    }

    UnannouncedChannels unannounced() {
        return unannounced;
    }

    SharedGossip gossip(SharedGossipBuilder builder) {
        return builder.gossip(Math.max(chain.judgedHeight(), 0));
    }

    private Stream<Thing> things(Range range) {
        return things(range.start()).takeWhile(thing -> thing.place().isBefore(range.end()));
    }

    /** From there on, of one kind. */
    private Stream<Thing> things(GossipCursor start) {
        return switch (start) {
            case GossipCursor.Channels(ShortChannelId first) -> stream(graph.get().channelsFrom(first))
                    .filter(channel -> !channel.isSpent()).map(this::thing);
            case GossipCursor.Nodes(Optional<?> first) -> stream(nodes(((GossipCursor.Nodes) start)))
                    .flatMap(node -> node.announcement().stream()).map(GossipDigests::thing);
            case GossipCursor.UnannouncedChannels(ShortChannelId first) -> stream(unannounced.from(first))
                    .map(GossipDigests::thing);
            case GossipCursor.End end -> Stream.empty();
        };
    }

    private Iterable<Node> nodes(GossipCursor.Nodes start) {
        return start.first().map(graph.get()::nodesFrom).orElseGet(graph.get()::nodes);
    }

    private static <T> Stream<T> stream(Iterable<T> things) {
        return StreamSupport.stream(things.spliterator(), false);
    }

    private Thing thing(Channel channel) {
        ShortChannelId id = channel.shortChannelId();
        long name = channel.isChecked() ? id.value() : ~id.value();
        return new Thing(new GossipCursor.Channels(id), digest(name, timestamp(channel.direction(0)),
                timestamp(channel.direction(1))), builder -> builder.add(channel, chain.funding(id)));
    }

    private static Thing thing(NodeAnnouncement m) {
        return new Thing(new GossipCursor.Nodes(Optional.of(m.nodeId())),
                digest(m.nodeId().hashCode(), m.timestamp(), 0), builder -> builder.add(m));
    }

    private static Thing thing(SharedGossip.Unannounced channel) {
        return new Thing(new GossipCursor.UnannouncedChannels(channel.shortChannelId()),
                digest(channel.shortChannelId().value(), channel.ours().map(ChannelUpdate::timestamp).orElse(0L),
                        channel.theirs().map(ChannelUpdate::timestamp).orElse(0L)), builder -> builder.add(channel));
    }

    private static long timestamp(Optional<Direction> direction) {
        return direction.map(known -> known.update().timestamp()).orElse(0L);
    }

    private static long digest(long one, long two, long three) {
        return mixed(mixed(mixed(one) + two) + three);
    }

    /** The finaliser of SplitMix64. */
    private static long mixed(long value) {
        long mixed = (value ^ value >>> 30) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
        return mixed ^ mixed >>> 31;
    }
}
