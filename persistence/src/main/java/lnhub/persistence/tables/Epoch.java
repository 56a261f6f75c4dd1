package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import javax.sql.DataSource;

/**
 * A number in the database that only grows while a node runs. Compared with one kept outside it tells a database that
 * was restored from an older backup from the one that was left. Others may have gone on with an older one until its
 * number is as high: so it also keeps how far each run of a process has brought it, which no other can make up for.
 */
public final class Epoch {
    private static final Table TABLE = Table.of("hub_epoch", "id BIGINT, epoch BIGINT", "id");
    /** The row of the epoch itself. The others are of runs; under the negative number, of those that are retired. */
    private static final long NODE = 1;
    /** Below what anybody has seen, be it nothing; and lower by what was seen, which a new data folder must pass. */
    private static final long OLDER = -1;
    /** More than the processes of a node can differ by, however long one of them was off. */
    private static final long YEARS = 1_000_000_000;
    private static final int RETIRED_KEPT = 1_000;
    /** By which the clocks of two databases may differ. */
    private static final Duration CLOCKS_DIFFER = Duration.ofMinutes(10);
    private static final String DATED = "accepted_at = GREATEST(COALESCE(accepted_at, 0), ?)";

    /**
     * What the epoch has been, and the run of a process that has made it so.
     *
     * @param at when, in seconds since 1970 by that database's clock; 0 where it is not known
     */
    public record Seen(long epoch, long run, long at) {
        public Seen(long epoch, long run) {
            this(epoch, run, 0);
        }

        /** By nobody in particular. */
        public Seen(long epoch) {
            this(epoch, NODE);
        }
    }

    private Epoch() {
    }

    /** Not counted: two databases that have parted would give the same number to different runs. */
    public static long newRun(RandomGenerator random) {
        return random.nextLong(NODE + 1, Long.MAX_VALUE);
    }

