package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;

/**
 * A number in the database that only grows while a node runs. Compared with one kept outside it tells a database that
 * was restored from an older backup from the one that was left.
 */
public final class Epoch {
    private static final Table TABLE = Table.of("hub_epoch", "id SMALLINT, epoch BIGINT", "id");
    /** Below what anybody has seen, be it nothing; and lower by what was seen, which a new data folder must pass. */
    private static final long OLDER = -1;
    /** More than the processes of a node can differ by, however long one of them was off. */
    private static final long YEARS = 1_000_000_000;

    private Epoch() {
    }

    /** @return 0 in a new database */
    public static long current(DataSource dataSource) throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            return current(connection);
        }
    }

    private static long current(Connection connection) throws SQLException {
        return Sql.query(connection, "SELECT epoch FROM hub_epoch WHERE id = 1", row -> row.getLong(1)).stream()
                .findFirst().orElse(0L);
    }

    /**
     * One more than it was; several processes may do so at once. Asked and told in one go: between two questions a
     * failover could put an older database in place, which would then pass for the latest.
     *
     * @param seen what it has been before, as far as the caller knows
     * @return empty, and the epoch stays, when it is less than that: this is an older database
     */
    public static Optional<Long> advance(DataSource dataSource, long seen) throws SQLException {
        return Sql.transaction(dataSource, connection -> advance(connection, seen));
    }

    /**
     * For a process that has worked with the latest database: an older one that took its place is marked as such. The
     * node's other processes may not have seen what it lacks, and what they add would soon make it pass for the latest.
     * So they find it out too, as does whoever starts.
     */
    public static Optional<Long> advanceOrMark(DataSource dataSource, long seen) throws SQLException {
        return Sql.transaction(dataSource, connection -> {
            Optional<Long> next = advance(connection, seen);
            if (next.isEmpty()) {
                Sql.update(connection, "UPDATE hub_epoch SET epoch = LEAST(epoch, ?) WHERE id = 1", OLDER - seen);
            }
            return next;
        });
    }

    private static Optional<Long> advance(Connection connection, long seen) throws SQLException {
        Sql.insertIfAbsent(connection, TABLE, 1, 0L);
        boolean latest = Sql.update(connection,
                "UPDATE hub_epoch SET epoch = epoch + 1 WHERE id = 1 AND epoch >= ?", seen) == 1;
        return latest ? Optional.of(current(connection)) : Optional.empty();
    }

    /** Whether one who has seen that may go on with this database. Changes nothing. */
    public static boolean follows(Connection connection, long seen) throws SQLException {
        long now = current(connection);
        return now >= seen && !wasAccepted(seen, now);
    }

    /** Whether between these two another process was told that an older database is to be used. */
    public static boolean wasAccepted(long before, long now) {
        return now - before >= YEARS / 2;
    }

    /**
     * The operator's word that an older database is to be used. It holds for the node's other processes too, which may
     * have seen more than this one has.
     */
    public static void accept(DataSource dataSource, long seen) throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            accept(connection, seen);
        }
    }

    private static void accept(Connection connection, long seen) throws SQLException {
        Sql.insertIfAbsent(connection, TABLE, 1, 0L);
        Sql.update(connection, "UPDATE hub_epoch SET epoch = GREATEST(epoch, ?, ? - epoch) WHERE id = 1", seen + YEARS,
                YEARS);
    }

    /**
     * From now on every persistent entity whose id begins so is lost, see {@link #lost}, and the database is
     * {@linkplain #accept accepted}: both or neither. Where it is no older one and nothing is news the epoch stays:
     * processes that start together would end each other again and again.
     */
    public static void declareLost(DataSource dataSource, String prefix, long seen) throws SQLException {
        // Akka's names are lower case in every database: H2 finds them only in quotes, and PostgreSQL also then.
        String known = """
                INSERT INTO hub_lost_channel (persistence_id)
                SELECT id FROM (SELECT "persistence_id" AS id FROM "event_journal"
                        UNION SELECT "persistence_id" AS id FROM "snapshot") known
                WHERE id LIKE ? AND NOT EXISTS (SELECT 1 FROM hub_lost_channel lost WHERE lost.persistence_id = id)
                """;
        Sql.transaction(dataSource, connection -> {
            // A large journal takes its time.
            connection.setNetworkTimeout(Runnable::run, 0);
            boolean news = Sql.update(connection, known, prefix + "%") > 0;
            long now = current(connection);
            // A new folder cannot know what others have seen, though no channel is news. This holds only once.
            if (news || now < seen || seen == 0 && now < YEARS) {
                accept(connection, Math.max(now, seen));
            }
            return null;
        });
    }

    /** The ids of entities whose state in this database may be older than what was done with it. */
    public static Set<String> lost(DataSource dataSource) throws SQLException {
        return Set.copyOf(Sql.query(dataSource, "SELECT persistence_id FROM hub_lost_channel",
                row -> row.getString(1)));
    }
}
