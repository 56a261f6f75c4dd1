package lnhub.persistence.tables;

import java.sql.SQLException;
import java.util.Map;
import java.util.stream.Collectors;
import javax.sql.DataSource;

/**
 * Which root keys of macaroons are in use, and how often each id was deleted: a key that is made anew under an old id
 * is another one. No key is stored.
 */
public final class MacaroonKeys {
    private static final Table TABLE =
            Table.of("macaroon_key", "id BIGINT, deletions INTEGER, in_use BOOLEAN", "id");

    private record Use(long id, int deletions) {
    }

    private final DataSource dataSource;

    public MacaroonKeys(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    /** By id, how often it was deleted before. */
    public Map<Long, Integer> inUse() throws SQLException {
        return Sql.query(dataSource, "SELECT id, deletions FROM macaroon_key WHERE in_use",
                row -> new Use(row.getLong(1), row.getInt(2))).stream()
                .collect(Collectors.toUnmodifiableMap(Use::id, Use::deletions));
    }

    /** Takes an id into use; nothing changes when it is. */
    public void use(long id) throws SQLException {
        Sql.transaction(dataSource, connection -> Sql.insertIfAbsent(connection, TABLE, id, 0, true)
                || Sql.update(connection, "UPDATE macaroon_key SET in_use = TRUE WHERE id = ?", id) == 1);
    }

    /** Takes an id into use as if it had been deleted that often, unless it was more often. */
    public void raise(long id, int deletions) throws SQLException {
        Sql.transaction(dataSource, connection -> Sql.insertIfAbsent(connection, TABLE, id, deletions, true)
                || Sql.update(connection, "UPDATE macaroon_key SET in_use = TRUE, deletions = GREATEST(deletions, ?)"
                        + " WHERE id = ?", deletions, id) == 1);
    }

    /** @return false when it was not in use */
    public boolean delete(long id) throws SQLException {
        return Sql.transaction(dataSource, connection -> Sql.update(connection,
                "UPDATE macaroon_key SET in_use = FALSE, deletions = deletions + 1 WHERE id = ? AND in_use", id) == 1);
    }
}