    /** @return 0 in a new database */
    public static long current(DataSource dataSource) throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            return current(connection);
        }
    }

    public static long current(Connection connection) throws SQLException {
        return of(connection, NODE);
    }

    /** How far the node has come on this database, also on one that is marked as older: the rows of runs tell. */
    public static long reached(Connection connection) throws SQLException {
        return Sql.query(connection, "SELECT COALESCE(MAX(epoch), 0) FROM hub_epoch", row -> row.getLong(1)).getFirst();
    }

    private static long of(Connection connection, long id) throws SQLException {
        return Sql.query(connection, "SELECT COALESCE(MAX(epoch), 0) FROM hub_epoch WHERE id IN (?, ?)",
                row -> row.getLong(1), id, -id).getFirst();
    }

    /**
     * One more than it was; several processes may do so at once. Asked and told in one go: between two questions a
     * failover could put an older database in place, which would then pass for the latest.
     *
     * @param seen what it has been before, as far as the caller knows
     * @param run  of the caller
     * @return empty, and the epoch stays, when the database lacks that: it is an older one
     */
    public static Optional<Seen> advance(DataSource dataSource, Seen seen, long run) throws SQLException {
        return Sql.transaction(dataSource, connection -> advance(connection, seen, run));
    }

    /**
     * For a process that has worked with the latest database: an older one that took its place is marked as such. The
     * node's other processes may not have seen what it lacks, and what they add would soon make it pass for the latest.
     * So they find it out too, as does whoever starts.
     *
     * @param owner of the database that the caller has worked with. Another node's is left as it is: a mark ends that
     */
    public static Optional<Seen> advanceOrMark(DataSource dataSource, Optional<Identity.Owner> owner, Seen seen,
            long run) throws SQLException {
        return Sql.transaction(dataSource, connection -> {
            if (!Identity.owner(connection).equals(owner)) {
                return Optional.empty();
            }
            Optional<Seen> next = advance(connection, seen, run);
            if (next.isEmpty()) {
                // It may be the higher one: the next jump must be one for those who have run with it too.
                Sql.update(connection, "UPDATE hub_epoch SET epoch = LEAST(epoch, ? - epoch, ?) WHERE id = 1", OLDER,
                        OLDER - seen.epoch());
            }
            return next;
        });
    }

    private static Optional<Seen> advance(Connection connection, Seen seen, long run) throws SQLException {
        long now = locked(connection);
        if (!has(connection, now, seen) && !wasAcceptedAfter(connection, now, seen)) {
            return Optional.empty();
        }
        Sql.put(connection, TABLE, NODE, now + 1);
        Sql.put(connection, TABLE, run, now + 1);
        return Optional.of(new Seen(now + 1, run, time(connection)));
    }

    /** The operator has not spoken of what was done with another database afterwards. Builds before noted no time. */
    private static boolean wasAcceptedAfter(Connection connection, long now, Seen seen) throws SQLException {
        return wasAccepted(seen.epoch(), now) && Sql.query(connection,
                "SELECT 1 FROM hub_epoch WHERE id = 1 AND accepted_at < ?", row -> true,
                seen.at() - CLOCKS_DIFFER.toSeconds()).isEmpty();
    }

    private static long time(Connection connection) throws SQLException {
        return Sql.query(connection, "SELECT " + Dialect.of(connection).now(),
                row -> row.getTimestamp(1).toInstant().getEpochSecond()).getFirst();
    }

    private static long locked(Connection connection) throws SQLException {
        Sql.insertIfAbsent(connection, TABLE, NODE, 0L);
        return Sql.query(connection, "SELECT epoch FROM hub_epoch WHERE id = 1 FOR UPDATE", row -> row.getLong(1))
                .getFirst();
    }

    /**
     * The caller will not ask for this again. A copy of its folder may, so the latest of such rows are kept; and a run
     * that has come further is another folder's. A row that is gone makes no database pass: it is missed.
     */
    public static void retire(DataSource dataSource, Seen seen) throws SQLException {
        Sql.transaction(dataSource, connection -> {
            locked(connection);
            if (Sql.update(connection, "DELETE FROM hub_epoch WHERE id = ? AND id > 1 AND epoch = ?", seen.run(),
                    seen.epoch()) == 1) {
                Sql.put(connection, TABLE, -seen.run(), seen.epoch());
            }
            // Not in one statement: H2 would sort the table again for each of its rows.
            for (long id : Sql.query(connection, "SELECT id FROM hub_epoch WHERE id < 0 ORDER BY epoch DESC"
                    + " OFFSET ? ROWS", row -> row.getLong(1), RETIRED_KEPT)) {
                Sql.update(connection, "DELETE FROM hub_epoch WHERE id = ?", id);
            }
            return null;
        });
    }

    /** Removes the row of a run that no data folder names any more. */
    public static void delete(DataSource dataSource, Seen seen) throws SQLException {
        Sql.transaction(dataSource, connection ->
                Sql.update(connection, "DELETE FROM hub_epoch WHERE id = ? AND id > 1", seen.run()));
    }

    private static boolean has(Connection connection, long now, Seen seen) throws SQLException {
        return now >= seen.epoch() && of(connection, seen.run()) >= seen.epoch();
    }

    /** Whether one who has seen that may go on with this database. Changes nothing. */
    public static boolean follows(Connection connection, Seen seen) throws SQLException {
        long now = current(connection);
        return has(connection, now, seen) && !wasAccepted(seen.epoch(), now);
    }

    /** Whether between these two another process was told that an older database is to be used. */
    public static boolean wasAccepted(long before, long now) {
        return now - before >= YEARS / 2;
    }

    /**
     * The operator's word that an older database is to be used. It holds for the node's other processes too, which may
     * have seen more than this one has, until now. That is no earlier than what the caller has seen, nor than the word
     * before, whatever this database's clock says.
     */
    public static void accept(DataSource dataSource, Seen seen) throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            accept(connection, seen.epoch(), seen.at());
        }
    }

    private static void accept(Connection connection, long seen, long at) throws SQLException {
        Sql.insertIfAbsent(connection, TABLE, NODE, 0L);
        Sql.update(connection, "UPDATE hub_epoch SET epoch = GREATEST(epoch, ?, ? - epoch), "
                + DATED + " WHERE id = 1", seen + YEARS, YEARS, Math.max(time(connection), at));
    }

    /**
     * From now on every persistent entity whose id begins so is lost, see {@link #lost}, and the database is
     * {@linkplain #accept accepted}: both or neither. Where it is no older one and nothing is news the epoch stays:
     * processes that start together would end each other again and again. A new folder dates the word anew.
     */
    public static void declareLost(DataSource dataSource, String prefix, Seen seen) throws SQLException {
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
            if (news || now < seen.epoch() || seen.epoch() == 0 && now < YEARS) {
                accept(connection, Math.max(now, seen.epoch()), seen.at());
            } else if (seen.epoch() == 0) {
                Sql.update(connection, "UPDATE hub_epoch SET " + DATED + " WHERE id = 1",
                        Math.max(time(connection), seen.at()));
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
