package lnhub.actors.books;

import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import lnhub.persistence.tables.BookPeers;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;

/** The graph forgets a node with its last channel, so the books keep each peer's latest alias. Blocks. */
record KnownAliases(Supplier<Graph> graph, BookPeers table) {

    /** Stores the aliases that the graph has for these peers now. @return of every peer that was ever stored */
    Map<PublicKey, Bytes32> update(Collection<PublicKey> peers) throws SQLException {
        Map<PublicKey, Bytes32> known = new HashMap<>(table.aliases());
        Map<PublicKey, Bytes32> changed = announced(peers);
        changed.entrySet().removeAll(known.entrySet());
        table.put(changed);
        known.putAll(changed);
        return known;
    }

    /** Does not block. */
    Map<PublicKey, Bytes32> announced(Collection<PublicKey> peers) {
        Graph now = graph.get();
        Map<PublicKey, Bytes32> aliases = new HashMap<>();
        peers.forEach(peer -> now.node(peer).flatMap(Node::announcement)
                .ifPresent(announcement -> aliases.put(peer, announcement.alias())));
        return aliases;
    }
}
