package lnhub.node.lnd.records;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Queries of lnd's native SQL tables. */
record NativeSql(Connection sql) {
    private static final int FETCH_ROWS = 1_000;

    interface Row<T> {
        T read(ResultSet row) throws SQLException, IOException;
    }

    /** Asked first, because on PostgreSQL a failed query ends the transaction. @param schema empty for the default */
    boolean hasTable(Optional<String> schema, String table) throws IOException {
        try (ResultSet tables = sql.getMetaData().getTables(null, schema.orElse(sql.getSchema()), table, null)) {
            return tables.next();
        } catch (SQLException failed) {
            throw new IOException("cannot list lnd's native SQL tables: " + failed.getMessage(), failed);
        }
    }

    /** @param name of what is read, for the error */
    <T> List<T> query(String name, String query, Row<T> reader, Object... parameters) throws IOException {
        try (PreparedStatement statement = sql.prepareStatement(query)) {
            statement.setFetchSize(FETCH_ROWS);
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            List<T> all = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    all.add(reader.read(rows));
                }
            }
            return all;
        } catch (SQLException failed) {
            throw new IOException("cannot read lnd's record " + name + ": " + failed.getMessage(), failed);
        } catch (IllegalArgumentException invalid) {
            throw Fields.damaged(name, invalid.getMessage());
        }
    }
}
