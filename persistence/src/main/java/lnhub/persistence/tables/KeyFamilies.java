package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.stream.Collectors;
import javax.sql.DataSource;

/** The next unused index of each key family of lnd's tools. No key is stored. */
public final class KeyFamilies {
    private static final Table TABLE = Table.of("key_family", "family INTEGER, next_index INTEGER", "family");

    private final DataSource dataSource;

    public KeyFamilies(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    /**
     * An index that no process has taken before. The row's lock orders processes. Threads take turns here as well,
     * since H2 fails one of two that insert the same row.
     *
     * @param first where a family without a row begins
     */
    public synchronized int take(int family, int first) throws SQLException {
        return Sql.transaction(dataSource, connection -> {
            Sql.insertIfAbsent(connection, TABLE, family, first);
            Sql.update(connection, "UPDATE key_family SET next_index = next_index + 1 WHERE family = ?", family);
            return Sql.query(connection, "SELECT next_index - 1 FROM key_family WHERE family = ?",
                    row -> row.getInt(1), family).getFirst();
        });
    }

    /** By family, of those that have a row. */
    public Map<Integer, Integer> nextIndexes() throws SQLException {
        return Sql.query(dataSource, "SELECT family, next_index FROM key_family",
                row -> Map.entry(row.getInt(1), row.getInt(2))).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    static void put(Connection connection, int family, int nextIndex) throws SQLException {
        Sql.put(connection, TABLE, family, nextIndex);
    }
}
