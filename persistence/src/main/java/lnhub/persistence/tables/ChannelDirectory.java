package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/** Every channel there ever was, one row each, written by the channels themselves: to be listed without waking them. */
public final class ChannelDirectory {
    public static final int MAX_LIMIT = 10_000;

    private static final Table TABLE = Table.of("channel_directory", "entity_id VARCHAR(255), revision BIGINT, "
            + "channel_id VARBINARY(32), peer VARBINARY(33), short_channel_id BIGINT, capacity_sat BIGINT, "
            + "state VARCHAR(64), closed BOOLEAN", "entity_id");
    private static final String COLUMNS = TABLE.list();
    /** Akka's names are lower case in every database: H2 finds them only in quotes. */
    private static final String UNRECORDED = """
            FROM channel_directory WHERE closed = FALSE
            AND NOT EXISTS (SELECT 1 FROM "event_journal" WHERE "persistence_id" = CAST(? AS VARCHAR) || entity_id)
            AND NOT EXISTS (SELECT 1 FROM "snapshot" WHERE "persistence_id" = CAST(? AS VARCHAR) || entity_id)
            """;
    private static final String UNLISTED = """
            SELECT "persistence_id" FROM "event_journal"
            WHERE "ordering" > ? AND "sequence_number" = 1 AND "persistence_id" LIKE ? AND NOT EXISTS
            (SELECT 1 FROM channel_directory WHERE entity_id = SUBSTRING("persistence_id" FROM CAST(? AS INTEGER)))
            """;
    private static final String LAST_RECORD = """
            (SELECT MAX("sequence_number") FROM "event_journal" WHERE "persistence_id" = ?)""";

    /**
     * A channel as it was after one of its events.
     *
     * @param entityId  of the channel's entity, at most 255 characters
     * @param revision  the event's sequence number: a late report does not undo a newer one
     * @param channelId temporary until funded (BOLT 2, "Definition of channel_id")
     * @param state     name of its state, at most 64 characters
     */
    public record Listing(String entityId, long revision, Bytes32 channelId, PublicKey peer,
            Optional<ShortChannelId> shortChannelId, long capacitySat, String state, boolean closed) {
    }

    private final DataSource dataSource;

