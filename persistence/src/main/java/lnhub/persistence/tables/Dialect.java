package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.mvstore.MVStore;

/**
 * The databases that are supported, and all that is said differently to each. Another one is another constant here, a
 * folder with its migrations, and what Akka's journal has to know of it in
 * {@link lnhub.persistence.journal.JournalConfig}. Every other statement is one that all of them take.
 *
 * <p>It needs a JDBC driver, a Slick profile, enforced primary keys and triggers that run after an insert: the last two
 * keep a channel to a single writer. Name it as a value of {@code hub.journal.kind} in NodeConfig, HubNode and
 * reference.conf, and add it to TestDatabase, so that the tests of tables and journal run against it.
 */
public enum Dialect {
    /** Embedded: one process at a time. */
    H2("H2", Duration.ofMillis(200)) {
        /** As the time after which commits are written. */
        private static final int NOT_BY_ITSELF = -1;

        @Override
        String insertIfAbsent(Table table) {
            return merge(table, "");
        }

        @Override
        String put(Table table) {
            return merge(table, "WHEN MATCHED" + (table.hasRevision() ? " AND old.revision <= added.revision" : "")
                    + " THEN UPDATE SET " + each(table.values(), column -> column + " = added." + column) + " ");
        }

        @Override
        String add(Table table) {
            return merge(table, "WHEN MATCHED THEN UPDATE SET "
                    + each(table.values(), column -> column + " = old." + column + " + added." + column) + " ");
        }

        private String merge(Table table, String whenMatched) {
            return "MERGE INTO " + table.name() + " AS old USING (VALUES ("
                    + each(table.types(), type -> "CAST(? AS " + type + ")") + ")) AS added (" + table.list() + ") ON "
                    + table.key().stream().map(column -> "old." + column + " = added." + column)
                            .collect(Collectors.joining(" AND "))
                    + " " + whenMatched + "WHEN NOT MATCHED THEN INSERT (" + table.list() + ") VALUES ("
                    + each(table.columns(), column -> "added." + column) + ")";
        }

        @Override
        String keepRows() {
            return "FOR UPDATE";
        }

        @Override
        void takeTurn(Connection connection, long lock) {
            // There is nobody else.
        }

        /**
         * It commits after each change of a table, and within one: a table is altered by dropping it and renaming its
         * copy. So these commits stay in memory, as far as they fit, and get into the file together. No
         * connection is opened meanwhile: each sets the delay anew, from the URL.
         */
        @Override
        synchronized <T> T changeTables(Connection connection, Sql.Work<T> work) throws SQLException {
            SessionLocal session = session(connection);
            MVStore store = store(connection);
            session.getDatabase().setExclusiveSession(session, false);
            int delay = store.getAutoCommitDelay();
            store.setAutoCommitDelay(NOT_BY_ITSELF);
            try {
                return work.in(connection);
            } finally {
                store.setAutoCommitDelay(delay);
                session.getDatabase().unsetExclusiveSession(session);
            }
        }

        @Override
        String now() {
            return "CURRENT_TIMESTAMP";
        }

        @Override
        void endHalfSent(Connection connection) {
            // Nor a network.
        }

        @Override
        void endFrozenAppends(Connection connection) {
            // Nor other processes.
        }

        @Override
        List<String> otherLogins(Connection connection) {
            return List.of();
        }

        /** It is a commit too. */
        @Override
        void compact(Connection connection) throws SQLException {
            connection.setAutoCommit(false);
            try {
                EmbeddedFile.compact(store(connection));
            } finally {
                connection.setAutoCommit(true);
            }
        }

        @Override
        boolean has(Durability.Risk risk, Connection connection) {
            return risk == Durability.Risk.EMBEDDED;
        }
    },

