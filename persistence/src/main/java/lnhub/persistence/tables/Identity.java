package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;

/**
 * Whose database it is: one row with the node's public key and its chain. Channels of one node must never be
 * continued under the keys of another, nor those of one chain on another.
 */
public final class Identity {
    private static final Table TABLE = Table.of("hub_identity",
            "id INTEGER, node_id VARBINARY(33), chain_hash VARBINARY(32)", "id");


    /** The node whose database it is. */
    public record Owner(PublicKey nodeId, Bytes32 chainHash) {
    }

    private Identity() {
    }

    /**
     * Takes an empty database for this node, or confirms that it is this node's, and brings its tables up to date. One
     * that is another node's is left as it is: its owner may be an older build, which could not start on newer tables.
     *
     * @param chainHash the genesis hash in internal byte order (BOLT 0, "chain_hash")
     * @throws IllegalStateException when it belongs to another node or another chain
     */
    public static void claim(DataSource dataSource, PublicKey nodeId, Bytes32 chainHash) throws SQLException {
        owner(dataSource).ifPresent(stored -> verify(stored, nodeId, chainHash));
        Schema.migrate(dataSource);
        try (Connection connection = dataSource.getConnection()) {
            Sql.insertIfAbsent(connection, TABLE, 1, nodeId.unsafeArray(), chainHash.unsafeArray());
            verify(connection, nodeId, chainHash);
        }
    }

    /** @return empty where nobody has claimed it, also where it has no tables */
    public static Optional<Owner> owner(DataSource dataSource) throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            return Sql.exists(connection, TABLE) ? owner(connection) : Optional.empty();
        }
    }

    static Optional<Owner> owner(Connection connection) throws SQLException {
        return Sql.query(connection, "SELECT node_id, chain_hash FROM hub_identity WHERE id = 1",
                row -> new Owner(PublicKey.wrap(row.getBytes(1)), Bytes32.wrap(row.getBytes(2)))).stream().findFirst();
    }

    private static void verify(Connection connection, PublicKey nodeId, Bytes32 chainHash) throws SQLException {
        owner(connection).ifPresent(stored -> verify(stored, nodeId, chainHash));
    }

    private static void verify(Owner stored, PublicKey nodeId, Bytes32 chainHash) {
        if (!stored.nodeId().equals(nodeId)) {
            throw new IllegalStateException("the database belongs to node " + stored.nodeId()
                    + ", this node is " + nodeId + ": check the seed and the database's address");
        }
        if (!stored.chainHash().equals(chainHash)) {
            throw new IllegalStateException("the database belongs to the chain " + stored.chainHash()
                    + ", this node is configured for " + chainHash);
        }
    }
}
