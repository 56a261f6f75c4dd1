package lnhub.persistence.tables;

import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import lnhub.protocol.crypto.PublicKey;

/** The peers that the operator has made permanent through the API, each with the address given last. */
public final class PermanentPeerTable {
    /** Calls at the same moment may each add one more. */
    public static final int MAX_ROWS = 1_000;

    private static final Table TABLE =
            Table.of("permanent_peer", "node_id VARBINARY(33), host VARCHAR(255), port INTEGER", "node_id");

    private final DataSource dataSource;

    public record Row(PublicKey nodeId, String host, int port) {
    }

    public PermanentPeerTable(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    /** @return false when the table is full of other peers */
    public boolean put(Row peer) throws SQLException {
        byte[] nodeId = peer.nodeId().unsafeArray();
        return Sql.transaction(dataSource, connection -> {
            int others = Sql.query(connection, "SELECT count(*) FROM permanent_peer WHERE node_id <> ?",
                    row -> row.getInt(1), nodeId).getFirst();
            return others < MAX_ROWS && Sql.put(connection, TABLE, nodeId, peer.host(), peer.port());
        });
    }

    /** @return whether it was there */
    public boolean remove(PublicKey nodeId) throws SQLException {
        return Sql.transaction(dataSource, connection ->
                Sql.update(connection, "DELETE FROM permanent_peer WHERE node_id = ?", nodeId.unsafeArray()) > 0);
    }

    public List<Row> all() throws SQLException {
        return Sql.query(dataSource, "SELECT node_id, host, port FROM permanent_peer",
                row -> new Row(PublicKey.wrap(row.getBytes(1)), row.getString(2), row.getInt(3)));
    }
}