    POSTGRESQL("PostgreSQL", Duration.ofSeconds(10)) {
        /** Whoever may not see their states sees at least that there are more standbys than a commit waits for. */
        private static final String LATE_STANDBY = """
                SELECT 1 FROM pg_stat_replication WHERE sync_state IN ('async', 'potential')
                OR (SELECT COUNT(*) FROM pg_stat_replication) > COALESCE(CAST(
                    SUBSTRING(current_setting('synchronous_standby_names') FROM '([0-9]+) *[(]') AS INTEGER), 1)
                OR current_setting('synchronous_standby_names') = ''
                """;

        @Override
        String insertIfAbsent(Table table) {
            return insert(table) + "NOTHING";
        }

        @Override
        String put(Table table) {
            return insert(table) + "UPDATE SET " + each(table.values(), column -> column + " = excluded." + column)
                    + (table.hasRevision() ? " WHERE old.revision <= excluded.revision" : "");
        }

        @Override
        String add(Table table) {
            return insert(table) + "UPDATE SET "
                    + each(table.values(), column -> column + " = old." + column + " + excluded." + column);
        }

        private String insert(Table table) {
            return "INSERT INTO " + table.name() + " AS old (" + table.list() + ") VALUES ("
                    + each(table.columns(), column -> "?") + ") ON CONFLICT (" + String.join(", ", table.key())
                    + ") DO ";
        }

        @Override
        String keepRows() {
            return "FOR SHARE";
        }

        @Override
        void takeTurn(Connection connection, long lock) throws SQLException {
            try (Statement statement = connection.createStatement()) {
                statement.execute("SELECT pg_advisory_xact_lock(" + lock + ")");
            }
        }

        /** Less than deadlock_timeout, after which the server might end a channel's transaction instead. */
        @Override
        void waitBrieflyForLocks(Connection connection) throws SQLException {
            Sql.update(connection, "SET LOCAL lock_timeout = '300ms'");
        }

        /** Its planner takes a range of a key's second column for scattered rows, and would scan the whole table. */
        @Override
        void planForRangeSums(Connection connection) throws SQLException {
            Sql.update(connection, "SET LOCAL enable_seqscan = off");
            Sql.update(connection, "SET LOCAL work_mem = '32MB'");
            Sql.update(connection, "SET LOCAL max_parallel_workers_per_gather = 0");
        }

        @Override
        String now() {
            return "statement_timestamp()";
        }

        @Override
        void endHalfSent(Connection connection) throws SQLException {
            Sql.query(connection, "SELECT pg_terminate_backend(pid) FROM pg_stat_activity "
                    + "WHERE datname = current_database() AND usename = current_user AND state = 'active' "
                    + "AND wait_event = 'ClientRead' AND query ~* '^(insert|update)' "
                    + "AND state_change < CURRENT_TIMESTAMP - INTERVAL '7 seconds'", row -> row.getBoolean(1));
        }

        @Override
        void endFrozenAppends(Connection connection) throws SQLException {
            Sql.query(connection, "SELECT pg_terminate_backend(pid) FROM pg_stat_activity "
                    + "WHERE datname = current_database() AND usename = current_user AND xact_start IS NOT NULL "
                    + "AND wait_event = 'ClientRead' AND query ~* '^insert into \"?event_journal' "
                    + "AND state_change < statement_timestamp() - INTERVAL '3 seconds'", row -> row.getBoolean(1));
        }

        /** Every role may read these columns of every session. */
        @Override
        List<String> otherLogins(Connection connection) throws SQLException {
            return Sql.query(connection, "SELECT DISTINCT usename FROM pg_stat_activity "
                    + "WHERE datname = current_database() AND usename <> session_user "
                    + "AND application_name = current_setting('application_name') "
                    + "AND (SELECT count(*) FROM pg_user WHERE usesuper AND pg_user.usename "
                    + "IN (pg_stat_activity.usename, session_user)) < 2", row -> row.getString(1));
        }

        /** The server looks by itself once a minute: the table then stays as large as what is written in that time. */
        @Override
        void compact(Connection connection) throws SQLException {
            // One that is given up begins anew, with a table that has grown meanwhile. The pool sets this back.
            connection.setNetworkTimeout(Runnable::run, (int) Duration.ofMinutes(10).toMillis());
            try (Statement statement = connection.createStatement()) {
                statement.execute("VACUUM (SKIP_LOCKED, TRUNCATE FALSE) event_journal");
            }
        }

        @Override
        boolean has(Durability.Risk risk, Connection connection) throws SQLException {
            String query = switch (risk) {
                case FSYNC -> "SELECT 1 WHERE current_setting('fsync') = 'off'";
                case FULL_PAGE_WRITES -> "SELECT 1 WHERE current_setting('full_page_writes') = 'off'";
                case SYNCHRONOUS_COMMIT ->
                        "SELECT 1 WHERE current_setting('synchronous_commit') NOT IN ('on', 'remote_apply')";
                case STANDBY -> LATE_STANDBY;
                case EMBEDDED -> "SELECT 1 WHERE FALSE";
            };
            return !Sql.query(connection, query, row -> true).isEmpty();
        }
    };

