package lnhub.persistence.tables;

import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;

/** The payments and invoices that a migration found in the journal and not in the {@link Ledger}. */
public final class LedgerBacklog {
    private static final String EVENTS = """
            SELECT "event_payload" FROM "event_journal" WHERE "persistence_id" = ? ORDER BY "sequence_number"
            """;

    /**
     * @param place of its first event among all of the journal
     * @param late whether others of its kind had succeeded in the ledger by the time of the migration
     */
    public record Item(long place, String persistenceId, boolean late) {
    }

    private final DataSource dataSource;

    public LedgerBacklog(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    /** The oldest ones, in the order in which they began. */
    public List<Item> first(int limit) throws SQLException {
        return Sql.query(dataSource, "SELECT place, persistence_id, late FROM ledger_backlog ORDER BY place "
                + "FETCH FIRST ? ROWS ONLY", row -> new Item(row.getLong(1), row.getString(2), row.getBoolean(3)),
                limit);
    }

    /** All of them, as they are stored: payments and invoices have no snapshots. */
    public List<byte[]> events(String persistenceId) throws SQLException {
        return Sql.query(dataSource, EVENTS, row -> row.getBytes(1), persistenceId);
    }

    public void removeUpTo(Item last) throws SQLException {
        Sql.transaction(dataSource,
                connection -> Sql.update(connection, "DELETE FROM ledger_backlog WHERE place <= ?", last.place()));
    }
}
