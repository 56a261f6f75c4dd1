package lnhub.persistence.tables;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;
import javax.sql.DataSource;
import lnhub.protocol.units.Bytes;

/**
 * The stored network graph. It is a cache, which any process may write at any time: a row that is lost or old is
 * fetched from peers again. No transaction has more than {@link #PAGE} rows.
 */
public final class GraphRecords {
    private static final int PAGE = 1_000;
    private static final String MIGRATION = "028-graph.sql";
    private static final Table TABLE = Table.of("graph_record",
            "kind VARCHAR(16), id VARBINARY(33), checksum INTEGER, record VARBINARY", "kind", "id");

    /** What a row is about, in the order in which they are loaded. */
    public enum Kind { CHANNEL, UNCHECKED, NODE }

    /**
     * One channel or node.
     *
     * @param id its short channel id or node id
     * @param checksum of the record: it shows damage, since signatures are not verified again, and what has changed
     */
    public record Row(Bytes id, int checksum, Bytes record) {
        public static Row of(Bytes id, Bytes record) {
            return new Row(id, checksumOf(record), record);
        }

        public boolean isIntact() {
            return checksum == checksumOf(record);
        }

        private static int checksumOf(Bytes record) {
            CRC32C crc = new CRC32C();
            crc.update(record.unsafeArray());
            return (int) crc.getValue();
        }
    }

    private final DataSource dataSource;

    public GraphRecords(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    /** The next rows by id; none behind the last. */
    public List<Row> page(Kind kind, Optional<Bytes> after) throws SQLException {
        return Sql.query(dataSource, "SELECT id, checksum, record FROM graph_record WHERE kind = ? AND id > ? "
                + "ORDER BY kind, id LIMIT " + PAGE,
                row -> new Row(Bytes.wrap(row.getBytes(1)), row.getInt(2), Bytes.wrap(row.getBytes(3))),
                kind.name(), after.orElse(Bytes.EMPTY).unsafeArray());
    }

    /** Makes these the rows of their kind, and writes only those that differ. */
    public void replace(Kind kind, Iterator<Row> rows) throws SQLException {
        Map<Bytes, Integer> stored = new HashMap<>();
        Sql.query(dataSource, "SELECT id, checksum FROM graph_record WHERE kind = ?",
                row -> Map.entry(Bytes.wrap(row.getBytes(1)), row.getInt(2)), kind.name())
                .forEach(row -> stored.put(row.getKey(), row.getValue()));
        List<Row> changed = new ArrayList<>();
        while (rows.hasNext()) {
            Row row = rows.next();
            if (!Integer.valueOf(row.checksum()).equals(stored.remove(row.id()))) {
                changed.add(row);
            }
            if (changed.size() == PAGE || !changed.isEmpty() && !rows.hasNext()) {
                put(kind, changed);
                changed.clear();
            }
        }
        delete(kind, List.copyOf(stored.keySet()));
    }

    private void put(Kind kind, List<Row> rows) throws SQLException {
        Sql.transaction(dataSource, connection -> Sql.batch(connection, Dialect.of(connection).put(TABLE), rows,
                row -> List.of(kind.name(), row.id().unsafeArray(), row.checksum(), row.record().unsafeArray())));
    }

    public void delete(Kind kind, List<Bytes> ids) throws SQLException {
        for (int from = 0; from < ids.size(); from += PAGE) {
            List<Bytes> some = ids.subList(from, Math.min(from + PAGE, ids.size()));
            Sql.transaction(dataSource, connection -> Sql.batch(connection,
                    "DELETE FROM graph_record WHERE kind = ? AND id = ?", some,
                    id -> List.of(kind.name(), id.unsafeArray())));
        }
    }

    /** Replaces a table that is missing or damaged by an empty one. */
    public void recreate() throws SQLException {
        Sql.transaction(dataSource, connection -> {
            Dialect dialect = Dialect.of(connection);
            dialect.waitBrieflyForLocks(connection);
            Sql.update(connection, "DROP TABLE IF EXISTS graph_record");
            for (String sql : Schema.statements(dialect, MIGRATION)) {
                Sql.update(connection, sql);
            }
            return null;
        });
    }
}
