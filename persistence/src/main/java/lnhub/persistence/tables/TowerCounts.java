package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import javax.sql.DataSource;

/** The totals of the watchtower client, to which all processes add. */
public final class TowerCounts {
    private static final Table TABLE = Table.of("tower_count", "name VARCHAR(32), total BIGINT", "name");

    private final DataSource dataSource;

    /** The names are stored. A transaction changes them in this order, so that no two wait for each other. */
    enum Name { SENT, SESSIONS_ACQUIRED, SESSIONS_EXHAUSTED, DROPPED, LAST_DROPPED_MS }

    /**
     * @param oldestMs when the oldest pending state was revoked, in milliseconds since 1970; 0 without one
     * @param lastDroppedMs 0 if none ever was
     */
    public record Totals(long sent, long pending, long oldestMs, long dropped, long lastDroppedMs,
            long sessionsAcquired, long sessionsExhausted) {
    }

    public TowerCounts(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    static void add(Connection connection, Name name, long more) throws SQLException {
        if (more > 0) {
            Sql.update(connection, Dialect.of(connection).add(TABLE), name.name(), more);
        }
    }

    static void dropped(Connection connection, long states, long nowMs) throws SQLException {
        if (states > 0) {
            add(connection, Name.DROPPED, states);
            Sql.put(connection, TABLE, Name.LAST_DROPPED_MS.name(), nowMs);
        }
    }

    public Totals totals() throws SQLException {
        long[] backlog = Sql.query(dataSource, "SELECT COUNT(*), MIN(revoked_ms) FROM tower_backlog",
                row -> new long[] {row.getLong(1), row.getLong(2)}).getFirst();
        Map<String, Long> stored = Sql.query(dataSource, "SELECT name, total FROM tower_count",
                        row -> Map.entry(row.getString(1), row.getLong(2))).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        ToLongFunction<Name> total = name -> stored.getOrDefault(name.name(), 0L);
        return new Totals(total.applyAsLong(Name.SENT), backlog[0], backlog[1], total.applyAsLong(Name.DROPPED),
                total.applyAsLong(Name.LAST_DROPPED_MS), total.applyAsLong(Name.SESSIONS_ACQUIRED),
                total.applyAsLong(Name.SESSIONS_EXHAUSTED));
    }
}
