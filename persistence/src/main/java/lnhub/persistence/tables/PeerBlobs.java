package lnhub.persistence.tables;

import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;

/** What peers have asked this node to keep for them (BOLT 1, "Peer storage"). */
public final class PeerBlobs {
    /** BOLT 1: for so many blocks a blob outlasts the peer's last channel. */
    public static final int KEPT_BLOCKS = 2_016;

    private static final Table TABLE = Table.of("peer_storage",
            "peer VARBINARY(33), revision BIGINT, content VARBINARY(65531), closed_height INTEGER", "peer");
    /** A channel whose funding has not confirmed may have cost the peer nothing. */
    private static final String FUNDED = "SELECT 1 FROM channel_directory d WHERE NOT d.closed AND "
            + "(d.short_channel_id IS NOT NULL OR d.state = 'Normal') AND d.peer = ";

    private final DataSource dataSource;

    /** @param hasChannel whether the peer has a funded channel that is not closed */
    public record Stored(Optional<Bytes> blob, boolean hasChannel) {
    }

    public PeerBlobs(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    public Stored of(PublicKey peer) throws SQLException {
        return Sql.query(dataSource, "SELECT (SELECT content FROM peer_storage WHERE peer = ?), EXISTS (" + FUNDED
                + "?)", row -> new Stored(Optional.ofNullable(row.getBytes(1)).map(Bytes::wrap), row.getBoolean(2)),
                peer.unsafeArray(), peer.unsafeArray()).getFirst();
    }

    /** Unless another process has stored one that came later. */
    public void put(PublicKey peer, Bytes blob, long receivedMs) throws SQLException {
        Sql.transaction(dataSource, connection ->
                Sql.put(connection, TABLE, peer.unsafeArray(), receivedMs, blob.unsafeArray(), null));
    }

    /** Notes who has no channel any more, and deletes the blobs of those who have had none for long. */
    public void expire(int height) throws SQLException {
        String funded = "EXISTS (" + FUNDED + "peer_storage.peer)";
        Sql.transaction(dataSource, connection -> {
            Sql.update(connection,
                    "UPDATE peer_storage SET closed_height = NULL WHERE closed_height IS NOT NULL AND " + funded);
            Sql.update(connection,
                    "UPDATE peer_storage SET closed_height = ? WHERE closed_height IS NULL AND NOT " + funded, height);
            return Sql.update(connection, "DELETE FROM peer_storage WHERE closed_height <= ?", height - KEPT_BLOCKS);
        });
    }
}
