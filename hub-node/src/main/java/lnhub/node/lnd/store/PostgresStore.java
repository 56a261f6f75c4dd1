package lnhub.node.lnd.store;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** lnd's tables in a PostgreSQL database, read in one transaction. */
final class PostgresStore implements Store {
    /** A session is listed for a moment after its client has gone. */
    private static final int SESSION_POLLS = 10;
    private static final long POLL_MILLIS = 100;

    private final String name;
    private final Connection connection;
    private final boolean hasWallet;

    PostgresStore(PostgresDsn dsn, boolean exclusive, Resources resources) throws IOException {
        name = dsn.toString();
        try {
            connection = resources.add(dsn.connect());
            // The transaction stays open while the operator answers questions.
            execute("SET idle_in_transaction_session_timeout = 0; SET statement_timeout = 0;"
                    + " SET lock_timeout = '10s'; SET synchronous_commit = on");
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            connection.setReadOnly(!exclusive);
            if (!hasTable("channeldb_kv")) {
                throw new IOException(name + " has no table channeldb_kv, so it is not lnd's: check the DSN");
            }
            hasWallet = hasTable("walletdb_kv");
            if (exclusive) {
                // Before the lock too, which would stall a running lnd.
                requireNoOtherSession();
                connection.setAutoCommit(false);
                lock();
                requireNoOtherSession();
            } else {
                connection.setAutoCommit(false);
                // The snapshot begins with the first query.
                execute("SELECT 1");
            }
        } catch (SQLException failed) {
            throw new IOException(name + " cannot be opened: " + failed.getMessage(), failed);
        }
    }

    /** An lnd that starts now waits at its CREATE INDEX IF NOT EXISTS, before it looks for the tombstone. */
    private void lock() throws SQLException {
        execute("LOCK TABLE channeldb_kv" + (hasWallet ? ", walletdb_kv" : "") + " IN EXCLUSIVE MODE");
    }

    private void requireNoOtherSession() throws IOException, SQLException {
        for (int poll = 1; true; poll++) {
            execute("SELECT pg_stat_clear_snapshot()");
            // Autovacuum has no user. backend_type would say so too, but is hidden for other users' sessions.
            List<String> others = strings("SELECT DISTINCT usename FROM pg_stat_activity"
                    + " WHERE datname = current_database() AND pid <> pg_backend_pid() AND usesysid IS NOT NULL");
            if (others.isEmpty()) {
                return;
            }
            if (poll == SESSION_POLLS) {
                throw new IOException("lnd is running, or another program is connected to " + name + " (as "
                        + String.join(", ", others) + "): stop it");
            }
            try {
                Thread.sleep(POLL_MILLIS);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while others were connected to " + name);
            }
        }
    }

    private boolean hasTable(String table) throws SQLException {
        return !strings("SELECT 1 WHERE to_regclass('" + table + "') IS NOT NULL").isEmpty();
    }

    private List<String> strings(String query) throws SQLException {
        try (Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(query)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        }
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public Bucket channels() {
        return SqlBucket.root(connection, name, "channeldb_kv");
    }

    @Override
    public Optional<Bucket> wallet() {
        return hasWallet ? Optional.of(SqlBucket.root(connection, name, "walletdb_kv")) : Optional.empty();
    }

    @Override
    public Optional<Connection> nativeSql() {
        return Optional.of(connection);
    }

    @Override
    public void setTombstone(Optional<String> text) throws IOException {
        try {
            if (text.isPresent()) {
                // lnd looks for the tombstone only at its start, and a running one may have been reconnecting.
                requireNoOtherSession();
            }
            Tombstone.write(connection, text);
            connection.commit();
            lock();
        } catch (SQLException failed) {
            throw new IOException(name + " cannot be written: " + failed.getMessage(), failed);
        }
    }
}
