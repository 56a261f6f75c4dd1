package lnhub.persistence.tables;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** The BOLT 12 offers that this node has made. */
public final class OwnOffers {
    public static final int MAX_LIMIT = 1_000;
    private static final Table TABLE = Table.of("own_offer",
            "offer_id VARBINARY(32), created_ms BIGINT, offer_text VARCHAR, disabled BOOLEAN", "offer_id");
    private static final String SELECT = "SELECT " + TABLE.list() + ", number FROM own_offer WHERE ";

    private final DataSource dataSource;

    /** @param number rises in the order in which they were stored */
    public record Row(Bytes32 id, long createdMs, String text, boolean disabled, long number) {
    }

    public OwnOffers(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    /** One that is there already stays as it is. */
    public void add(Bytes32 id, String text, long nowMs) throws SQLException {
        Sql.transaction(dataSource, connection ->
                Sql.insertIfAbsent(connection, TABLE, id.unsafeArray(), nowMs, text, false));
    }

    public void setDisabled(Bytes32 id, boolean disabled) throws SQLException {
        Sql.transaction(dataSource, connection -> Sql.update(connection,
                "UPDATE own_offer SET disabled = ? WHERE offer_id = ?", disabled, id.unsafeArray()));
    }

    public Optional<Row> find(Bytes32 id) throws SQLException {
        return Sql.query(dataSource, SELECT + "offer_id = ?", OwnOffers::read, id.unsafeArray()).stream().findFirst();
    }

    /** @param idStart the first bytes of an offer's id */
    public boolean isDisabled(Bytes idStart) throws SQLException {
        byte[] first = Arrays.copyOf(idStart.unsafeArray(), Bytes32.SIZE);
        byte[] last = first.clone();
        Arrays.fill(last, idStart.length(), last.length, (byte) 0xFF);
        return !Sql.query(dataSource, "SELECT 1 FROM own_offer WHERE offer_id BETWEEN ? AND ? AND disabled",
                _ -> true, first, last).isEmpty();
    }

    /** @param after the number of the last row of the page before; 0 for the first page */
    public List<Row> page(long after, int limit) throws SQLException {
        Sql.requireLimit(limit, MAX_LIMIT);
        return Sql.query(dataSource, SELECT + "number > ? ORDER BY number FETCH FIRST ? ROWS ONLY", OwnOffers::read,
                after, limit);
    }

    private static Row read(ResultSet row) throws SQLException {
        return new Row(Bytes32.wrap(row.getBytes(1)), row.getLong(2), row.getString(3), row.getBoolean(4),
                row.getLong(5));
    }
}
