package lnhub.actors.peer.discovery;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.peer.PeerAddress;
import lnhub.persistence.tables.PermanentPeerTable;
import lnhub.protocol.crypto.PublicKey;

/**
 * This process's copy of the peers that are dialled even without a channel: those of the settings and those of the
 * table. Their entities look it up before each dial. Any thread may ask.
 */
public final class PermanentPeers {
    private final PublicKey self;
    private final PermanentPeerTable table;
    private volatile Map<PublicKey, List<PeerCommand.Address>> addresses = Map.of();

    public PermanentPeers(PublicKey self, PermanentPeerTable table) {
        this.self = self;
        this.table = table;
    }

    /** Empty for a peer that is not permanent. */
    public List<PeerCommand.Address> addresses(PublicKey peer) {
        return addresses.getOrDefault(peer, List.of());
    }

    /**
     * Blocks.
     *
     * @param listed in the settings, which several nodes may share: this node's own entry is ignored
     * @return who is permanent now
     */
    public Set<PublicKey> load(List<PeerAddress> listed) throws SQLException {
        Stream<PeerAddress> stored =
                table.all().stream().map(row -> new PeerAddress(row.nodeId(), row.host(), row.port()));
        addresses = Stream.concat(stored, listed.stream()).filter(peer -> !peer.nodeId().equals(self))
                .collect(Collectors.groupingBy(PeerAddress::nodeId, Collectors.mapping(
                        peer -> new PeerCommand.Address(peer.host(), peer.port()), Collectors.toList())));
        return addresses.keySet();
    }
}
