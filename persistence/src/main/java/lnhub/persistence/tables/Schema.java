package lnhub.persistence.tables;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * Creates the tables and brings older ones up to date: numbered SQL files, each applied once and recorded in
 * {@code hub_schema}. A file that was released is never edited; the next change is the next file.
 */
public final class Schema {
    /** The version this build writes. */
    public static final int VERSION = Release.OWN.migrations().size();
    /** From this version on the processes that run are listed. */
    private static final int WITH_PROCESSES = Release.OWN.migrations().indexOf("007-process.sql") + 1;
    private static final int TRIES_BESIDE_OTHERS = 20;
    private static final Duration BETWEEN_TRIES = Duration.ofSeconds(1);
    /** Any number; two nodes that start at once take turns on it. */
    private static final long MIGRATION_LOCK = 0x6c6e687562L;

    private Schema() {
    }

    /** @param committed the cluster version */
    private record Found(int schema, int committed) {
        /** Whether the processes that run may go on while that release migrates, and beside it. */
        boolean suits(Release release) {
            return committed >= release.oldestClusterVersion();
        }
    }

    /**
     * Safe to call at every start and by several nodes at once. The release before this one keeps running, since
     * migrations only add. Any older one must have stopped, and cannot come back.
     *
     * @throws IllegalStateException when a newer release is committed, or a release runs that is too old for this one
     */
    public static void migrate(DataSource dataSource) throws SQLException {
        migrate(dataSource, Release.OWN);
    }

    /** To a certain version, so that tests can start from an older one. */
    static void migrate(DataSource dataSource, int version) throws SQLException {
        migrate(dataSource, new Release(ClusterVersions.NONE, Release.OWN.migrations().subList(0, version)));
    }

    static void migrate(DataSource dataSource, Release release) throws SQLException {
        Found found = Sql.transaction(dataSource, connection -> takeTurn(connection, release));
        if (!found.suits(release)) {
            migrateAlone(dataSource, release,
                    found.schema >= WITH_PROCESSES ? new Processes(dataSource).awaitSilent() : Processes.DEAD);
        } else if (found.schema < release.migrations().size()) {
            migrateBesideOthers(dataSource, release);
        }
    }

    private static void migrateAlone(DataSource dataSource, Release release, Duration dead) throws SQLException {
        changeTables(dataSource, connection -> {
            Found found = takeTurn(connection, release);
            if (found.suits(release)) {
                // Another process of this release was faster.
                return apply(connection, found, release);
            }
            if (found.schema >= WITH_PROCESSES) {
                Processes.requireNone(connection, dead);
                // No heartbeat does it now, and a table cannot be changed under a frozen one's transaction.
                Dialect.of(connection).endHalfSent(connection);
            }
            apply(connection, found, release);
            if (release.clusterVersion() != ClusterVersions.NONE) {
                ClusterVersions.raise(connection, release.clusterVersion());
            }
            return null;
        });
    }

    /** While a migration waits for a table, all who want that table wait behind it. So it gives way and tries again. */
    private static void migrateBesideOthers(DataSource dataSource, Release release) throws SQLException {
        for (int tries = 1; true; tries++) {
            try {
                changeTables(dataSource, connection -> {
                    Found found = takeTurn(connection, release);
                    Dialect.of(connection).waitBrieflyForLocks(connection);
                    return apply(connection, found, release);
                });
                return;
            } catch (SQLException failed) {
                if (!Dialect.isLockTimeout(failed)) {
                    throw failed;
                }
                if (tries == TRIES_BESIDE_OTHERS) {
                    throw new IllegalStateException("the tables cannot be migrated while a long transaction, such as a"
                            + " dump, uses them; nothing was changed: start again when it has ended", failed);
                }
                LockSupport.parkNanos(BETWEEN_TRIES.toNanos());
            }
        }
    }

    private static void changeTables(DataSource dataSource, Sql.Work<Void> work) throws SQLException {
        Sql.transaction(dataSource, connection -> Dialect.of(connection).changeTables(connection, work));
    }

    /** @return what the database has, until the transaction ends */
    private static Found takeTurn(Connection connection, Release release) throws SQLException {
        // A large table may take its time, and another process its turn.
        connection.setNetworkTimeout(Runnable::run, 0);
        Dialect.of(connection).takeTurn(connection, MIGRATION_LOCK);
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE IF NOT EXISTS hub_schema (version INTEGER PRIMARY KEY, "
                    + "name VARCHAR(100) NOT NULL, "
                    + "applied TIMESTAMP WITH TIME ZONE DEFAULT CURRENT_TIMESTAMP NOT NULL)");
        }
        int schema = current(connection);
        return new Found(schema, ClusterVersions.admit(connection, schema, release));
    }

    private static Void apply(Connection connection, Found found, Release release) throws SQLException {
        for (int next = found.schema + 1; next <= release.migrations().size(); next++) {
            apply(connection, Dialect.of(connection), next, release.migrations().get(next - 1));
        }
        return null;
    }

    private static void apply(Connection connection, Dialect dialect, int version, String name) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            // H2 commits after each DDL statement, so its files say IF NOT EXISTS and can be applied again.
            for (String sql : statements(dialect, name)) {
                statement.execute(sql);
            }
        }
        try (PreparedStatement insert = connection.prepareStatement(
                "INSERT INTO hub_schema (version, name) VALUES (?, ?)")) {
            insert.setInt(1, version);
            insert.setString(2, name);
            insert.executeUpdate();
        }
    }

    /** Higher than this build's while the next release is on trial. */
    static int current(Connection connection) throws SQLException {
        return Sql.query(connection, "SELECT COALESCE(MAX(version), 0) FROM hub_schema", row -> row.getInt(1))
                .getFirst();
    }

    /** When the first tables were made, in milliseconds since 1970: the same in all backups and standbys. */
    public static long madeAt(DataSource dataSource) throws SQLException {
        return Sql.query(dataSource, "SELECT applied FROM hub_schema WHERE version = 1",
                row -> row.getTimestamp(1).getTime()).getFirst();
    }

    static List<String> statements(Dialect dialect, String name) {
        return Stream.of(read(dialect.folder() + "/" + name).split(";\\s*\\R"))
                .filter(sql -> !sql.isBlank()).toList();
    }

    private static String read(String file) {
        try (InputStream stream = Schema.class.getResourceAsStream("/lnhub/persistence/schema/" + file)) {
            if (stream == null) {
                throw new IllegalStateException("the migration " + file + " is missing from this build");
            }
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IllegalStateException("the migration " + file + " cannot be read", e);
        }
    }
}
