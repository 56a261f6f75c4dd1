package lnhub.persistence.tables;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;

/**
 * Creates the tables and brings older ones up to date: numbered SQL files, each applied once and recorded in
 * {@code hub_schema}. A file that was released is never edited; the next change is the next file.
 */
public final class Schema {
    private static final List<String> MIGRATIONS = List.of("001-journal.sql", "002-hub.sql", "003-operator.sql",
            "004-epoch.sql", "005-revoked.sql", "006-wallet.sql", "007-process.sql", "008-fence.sql",
            "009-history.sql", "010-gap.sql", "011-macaroon.sql", "012-ledger.sql",
            "013-wallet-transactions.sql", "014-success.sql", "015-learned.sql", "016-deaf.sql",
            "017-inbound.sql", "018-program.sql", "019-snapshot.sql", "020-writer.sql", "021-deletion.sql",
            "022-replacement.sql", "023-runs.sql", "024-accepted.sql", "025-backlog.sql");

    /** The version this build writes. */
    public static final int VERSION = MIGRATIONS.size();

    /** From this version on the processes that run are listed. */
    private static final int WITH_PROCESSES = MIGRATIONS.indexOf("007-process.sql") + 1;

    /** Any number; two nodes that start at once take turns on it. */
    private static final long MIGRATION_LOCK = 0x6c6e687562L;

    private Schema() {
    }

    /**
     * Safe to call at every start and by several nodes at once.
     *
     * @throws IllegalStateException when a newer build has already changed the tables, or an older one runs on them
     */
    public static void migrate(DataSource dataSource) throws SQLException {
        migrate(dataSource, VERSION);
    }

    /** To a certain version, so that tests can start from an older one. */
    static void migrate(DataSource dataSource, int version) throws SQLException {
        int current = Sql.transaction(dataSource, Schema::takeTurn);
        if (current >= version) {
            return;
        }
        Duration dead = concernsProcesses(current, version) ? new Processes(dataSource).awaitSilent() : Processes.DEAD;
        Sql.transaction(dataSource, connection -> Dialect.of(connection).changeTables(connection, same -> {
            migrate(same, version, dead);
            return null;
        }));
    }

    private static boolean concernsProcesses(int current, int version) {
        return current >= WITH_PROCESSES && current < version;
    }

    /** @return the version that the tables have, until the transaction ends */
    private static int takeTurn(Connection connection) throws SQLException {
        // A large table may take its time, and another process its turn.
        connection.setNetworkTimeout(Runnable::run, 0);
        Dialect.of(connection).takeTurn(connection, MIGRATION_LOCK);
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE IF NOT EXISTS hub_schema (version INTEGER PRIMARY KEY, "
                    + "name VARCHAR(100) NOT NULL, "
                    + "applied TIMESTAMP WITH TIME ZONE DEFAULT CURRENT_TIMESTAMP NOT NULL)");
        }
        return current(connection);
    }

    private static void migrate(Connection connection, int version, Duration dead) throws SQLException {
        int current = takeTurn(connection);
        if (concernsProcesses(current, version)) {
            Processes.requireNone(connection, dead);
            // No heartbeat does it now, and a table cannot be changed under a frozen one's transaction.
            Dialect.of(connection).endHalfSent(connection);
        }
        for (int next = current + 1; next <= version; next++) {
            apply(connection, Dialect.of(connection), next);
        }
    }

    private static void apply(Connection connection, Dialect dialect, int version) throws SQLException {
        String name = MIGRATIONS.get(version - 1);
        try (Statement statement = connection.createStatement()) {
            // H2 commits after each DDL statement, so its files say IF NOT EXISTS and can be applied again.
            for (String sql : read(dialect.folder() + "/" + name).split(";\\s*\\R")) {
                if (!sql.isBlank()) {
                    statement.execute(sql);
                }
            }
        }
        try (PreparedStatement insert = connection.prepareStatement(
                "INSERT INTO hub_schema (version, name) VALUES (?, ?)")) {
            insert.setInt(1, version);
            insert.setString(2, name);
            insert.executeUpdate();
        }
    }

    /** @throws IllegalStateException when it is a newer build's */
    static int current(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT COALESCE(MAX(version), 0) FROM hub_schema")) {
            row.next();
            int current = row.getInt(1);
            if (current > VERSION) {
                throw new IllegalStateException("the database has schema version " + current
                        + ", this build knows up to " + VERSION + ": a newer build has used it; run that one");
            }
            return current;
        }
    }

    /** When the first tables were made, in milliseconds since 1970: the same in all backups and standbys. */
    public static long madeAt(DataSource dataSource) throws SQLException {
        return Sql.query(dataSource, "SELECT applied FROM hub_schema WHERE version = 1",
                row -> row.getTimestamp(1).getTime()).getFirst();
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
