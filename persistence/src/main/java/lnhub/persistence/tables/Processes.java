package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import javax.sql.DataSource;

/**
 * The processes that run this node, as far as the database has heard of them: whoever starts learns from it whom to
 * join. It helps to find each other and nothing more; that two clusters of one node cannot both sign is held by the
 * journal. All times are the database's.
 */
public final class Processes {
    /** Any number; processes that start at once take turns on it. */
    static final long START_LOCK = 0x6c6e687563L;
    /** Five heartbeats were missed: it has died, or the database was away. */
    public static final Duration DEAD = Duration.ofSeconds(10);
    /** Far enough from {@link #DEAD} that one who is not waited for is not struck off a moment later. */
    public static final Duration HEARD_LATELY = DEAD.dividedBy(2);
    /** Two heartbeats; nobody who is frozen is given up sooner. */
    private static final Duration FROZEN = Duration.ofSeconds(4);
    /** Nobody falls silent for so long during one start. */
    private static final Duration NEVER = Duration.ofDays(3650);
    private static final Duration ASK_AGAIN = Duration.ofMillis(500);

    /** Not yet, or already a member of the node's cluster; a deaf one has not heard of the chain for long. */
    public enum Stage { STARTING, MEMBER, DEAF }

    /**
     * One process.
     *
     * @param id      a new one at each start, so that nobody takes another's row for its own
     * @param address of its actor system; empty for one that is alone and takes nobody in
     * @param silent  for how long it has not been heard of
     * @param heardAt changes with a heartbeat and with nothing else, whatever the clock does
     */
    public record Row(String id, String address, Stage stage, Duration silent, Instant heardAt) {
        public boolean isMember() {
            return stage != Stage.STARTING;
        }
    }

    private final DataSource dataSource;
    private final Release release;
    private final String build;

    public Processes(DataSource dataSource) {
        this(dataSource, Release.OWN, "");
    }

    /** @param release of the process that starts. @param build its version and commit, for the operator */
    public Processes(DataSource dataSource, Release release, String build) {
        this.dataSource = dataSource;
        this.release = release;
        this.build = build;
    }

    /**
     * Says that a process starts. If it is to be alone it takes the place of all that have been silent for so long,
     * else only of one that was alone: the members of a cluster may have been kept from the database together.
     *
     * @param past the process that this one comes after, which has ended for certain; empty if there is none
     * @return all processes that are left, this one too, in the order in which they started
     * @throws IllegalStateException when a newer release was committed since this one looked at the tables
     */
    public List<Row> start(String id, String past, String address, Duration silent) throws SQLException {
        return inTurn(connection -> {
            ClusterVersions.admit(connection, Schema.current(connection), release);
            delete(connection, past);
            insert(connection, id, address);
            Sql.update(connection, "UPDATE hub_process SET cluster_version = ?, build = ? WHERE id = ?",
                    release.clusterVersion(), build, id);
            strikeOff(connection, id, silent, address.isEmpty() ? "" : " AND address = ''");
            return all(connection);
        });
    }

    /**
     * This process founds the node's cluster, without those that have been silent for so long.
     *
     * @return false when it must not: a member, or one that started before it, has been heard of after all
     */
    public boolean found(String id, Duration silent) throws SQLException {
        return inTurn(connection -> {
            strikeOff(connection, id, silent, "");
            List<Row> left = all(connection);
            return left.stream().noneMatch(Row::isMember) && left.stream().limit(1).anyMatch(row -> row.id.equals(id));
        });
    }

    /** While all are silent, and for {@link #DEAD} at most: the database may have been away until now. */
    Duration awaitSilent() throws SQLException {
        return awaitHeartbeats(DEAD, this::areAllSilent);
    }

    /** Whether somebody is silent who may be alive. */
    public interface Doubt {
        boolean remains() throws SQLException;
    }

    /**
     * Silence says something only while a heartbeat would get through, and without its synchronous standby a database
     * still answers. So the time is counted in looks, each after a commit of our own; the last look comes after it.
     *
     * @return after what silence to strike off: nobody unless the doubt has remained, for the database may stall next
     */
    public Duration awaitHeartbeats(Duration patience, Doubt doubt) throws SQLException {
        for (long left = patience.dividedBy(ASK_AGAIN); doubt.remains(); left--) {
            if (left == 0) {
                return DEAD;
            }
            commitNothing();
            try {
                Thread.sleep(ASK_AGAIN);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                throw new SQLException("stopped while waiting for the other processes", stopped);
            }
        }
        return NEVER;
    }

    /** By a row that nobody sees, and that no frozen process can have locked. */
    private void commitNothing() throws SQLException {
        String id = UUID.randomUUID().toString();
        Sql.transaction(dataSource, connection -> {
            insert(connection, id, "");
            delete(connection, id);
            return null;
        });
    }

    /** Only by columns that the table has always had. */
    private boolean areAllSilent() throws SQLException {
        List<Double> seconds = Sql.query(dataSource,
                "SELECT ABS(EXTRACT(EPOCH FROM CURRENT_TIMESTAMP - heard_at)) FROM hub_process",
                row -> row.getDouble(1));
        return !seconds.isEmpty() && seconds.stream().allMatch(silent -> silent >= HEARD_LATELY.toSeconds());
    }

    /**
     * Until the transaction ends no process runs or starts: those that are silent are struck off.
     *
     * @throws IllegalStateException when one runs
     */
    static void requireNone(Connection connection, Duration silent) throws SQLException {
        Dialect.of(connection).takeTurn(connection, START_LOCK);
        strikeOff(connection, "", silent, "");
        if (!Sql.query(connection, "SELECT 1 FROM hub_process", row -> true).isEmpty()) {
            throw new IllegalStateException("an older build runs this node, or did within the last " + DEAD.toSeconds()
                    + " s, and cannot go on beside this one: stop all its processes, then start this one");
        }
    }

