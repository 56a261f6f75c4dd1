package lnhub.actors.gossip;

import akka.actor.ActorPath;
import akka.actor.typed.ActorRef;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.GossipMessage;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.routing.gossip.GossipFilter;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;

/**
 * What was accepted since the last flush (BOLT 7, "Rebroadcasting"). A newer message replaces an older one of the same
 * origin. All peers share one list, which only names the messages: a peer that does not read keeps none of them alive.
 * One that was replaced when its turn comes is left out, since a later round has the newer one.
 */
final class RelayRound {
    /** In the rounds before the last, 20 to 70 MB: hours of the network of 2026. Who lags further misses the oldest. */
    private static final int MAX_OLD_ITEMS = 200_000;
    /** A time that no filter lets through. */
    private static final long NEVER = -1;

    private final PublicKey nodeId;
    private final Supplier<Graph> graph;
    private final Map<Origin, Item> items = new LinkedHashMap<>();
    private final Deque<ArrayList<Flushed>> rounds = new ArrayDeque<>();
    private int itemsInRounds;

    /** @param from who sent it, and needs not be told; none if it is our own. A reference would keep much more */
    private record Item(Origin origin, long timestamp, Optional<ActorPath> from) {
    }

    /**
     * With what decides who wants it, looked up once: after a start a round has the whole graph, and thousands of peers
     * may want none of it.
     *
     * @param time by which filters judge it. An announcement has those of its updates
     */
    private record Flushed(Item item, boolean ours, long time, long otherTime) {
        /** Our own gossip is sent whatever the filter says (BOLT 7, "The gossip_timestamp_filter Message"). */
        boolean passes(GossipFilter filter) {
            return ours || filter.accepts(time) || filter.accepts(otherTime);
        }
    }

    /** Where in the graph a message is. */
    private sealed interface Origin {
        record OfChannel(ShortChannelId id) implements Origin {
        }

        record OfDirection(ShortChannelId id, int direction) implements Origin {
        }

        record OfNode(PublicKey id) implements Origin {
        }
    }

    RelayRound(PublicKey nodeId, Supplier<Graph> graph) {
        this.nodeId = nodeId;
        this.graph = graph;
    }

    void add(List<GossipMessage> messages, Optional<ActorRef<ConnectionCommand>> from) {
        for (GossipMessage message : messages) {
            Item item = new Item(origin(message), timestamp(message), from.map(ActorRef::path));
            items.put(item.origin(), item);
        }
    }

    /** Hands each peer what it wants of this round, and begins the next one. */
    void flush(Iterable<GossipPeer> peers) {
        if (items.isEmpty()) {
            return;
        }
        ArrayList<Flushed> round = new ArrayList<>(items.size());
        items.values().forEach(item -> round.add(current(item).map(message -> flushed(item, message))
                .orElseGet(() -> new Flushed(item, false, NEVER, NEVER))));
        // "MUST send the channel_announcement prior to any corresponding ... node_announcements."
        round.sort(Comparator.comparing(one -> one.item().origin() instanceof Origin.OfNode));
        items.clear();
        keep(round);
        for (GossipPeer peer : peers) {
            peer.outbox.add(GossipOutbox.Kind.RELAY, wanted(round, peer));
        }
    }

    private Flushed flushed(Item item, GossipMessage message) {
        boolean ours = isOurs(message, graph.get());
        return message instanceof ChannelAnnouncement m ? new Flushed(item, ours, updated(m, 0), updated(m, 1))
                : new Flushed(item, ours, item.timestamp(), item.timestamp());
    }

    private long updated(ChannelAnnouncement m, int direction) {
        return graph.get().channel(m.shortChannelId()).filter(channel -> !channel.isSpent())
                .flatMap(channel -> channel.direction(direction)).map(known -> known.update().timestamp())
                .orElse(NEVER);
    }

    private void keep(ArrayList<Flushed> round) {
        while (itemsInRounds > MAX_OLD_ITEMS) {
            ArrayList<Flushed> oldest = rounds.remove();
            itemsInRounds -= oldest.size();
            oldest.clear();
            oldest.trimToSize();
        }
        rounds.add(round);
        itemsInRounds += round.size();
    }

    private Iterator<GossipMessage> wanted(List<Flushed> round, GossipPeer peer) {
        // Who is being sent all that there is needs no second copy.
        boolean hasAll = peer.backlogBegun;
        IntUnaryOperator after = at -> next(round, at + 1, hasAll ? GossipFilter.NOTHING : peer.filter);
        // By index, because the round may be emptied meanwhile.
        return IntStream.iterate(-1, at -> at < round.size(), after).skip(1).mapToObj(at -> round.get(at).item())
                .filter(item -> item.from().filter(peer.connection.path()::equals).isEmpty())
                .flatMap(item -> current(item).stream())
                .filter(message -> isOurs(message, graph.get()) || peer.filter.accepts(message, graph.get()))
                .iterator();
    }

    private static int next(List<Flushed> round, int from, GossipFilter filter) {
        int at = from;
        while (at < round.size() && !round.get(at).passes(filter)) {
            at++;
        }
        return at;
    }

    private Optional<GossipMessage> current(Item item) {
        return find(item.origin())
                .filter(known -> timestamp(known) == item.timestamp() && isStillTrue(known, graph.get()));
    }

    private Optional<GossipMessage> find(Origin origin) {
        return switch (origin) {
            case Origin.OfChannel(ShortChannelId id) -> graph.get().channel(id).map(Channel::announcement);
            case Origin.OfDirection(ShortChannelId id, int direction) ->
                    graph.get().channel(id).flatMap(channel -> channel.direction(direction)).map(Direction::update);
            case Origin.OfNode(PublicKey id) -> graph.get().node(id).flatMap(Node::announcement);
        };
    }

    /** Once the funding output is spent, only that the channel is disabled is worth saying (BOLT 7). */
    private static boolean isStillTrue(GossipMessage message, Graph graph) {
        return !(message instanceof ChannelUpdate m) || graph.channel(m.shortChannelId())
                .filter(channel -> !channel.isSpent() || Direction.isDisabled(m)).isPresent();
    }

    private boolean isOurs(GossipMessage message, Graph graph) {
        return switch (message) {
            case ChannelAnnouncement m -> m.nodeId1().equals(nodeId) || m.nodeId2().equals(nodeId);
            case ChannelUpdate m -> graph.channel(m.shortChannelId())
                    .filter(channel -> channel.nodeId(Direction.of(m)).equals(nodeId)).isPresent();
            case NodeAnnouncement m -> m.nodeId().equals(nodeId);
            default -> false;
        };
    }

    private static Origin origin(GossipMessage message) {
        return switch (message) {
            case ChannelAnnouncement m -> new Origin.OfChannel(m.shortChannelId());
            case ChannelUpdate m -> new Origin.OfDirection(m.shortChannelId(), Direction.of(m));
            case NodeAnnouncement m -> new Origin.OfNode(m.nodeId());
            default -> throw new IllegalArgumentException("a message of type " + message.type() + " is not relayed");
        };
    }

    private static long timestamp(GossipMessage message) {
        return switch (message) {
            case ChannelUpdate m -> m.timestamp();
            case NodeAnnouncement m -> m.timestamp();
            default -> 0;
        };
    }
}
