package lnhub.persistence.tables;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/** The latest alias of each peer that the books have a channel with. */
public final class BookPeers {
    private static final Table TABLE = Table.of("book_peer", "peer VARBINARY(33), alias VARBINARY(32)", "peer");

    private final DataSource dataSource;

    public BookPeers(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    public void put(Map<PublicKey, Bytes32> aliases) throws SQLException {
        // One at a time, so that two processes cannot deadlock.
        for (Map.Entry<PublicKey, Bytes32> each : aliases.entrySet()) {
            Sql.transaction(dataSource, connection -> Sql.batch(connection, Dialect.of(connection).put(TABLE),
                    List.of(each), row -> List.of(row.getKey().unsafeArray(), row.getValue().unsafeArray())));
        }
    }

    public Map<PublicKey, Bytes32> aliases() throws SQLException {
        return Sql.query(dataSource, "SELECT peer, alias FROM book_peer",
                        row -> Map.entry(PublicKey.wrap(row.getBytes(1)), Bytes32.wrap(row.getBytes(2))))
                .stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Of a channel's peer. */
    public Optional<Bytes32> aliasOf(ChannelRef channel) throws SQLException {
        return Sql.query(dataSource, "SELECT alias FROM book_peer JOIN book_channel "
                        + "ON book_peer.peer = book_channel.peer WHERE channel = ?",
                row -> Bytes32.wrap(row.getBytes(1)), channel.value().unsafeArray()).stream().findFirst();
    }
}
