package lnhub.actors.gossip;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.NodeAddress;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;
import lnhub.routing.graph.PersistentMap;

/**
 * The latest snapshot of the network, for any thread to read without asking anybody. Only the gossip actor writes.
 */
public final class GraphView {
    private final FundingOutputs fundings = new FundingOutputs();
    private volatile Graph graph = Graph.EMPTY;
    private volatile boolean synced;
    private long changes;
    private volatile PersistentMap<ShortChannelId, ChannelUpdate> peerUpdates = PersistentMap.empty();
    private volatile PersistentMap<ShortChannelId, ChannelUpdate> unannounced = PersistentMap.empty();

    public Graph graph() {
        return graph;
    }

    /** Whether the graph has caught up with the chain and with peers since the start. Then it stays so. */
    public boolean isSynced() {
        return synced;
    }

    void synced() {
        synced = true;
    }

    /** How often the graph has changed. Only for the gossip actor. */
    long changes() {
        return changes;
    }

    public FundingOutputs fundings() {
        return fundings;
    }

    /** Where a node says that it can be reached; empty when it says nothing, or nothing that can be read. */
    public List<NodeAddress> addresses(PublicKey nodeId) {
        Optional<NodeAnnouncement> announcement = graph.node(nodeId).flatMap(Node::announcement);
        try {
            return announcement.isEmpty() ? List.of() : NodeAddress.decode(announcement.get().addresses());
        } catch (MalformedMessage unreadable) {
            return List.of();
        }
    }

    /**
     * What the other end asks for relaying over a channel of ours, announced or not: an invoice's routing hint is made
     * of it (BOLT 11, field {@code r}).
     */
    public Optional<ChannelUpdate> peerUpdate(ShortChannelId shortChannelId) {
        return peerUpdates.get(shortChannelId);
    }

    /**
     * What this node asks for relaying over a channel of its own, announced or not, whichever member hosts it: whoever
     * pays by an older update is told it (BOLT 4, "Failure Messages").
     *
     * @param self this node
     */
    public Optional<ChannelUpdate> ownUpdate(ShortChannelId shortChannelId, PublicKey self) {
        Optional<ChannelUpdate> announced = graph.channel(shortChannelId).flatMap(channel ->
                IntStream.of(0, 1).filter(direction -> channel.nodeId(direction).equals(self)).boxed().findFirst()
                        .flatMap(channel::direction)).map(Direction::update);
        return UnannouncedChannels.newer(unannounced.get(shortChannelId), announced);
    }

    void publish(Graph next) {
        changes += next == graph ? 0 : 1;
        graph = next;
    }

    void publish(ChannelUpdate peerUpdate) {
        peerUpdates = peerUpdates.with(peerUpdate.shortChannelId(), peerUpdate);
    }

    /** Our own, of a channel that is not public. */
    void publishUnannounced(ChannelUpdate ours) {
        unannounced = unannounced.with(ours.shortChannelId(), ours);
    }

    void forget(ShortChannelId shortChannelId) {
        unannounced = unannounced.without(shortChannelId);
        peerUpdates = peerUpdates.without(shortChannelId);
    }
}
