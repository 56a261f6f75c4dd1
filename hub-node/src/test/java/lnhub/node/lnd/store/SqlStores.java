package lnhub.node.lnd.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import lnhub.protocol.units.Bytes;

/** Writes lnd's key-value tables, for SQLite and PostgreSQL. */
public final class SqlStores {
    private SqlStores() {
    }

    /** Makes a regtest lnd's folder on SQLite. */
    public static void sqlite(Path lnddir, Bucket channels, Optional<Bucket> wallet) throws IOException, SQLException {
        try (Connection connection = connect(channelFile(lnddir))) {
            table(connection, "channeldb_kv", channels);
        }
        if (wallet.isPresent()) {
            try (Connection connection = connect(lnddir.resolve("data/chain/bitcoin/regtest/chain.sqlite"))) {
                table(connection, "walletdb_kv", wallet.get());
            }
        }
    }

    /**
     * Adds or replaces values in a bucket of such a folder's channel store, without holding them in memory.
     *
     * @param path the keys of the buckets from the root down, which must exist
     * @param entry the key and value for each number below {@code count}
     */
    public static void append(Path lnddir, List<Bytes> path, long count, LongFunction<Map.Entry<Bytes, Bytes>> entry)
            throws IOException, SQLException {
        try (Connection connection = connect(channelFile(lnddir));
                PreparedStatement find = connection.prepareStatement(
                        "SELECT id FROM channeldb_kv WHERE parent_id IS ? AND key = ? AND value IS NULL");
                PreparedStatement insert = connection.prepareStatement(
                        "INSERT OR REPLACE INTO channeldb_kv (parent_id, key, value) VALUES (?, ?, ?)")) {
            Long parent = null;
            for (Bytes key : path) {
                find.setObject(1, parent);
                find.setBytes(2, key.toArray());
                try (ResultSet row = find.executeQuery()) {
                    if (!row.next()) {
                        throw new IOException("there is no bucket " + key);
                    }
                    parent = row.getLong(1);
                }
            }
            connection.setAutoCommit(false);
            for (long i = 0; i < count; i++) {
                Map.Entry<Bytes, Bytes> next = entry.apply(i);
                bind(insert, parent, next.getKey(), next.getValue().toArray()).executeUpdate();
            }
            connection.commit();
        }
    }

    public static Path channelFile(Path lnddir) {
        return lnddir.resolve("data/graph/regtest/channel.sqlite");
    }

    /** As lnd opens a SQLite file. It is made if it is missing. */
    public static Connection connect(Path file) throws IOException, SQLException {
        Files.createDirectories(file.getParent());
        return DriverManager.getConnection("jdbc:sqlite:" + file.toUri() + "?journal_mode=WAL&busy_timeout=0");
    }

    /** Makes a table on either database, with lnd's columns and indexes. */
    public static void table(Connection connection, String name, Bucket content) throws IOException, SQLException {
        boolean sqlite = connection.getMetaData().getURL().startsWith("jdbc:sqlite");
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE %1$s (key %2$s NOT NULL, value %2$s, parent_id BIGINT REFERENCES %1$s (id)"
                    .formatted(name, sqlite ? "BLOB" : "BYTEA") + " ON DELETE CASCADE, id "
                    + (sqlite ? "INTEGER" : "BIGSERIAL") + " PRIMARY KEY, sequence BIGINT)");
            for (String index : List.of("INDEX %1$s_p ON %1$s (parent_id)",
                    "UNIQUE INDEX %1$s_up ON %1$s (parent_id, key) WHERE parent_id IS NOT NULL",
                    "UNIQUE INDEX %1$s_unp ON %1$s (key) WHERE parent_id IS NULL")) {
                statement.execute("CREATE " + index.formatted(name));
            }
        }
        try (PreparedStatement insert = connection.prepareStatement(
                "INSERT INTO " + name + " (parent_id, key, value) VALUES (?, ?, ?) RETURNING id")) {
            fill(insert, null, content);
        }
        connection.setAutoCommit(true);
    }

    /** lnd's rule: the key has a value that is not empty, in the top-level bucket of the same name. */
    static boolean hasTombstone(Connection connection) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement("SELECT 1 FROM channeldb_kv bucket"
                + " JOIN channeldb_kv marker ON marker.parent_id = bucket.id AND marker.key = bucket.key"
                + " WHERE bucket.parent_id IS NULL AND bucket.value IS NULL AND bucket.key = ?"
                + " AND length(marker.value) > 0")) {
            query.setBytes(1, Bucket.key("data-migration-tombstone").toArray());
            return query.executeQuery().next();
        }
    }

    private static void fill(PreparedStatement insert, Long parent, Bucket content) throws IOException {
        content.forEach((key, value) -> insert(insert, parent, key, value.toArray()));
        for (Bytes key : content.bucketKeys()) {
            fill(insert, insert(insert, parent, key, null), content.bucket(key).orElseThrow());
        }
    }

    private static long insert(PreparedStatement insert, Long parent, Bytes key, byte[] value) throws IOException {
        try (ResultSet row = bind(insert, parent, key, value).executeQuery()) {
            row.next();
            return row.getLong(1);
        } catch (SQLException failed) {
            throw new IOException(failed);
        }
    }

    private static PreparedStatement bind(PreparedStatement insert, Long parent, Bytes key, byte[] value)
            throws SQLException {
        insert.setObject(1, parent, Types.BIGINT);
        insert.setBytes(2, key.toArray());
        insert.setBytes(3, value);
        return insert;
    }
}
