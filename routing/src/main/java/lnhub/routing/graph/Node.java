package lnhub.routing.graph;

import java.util.AbstractCollection;
import java.util.Collection;
import java.util.Iterator;
import java.util.Optional;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.NodeAnnouncement;

/**
 * A node with at least one channel.
 *
 * @param ids of its channels, each under itself: a list would be copied whole for each of a hundred thousand
 * @param checked how many of them are checked
 * @param announced the latest announcement, if there was one
 */
public record Node(PublicKey nodeId, PersistentMap<ShortChannelId, ShortChannelId> ids, int checked,
        Optional<Announced> announced) {

    /** A node's latest announcement, and how many more it may send soon. */
    public record Announced(NodeAnnouncement announcement, UpdateBudget budget) {
    }

    /** In ascending order. */
    public Collection<ShortChannelId> channels() {
        return new AbstractCollection<>() {
            @Override
            public Iterator<ShortChannelId> iterator() {
                return ids.values();
            }

            @Override
            public int size() {
                return ids.size();
            }
        };
    }

    ShortChannelId oldestChannel() {
        return ids.values().next();
    }

    public Optional<NodeAnnouncement> announcement() {
        return announced.map(Announced::announcement);
    }
}
