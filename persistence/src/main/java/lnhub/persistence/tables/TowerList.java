package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import lnhub.protocol.crypto.PublicKey;

/** The watchtowers that the operator has added through the API, with a row for each address. */
public final class TowerList {
    /** Calls at the same moment may each add one more. */
    public static final int MAX_ROWS = 100;

    private static final Table TABLE = Table.of("tower",
            "tower_id VARBINARY(33), host VARCHAR(255), port INTEGER, active BOOLEAN", "tower_id", "host", "port");

    private final DataSource dataSource;

    /** @param active false once it is removed or deactivated, and is only listed for its sessions */
    public record Row(PublicKey id, String host, int port, boolean active) {
    }

    public TowerList(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    public List<Row> all() throws SQLException {
        return Sql.query(dataSource, "SELECT " + TABLE.list() + " FROM tower ORDER BY tower_id, host, port",
                row -> new Row(PublicKey.wrap(row.getBytes(1)), row.getString(2), row.getInt(3), row.getBoolean(4)));
    }

    /** Adds the address, and makes the tower active. */
    public void add(PublicKey id, String host, int port) throws SQLException {
        Sql.transaction(dataSource, connection -> {
            delete(connection, id, host, port);
            Sql.put(connection, TABLE, id.unsafeArray(), host, port, true);
            return Sql.update(connection, "UPDATE tower SET active = TRUE WHERE tower_id = ?", id.unsafeArray());
        });
    }

    public void deactivate(PublicKey id) throws SQLException {
        Sql.transaction(dataSource, connection ->
                Sql.update(connection, "UPDATE tower SET active = FALSE WHERE tower_id = ?", id.unsafeArray()));
    }

    /** A tower with sessions stays, inactive. */
    public void remove(PublicKey id) throws SQLException {
        deactivate(id);
        Sql.transaction(dataSource, connection -> Sql.update(connection, "DELETE FROM tower WHERE tower_id = ? AND "
                + "NOT EXISTS (SELECT 1 FROM tower_session WHERE tower_id = ?)", id.unsafeArray(), id.unsafeArray()));
    }

    public void removeAddress(PublicKey id, String host, int port) throws SQLException {
        Sql.transaction(dataSource, connection -> delete(connection, id, host, port));
    }

    /** Earlier releases stored a host as it was typed, and so perhaps several times. */
    private static int delete(Connection connection, PublicKey id, String host, int port) throws SQLException {
        return Sql.update(connection, "DELETE FROM tower WHERE tower_id = ? AND LOWER(host) = LOWER(?) AND port = ?",
                id.unsafeArray(), host, port);
    }
}
