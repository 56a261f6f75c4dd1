package lnhub.node.lnd.store;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import lnhub.protocol.units.Bytes;

/** A bucket in lnd's key-value table: the rows with one {@code parent_id}. A row without a value is a bucket. */
final class SqlBucket implements Bucket {
    private static final int FETCH_ROWS = 1_000;

    private final Connection connection;
    private final String database;
    private final String table;
    private final OptionalLong id;

    private interface RowVisitor {
        void visit(ResultSet row) throws IOException, SQLException;
    }

    private SqlBucket(Connection connection, String database, String table, OptionalLong id) {
        this.connection = connection;
        this.database = database;
        this.table = table;
        this.id = id;
    }

    /**
     * @param connection in a transaction: otherwise PostgreSQL's driver holds a whole result in memory
     * @param database its name in errors
     */
    static Bucket root(Connection connection, String database, String table) {
        return new SqlBucket(connection, database, table, OptionalLong.empty());
    }

    @Override
    public Optional<Bytes> get(Bytes key) throws IOException {
        List<Bytes> found = new ArrayList<>();
        select("value", "value IS NOT NULL", Optional.of(key), row -> found.add(bytes(row, 1)));
        return found.stream().findFirst();
    }

    @Override
    public Optional<Bucket> bucket(Bytes key) throws IOException {
        List<Bucket> found = new ArrayList<>();
        select("id", "value IS NULL", Optional.of(key),
                row -> found.add(new SqlBucket(connection, database, table, OptionalLong.of(row.getLong(1)))));
        return found.stream().findFirst();
    }

    @Override
    public void forEach(Visitor visitor) throws IOException {
        select("key, value", "value IS NOT NULL", Optional.empty(), row -> visitor.visit(bytes(row, 1), bytes(row, 2)));
    }

    @Override
    public List<Bytes> bucketKeys() throws IOException {
        List<Bytes> keys = new ArrayList<>();
        select("key", "value IS NULL", Optional.empty(), row -> keys.add(bytes(row, 1)));
        return keys;
    }

    private void select(String columns, String condition, Optional<Bytes> key, RowVisitor visitor) throws IOException {
        String sql = "SELECT " + columns + " FROM " + table + " WHERE parent_id "
                + (id.isPresent() ? "= " + id.getAsLong() : "IS NULL") + " AND " + condition
                + (key.isPresent() ? " AND key = ?" : " ORDER BY key");
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setFetchSize(FETCH_ROWS);
            if (key.isPresent()) {
                statement.setBytes(1, key.get().unsafeArray());
            }
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    visitor.visit(rows);
                }
            }
        } catch (SQLException failed) {
            throw new IOException(database + " cannot be read: " + failed.getMessage(), failed);
        }
    }

    private static Bytes bytes(ResultSet row, int column) throws SQLException {
        byte[] bytes = row.getBytes(column);
        if (bytes == null) {
            throw new SQLException("it is damaged: a row lacks its key or value");
        }
        return Bytes.wrap(bytes);
    }
}