    /** Until the transaction ends no process starts. One that died before it became a member is struck off. */
    static void holdStarts(Connection connection) throws SQLException {
        Dialect.of(connection).takeTurn(connection, START_LOCK);
        strikeOff(connection, "", DEAD, " AND stage = 'STARTING'");
    }

    /**
     * Whoever was only frozen finds its row gone, and ends. One that is heard of at this very moment stays: the
     * database looks again at a row that another transaction has changed.
     */
    private static void strikeOff(Connection connection, String id, Duration silent, String which)
            throws SQLException {
        Sql.update(connection, "DELETE FROM hub_process WHERE id <> ? AND " + silence(connection) + " >= ?" + which,
                id, silent.toSeconds());
    }

    /** For how many seconds a row's process has not been heard of. */
    private static String silence(Connection connection) throws SQLException {
        return "ABS(EXTRACT(EPOCH FROM " + Dialect.of(connection).now() + " - heard_at))";
    }

    /**
     * One side of a cluster that has parted strikes the other side's members off, unless that was faster.
     *
     * @param id   of the member that asks: its address may be its successor's by now
     * @param side the addresses of all members on its side, its own too
     * @param lost the addresses that it gives up. One that still starts there and is silent may have frozen when it was
     *             just let in, and would wake up as a member that misses all others; one that is heard of comes after
     * @return false when this member was struck off itself: it must not go on
     */
    public boolean goOnWith(String id, Set<String> side, Set<String> lost) throws SQLException {
        return inTurn(connection -> {
            List<Row> rows = all(connection);
            if (rows.stream().noneMatch(row -> row.isMember() && row.id().equals(id))) {
                return false;
            }
            for (Row row : rows) {
                if (row.isMember() ? !side.contains(row.address())
                        : lost.contains(row.address()) && row.silent().compareTo(FROZEN) >= 0) {
                    delete(connection, row.id());
                }
            }
            Dialect.of(connection).endFrozenAppends(connection);
            return true;
        });
    }

    private <T> T inTurn(Sql.Work<T> work) throws SQLException {
        return Sql.transaction(dataSource, connection -> {
            Dialect.of(connection).takeTurn(connection, START_LOCK);
            return work.in(connection);
        });
    }

    private static void insert(Connection connection, String id, String address) throws SQLException {
        String now = Dialect.of(connection).now();
        Sql.update(connection, "INSERT INTO hub_process (id, address, stage, started_at, heard_at) "
                + "VALUES (?, ?, ?, " + now + ", " + now + ")", id, address, Stage.STARTING.name());
    }

    private static void delete(Connection connection, String id) throws SQLException {
        Sql.update(connection, "DELETE FROM hub_process WHERE id = ?", id);
    }

    /** @return false when others go on without that process */
    public static boolean isListed(Connection connection, String id) throws SQLException {
        return !Sql.query(connection, "SELECT 1 FROM hub_process WHERE id = ?", row -> true, id).isEmpty();
    }

    /** The URL by which this process knows the database, without parameters: a password may be among those. */
    public String url() throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            return connection.getMetaData().getURL().split("[?;]", 2)[0];
        }
    }

    public ClusterVersions.Status versions() throws SQLException {
        return new ClusterVersions(dataSource).status();
    }

    /** In the order in which they started. */
    public List<Row> all() throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            return all(connection);
        }
    }

    private static List<Row> all(Connection connection) throws SQLException {
        return Sql.query(connection, "SELECT id, address, stage, " + silence(connection) + ", deaf, heard_at "
                + "FROM hub_process ORDER BY started_at, id",
                row -> new Row(row.getString(1), row.getString(2),
                        row.getBoolean(5) ? Stage.DEAF : Stage.valueOf(row.getString(3)),
                        Duration.ofMillis((long) (row.getDouble(4) * 1000)), row.getTimestamp(6).toInstant()));
    }

    /**
     * Says that this process is there, and frees what frozen ones keep from it.
     *
     * @return false when others go on without this process, which must end: its row is gone
     */
    public boolean heard(String id, Stage stage) throws SQLException {
        return heard(id, stage, Optional.empty());
    }

    /** @param seen by that process. A database that lacks it hears nothing: a heartbeat would vouch for it */
    public boolean heard(String id, Stage stage, Optional<Epoch.Seen> seen) throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            Dialect.of(connection).endHalfSent(connection);
            if (seen.isPresent() && !Epoch.follows(connection, seen.get())) {
                return isListed(connection, id);
            }
            // Processes of the version before know two stages only.
            boolean deaf = stage == Stage.DEAF;
            // A heartbeat of its start that was given up may arrive only now: a member stays one.
            return Sql.update(connection, "UPDATE hub_process SET heard_at = CURRENT_TIMESTAMP, "
                    + "stage = CASE WHEN stage = 'STARTING' THEN CAST(? AS VARCHAR) ELSE stage END, deaf = ? "
                    + "WHERE id = ?", (deaf ? Stage.MEMBER : stage).name(), deaf, id) == 1;
        }
    }

    /** See {@link Epoch#follows}. */
    public boolean follows(Epoch.Seen seen) throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            return Epoch.follows(connection, seen);
        }
    }

    /** This process has ended. */
    public void gone(String id) throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            delete(connection, id);
        }
    }
}