    /** What the database's driver calls it. */
    private final String product;
    private final Duration compactionPause;

    Dialect(String product, Duration compactionPause) {
        this.product = product;
        this.compactionPause = compactionPause;
    }

    /** @throws SQLException also when it is a database that is not supported */
    static Dialect of(Connection connection) throws SQLException {
        String product = connection.getMetaData().getDatabaseProductName();
        for (Dialect dialect : values()) {
            if (dialect.product.equals(product)) {
                return dialect;
            }
        }
        throw new SQLException("this is " + product + "; supported are "
                + each(List.of(values()), dialect -> dialect.product));
    }

    /** Adds a row with a value for each column, and changes nothing when one with that key is there. */
    abstract String insertIfAbsent(Table table);

    /** Adds a row or replaces the one with that key, unless that has a newer revision. */
    abstract String put(Table table);

    /** Adds a row, or adds its values to those of the row with that key. */
    abstract String add(Table table);

    /** The end of a SELECT whose rows nobody may change until the transaction ends. */
    abstract String keepRows();

    /** Waits for the other processes that have asked for the same lock; it is given back when the transaction ends. */
    abstract void takeTurn(Connection connection, long lock) throws SQLException;

    /** Within a transaction: a process that is killed leaves all of these changes or none. */
    <T> T changeTables(Connection connection, Sql.Work<T> work) throws SQLException {
        return work.in(connection);
    }

    /** Until the transaction ends, a statement fails that waits for a lock for longer than payments should. */
    void waitBrieflyForLocks(Connection connection) throws SQLException {
        // Where only one process runs, nobody holds one.
    }

    /** Until the transaction ends, ranges are read by their index and grouped in memory, on one core. */
    void planForRangeSums(Connection connection) throws SQLException {
        // H2 does so by itself.
    }

    /** Whether it has failed for {@link #waitBrieflyForLocks}: PostgreSQL's lock_not_available. */
    static boolean isLockTimeout(SQLException failed) {
        return "55P03".equals(failed.getSQLState());
    }

    /** When a statement began, perhaps long after its transaction, whose time CURRENT_TIMESTAMP is. */
    abstract String now();

    /**
     * Ends transactions of processes that were frozen while they sent a batch or a long row. Others may wait for their
     * locks, and to the database's own timeouts such a connection is busy, not idle.
     */
    abstract void endHalfSent(Connection connection) throws SQLException;

    /**
     * Ends the appends that have not gone on for as long as it takes to miss a process, at once. Its successor writes
     * the same keys next, and while one append waits Akka tells no entity of that process of a later one.
     */
    abstract void endFrozenAppends(Connection connection) throws SQLException;

    /** See {@link SameLogin}. */
    abstract List<String> otherLogins(Connection connection) throws SQLException;

    /** Gives back room in which nothing is needed any more, see {@link Compaction}. */
    abstract void compact(Connection connection) throws SQLException;

    Duration compactionPause() {
        return compactionPause;
    }

    static MVStore store(Connection connection) throws SQLException {
        return session(connection).getDatabase().getStore().getMvStore();
    }

    private static SessionLocal session(Connection connection) throws SQLException {
        return (SessionLocal) connection.unwrap(JdbcConnection.class).getSession();
    }

    /** See {@link Durability}. */
    abstract boolean has(Durability.Risk risk, Connection connection) throws SQLException;

    /** Where its migrations are. */
    String folder() {
        return name().toLowerCase(Locale.ROOT);
    }

    private static <T> String each(List<T> items, Function<T, String> text) {
        return items.stream().map(text).collect(Collectors.joining(", "));
    }
}
