package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;

/**
 * Deletes old forwards. They leave the history at once; their rows go later, in slices, and only when the books have
 * summed them.
 */
public final class HistoryRetention {
    private static final Table DELETED = Table.of("forwarding_deleted", "incoming_channel VARBINARY(32), to_ms BIGINT",
            "incoming_channel");

    private final DataSource dataSource;

    public HistoryRetention(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    /** From when on the history shows forwards. */
    public long keptFromMs() throws SQLException {
        return Sql.query(dataSource, "SELECT kept_from_ms FROM forwarding_read WHERE id = 1", row -> row.getLong(1))
                .getFirst();
    }

    /** A forward that is stored late gets at least this time, so the history still shows it. */
    public void keepFrom(long fromMs) throws SQLException {
        Sql.transaction(dataSource, connection -> Sql.update(connection, "UPDATE forwarding_read SET kept_from_ms = ?, "
                + "to_ms = GREATEST(to_ms, ?) WHERE id = 1 AND kept_from_ms < ?", fromMs, fromMs, fromMs));
    }

    /** @return false if nothing is left to delete */
    public boolean deleteSome(int rows) throws SQLException {
        long beforeMs = Math.min(keptFromMs(), new BookSums(dataSource).summedToMs());
        ForwardingHistory history = new ForwardingHistory(dataSource);
        long firstMs = history.timeAfter(0, 0).orElse(beforeMs);
        if (firstMs >= beforeMs) {
            return false;
        }
        long toMs = Math.clamp(history.timeAfter(firstMs, rows).orElse(beforeMs), firstMs + 1, beforeMs);
        Sql.transaction(dataSource, connection -> {
            // Writers of the history hold this row from their look at forwarding_deleted until they commit.
            Sql.query(connection, "SELECT to_ms FROM forwarding_read WHERE id = 1 FOR UPDATE", row -> row.getLong(1));
            Sql.batch(connection, Dialect.of(connection).put(DELETED), Sql.query(connection, "SELECT incoming_channel, "
                            + "MAX(resolved_ms) FROM forwarding WHERE resolved_ms >= ? AND resolved_ms < ? "
                            + "GROUP BY incoming_channel", row -> List.of(row.getBytes(1), row.getLong(2)), firstMs,
                    toMs), values -> values);
            return Sql.update(connection, "DELETE FROM forwarding WHERE resolved_ms >= ? AND resolved_ms < ?", firstMs,
                    toMs);
        });
        return true;
    }

    /** A channel stores its forwards in their order, so one that is no later than a deleted one was stored too. */
    static boolean wasDeleted(Connection connection, ForwardingHistory.Forward forward) throws SQLException {
        return !Sql.query(connection, "SELECT 1 FROM forwarding_deleted WHERE incoming_channel = ? AND to_ms >= ?",
                _ -> true, forward.incomingChannel().unsafeArray(), forward.resolvedMs()).isEmpty();
    }
}