    public ChannelDirectory(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    /** Adds or replaces, unless a newer revision is there. */
    public void put(Listing listing) throws SQLException {
        Sql.transaction(dataSource, connection -> put(connection, listing));
    }

    static boolean put(Connection connection, Listing listing) throws SQLException {
        return Sql.put(connection, TABLE, listing.entityId(), listing.revision(), listing.channelId().unsafeArray(),
                listing.peer().unsafeArray(), listing.shortChannelId().map(ShortChannelId::value).orElse(null),
                listing.capacitySat(), listing.state(), listing.closed());
    }

    /**
     * Removes the open channels of which the journal has nothing. A row is written behind its channel's record, so that
     * was lost in a failover, and the row written to the new database.
     *
     * @param prefix of a channel's persistence id, before its entity id
     * @return how many there were
     */
    public int removeUnrecorded(String prefix) throws SQLException {
        return Sql.transaction(dataSource, connection -> {
            int removed = 0;
            // Asked again under the lock: one may be restored while the first statement runs, which does not see that.
            for (String id : Sql.query(connection, "SELECT entity_id " + UNRECORDED + "ORDER BY entity_id FOR UPDATE",
                    row -> row.getString(1), prefix, prefix)) {
                removed += Sql.update(connection, "DELETE " + UNRECORDED + "AND entity_id = ?", prefix, prefix, id);
            }
            return removed;
        });
    }

    /** How far the journal has come, all entities together. */
    public long journalPosition() throws SQLException {
        return Sql.query(dataSource, "SELECT MAX(\"ordering\") FROM \"event_journal\"", row -> row.getLong(1))
                .getFirst();
    }

    /**
     * The entity ids of channels without a row whose first record was written behind a {@link #journalPosition}.
     *
     * @param prefix of a channel's persistence id, before its entity id
     */
    public List<String> unlisted(String prefix, long behind) throws SQLException {
        return Sql.query(dataSource, UNLISTED, row -> row.getString(1).substring(prefix.length()), behind,
                prefix + "%", prefix.length() + 1);
    }

    /**
     * Where this is the channel's last record, lets it replace what is written of later ones, here and in
     * {@link ChannelClosings}: a failover has lost those.
     *
     * @param prefix of a channel's persistence id, before its entity id
     */
    public void rewind(String prefix, String entityId, long revision) throws SQLException {
        for (String table : List.of("channel_closing", "channel_directory")) {
            Sql.transaction(dataSource, connection -> {
                // The journal is asked under the lock: a record that it lacks then has its row written afterwards.
                boolean later = !Sql.query(connection, "SELECT 1 FROM " + table + " WHERE entity_id = ? "
                        + "AND revision > ? FOR UPDATE", row -> true, entityId, revision).isEmpty();
                return later ? Sql.update(connection, "UPDATE " + table + " SET revision = ? WHERE entity_id = ? AND "
                        + LAST_RECORD + " = ?", revision, entityId, prefix + entityId, revision) : 0;
            });
        }
    }

    /**
     * Channels that are closed, or those that are not, by entity id.
     *
     * @param after the last entity id of the page before, "" for the first page
     * @param limit 1 to {@link #MAX_LIMIT}
     */
    public List<Listing> page(boolean closed, String after, int limit) throws SQLException {
        Sql.requireLimit(limit, MAX_LIMIT);
        return Sql.query(dataSource, "SELECT " + COLUMNS + " FROM channel_directory WHERE closed = ? AND entity_id > ? "
                + "ORDER BY entity_id FETCH FIRST ? ROWS ONLY", ChannelDirectory::read, closed, after, limit);
    }

    /** The channels with one peer, open and closed, paged as in {@link #page}. */
    public List<Listing> ofPeer(PublicKey peer, String after, int limit) throws SQLException {
        Sql.requireLimit(limit, MAX_LIMIT);
        return Sql.query(dataSource, "SELECT " + COLUMNS + " FROM channel_directory WHERE peer = ? AND entity_id > ? "
                + "ORDER BY entity_id FETCH FIRST ? ROWS ONLY", ChannelDirectory::read,
                peer.unsafeArray(), after, limit);
    }

    /** The channels in a state that few are in at a time. Reads the table. */
    public List<Listing> inState(String state) throws SQLException {
        return Sql.query(dataSource, "SELECT " + COLUMNS + " FROM channel_directory WHERE closed = FALSE AND state = ?",
                ChannelDirectory::read, state);
    }

    /** The entity ids of the channels, open and closed, that have one of these ids. Reads the table. */
    public List<String> withIds(Set<ShortChannelId> ids) throws SQLException {
        return ids.isEmpty() ? List.of() : Sql.query(dataSource, "SELECT entity_id FROM channel_directory "
                + "WHERE short_channel_id IN (?" + ", ?".repeat(ids.size() - 1) + ")", row -> row.getString(1),
                ids.stream().map(ShortChannelId::value).toArray());
    }

    public Optional<Listing> get(String entityId) throws SQLException {
        return Sql.query(dataSource, "SELECT " + COLUMNS + " FROM channel_directory WHERE entity_id = ?",
                ChannelDirectory::read, entityId).stream().findFirst();
    }

    private static Listing read(ResultSet row) throws SQLException {
        long scid = row.getLong(5);
        Optional<ShortChannelId> shortChannelId = row.wasNull()
                ? Optional.empty() : Optional.of(new ShortChannelId(scid));
        return new Listing(row.getString(1), row.getLong(2), Bytes32.wrap(row.getBytes(3)),
                PublicKey.wrap(row.getBytes(4)), shortChannelId, row.getLong(6), row.getString(7), row.getBoolean(8));
    }
}
