package lnhub.node.signer.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One connection to the signer's database, for one thread. Statements run in a transaction until {@link #commit}. */
final class Session implements AutoCloseable {
    private static final int FETCHED_ROWS = 256;

    private final Database database;
    private final Connection connection;
    private final Map<String, PreparedStatement> prepared = new HashMap<>();
    private final StringBuilder deferred = new StringBuilder();
    private final List<Object> deferredParameters = new ArrayList<>();

    interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    Session(Database database) throws SQLException {
        this.database = database;
        this.connection = database.connect();
        connection.setAutoCommit(false);
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
    }

    boolean isPostgresql() {
        return database.isPostgresql();
    }

    boolean hasTable(String name) throws SQLException {
        return !query(_ -> true, "SELECT 1 FROM information_schema.tables WHERE table_schema = current_schema"
                + " AND lower(table_name) = ?", name).isEmpty();
    }

    /** @return how many rows it has changed */
    int update(String sql, Object... parameters) throws SQLException {
        return prepare(sql, parameters).executeUpdate();
    }

    /** Once for each set of parameters, in one round trip. */
    void updateEach(String sql, List<Object[]> parameters) throws SQLException {
        for (Object[] each : parameters) {
            prepare(sql, each).addBatch();
        }
        prepare(sql).executeBatch();
    }

    /** It is sent together with the commit, since each answer waits for the round trips. */
    void defer(String sql, Object... parameters) {
        deferred.append(sql).append("; ");
        deferredParameters.addAll(List.of(parameters));
    }

    /** Ends the transaction, which must have changed nothing. */
    <T> List<T> query(RowReader<T> reader, String sql, Object... parameters) throws SQLException {
        List<T> read = new ArrayList<>();
        try (ResultSet rows = prepare(sql, parameters).executeQuery()) {
            while (rows.next()) {
                read.add(reader.read(rows));
            }
        }
        connection.commit();
        return read;
    }

    /** Returns when the transaction is on the disk. */
    void commit() throws SQLException {
        PreparedStatement last = prepare(deferred + "COMMIT", deferredParameters.toArray());
        deferred.setLength(0);
        deferredParameters.clear();
        last.execute();
        if (!isPostgresql()) {
            // H2 has written its file by now, but has not flushed it.
            prepare("CHECKPOINT SYNC").execute();
        }
    }

    private PreparedStatement prepare(String sql, Object... parameters) throws SQLException {
        PreparedStatement statement = prepared.get(sql);
        if (statement == null) {
            statement = connection.prepareStatement(sql);
            statement.setFetchSize(FETCHED_ROWS);
            prepared.put(sql, statement);
        }
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
        return statement;
    }

    /** Rolls back what is not committed. */
    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
