package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import javax.sql.DataSource;

/** The few lines around every statement. */
public final class Sql {
    public interface Work<T> {
        T in(Connection connection) throws SQLException;
    }

    interface Row<T> {
        T read(ResultSet row) throws SQLException;
    }

    private Sql() {
    }

    /** All of it or nothing. */
    static <T> T transaction(DataSource dataSource, Work<T> work) throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            return transaction(connection, work);
        }
    }

    public static <T> T transaction(Connection connection, Work<T> work) throws SQLException {
        try (Open _ = new Open(connection)) {
            connection.setAutoCommit(false);
            T result = work.in(connection);
            connection.commit();
            connection.setAutoCommit(true);
            return result;
        }
    }

    /** A transaction. Where the connection has broken, to end it fails too, and that must not hide why. */
    private record Open(Connection connection) implements AutoCloseable {
        @Override
        public void close() throws SQLException {
            if (!connection.getAutoCommit()) {
                connection.rollback();
                connection.setAutoCommit(true);
            }
        }
    }

    static <T> List<T> query(DataSource dataSource, String sql, Row<T> row, Object... parameters) throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            return query(connection, sql, row, parameters);
        }
    }

    static <T> List<T> query(Connection connection, String sql, Row<T> row, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            try (ResultSet rows = statement.executeQuery()) {
                List<T> results = new ArrayList<>();
                while (rows.next()) {
                    results.add(row.read(rows));
                }
                return List.copyOf(results);
            }
        }
    }

    public static int update(Connection connection, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            return statement.executeUpdate();
        }
    }

    /** One statement for each of the rows, sent together. @param parameters of the statement for a row */
    static <T> int[] batch(Connection connection, String sql, List<T> rows, Function<T, List<?>> parameters)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (T row : rows) {
                bind(statement, parameters.apply(row).toArray());
                statement.addBatch();
            }
            return statement.executeBatch();
        }
    }

    /**
     * Adds a row with these values, in the order of the table's columns, or replaces the one with the same key.
     *
     * @return false when a row with a newer revision is there and stays
     */
    static boolean put(Connection connection, Table table, Object... values) throws SQLException {
        return update(connection, Dialect.of(connection).put(table), values) == 1;
    }

    /** @return whether it was added, and no row with the same key was there */
    static boolean insertIfAbsent(Connection connection, Table table, Object... values) throws SQLException {
        return update(connection, Dialect.of(connection).insertIfAbsent(table), values) == 1;
    }

    static boolean exists(Connection connection, Table table) throws SQLException {
        return !query(connection, "SELECT 1 FROM information_schema.tables WHERE table_schema = CURRENT_SCHEMA "
                + "AND LOWER(table_name) = ?", row -> true, table.name()).isEmpty();
    }

    static void bind(PreparedStatement statement, Object... parameters) throws SQLException {
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
    }

    /** @throws IllegalArgumentException when more rows are asked for than one answer may have */
    static void requireLimit(int limit, int largest) {
        if (limit < 1 || limit > largest) {
            throw new IllegalArgumentException("asked for " + limit + " rows; allowed are 1 to " + largest);
        }
    }
}
