package lnhub.persistence.tables;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import lnhub.protocol.channel.enforcement.Resolution;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/** How channels end and have ended, one row each, from the moment that is known: a channel itself forgets it. */
public final class ChannelClosings {
    public static final int MAX_LIMIT = 10_000;

    private static final Table TABLE = Table.of("channel_closing", "entity_id VARCHAR(255), revision BIGINT, "
            + "funding_txid VARBINARY(32), funding_index INTEGER, peer VARBINARY(33), short_channel_id BIGINT, "
            + "capacity_sat BIGINT, initiator BOOLEAN, kind VARCHAR(64), txid VARBINARY(32), height INTEGER, "
            + "settled_sat BIGINT, ended BOOLEAN, local_shutdown_first BOOLEAN, resolutions VARCHAR", "entity_id");
    private static final String COLUMNS = TABLE.list();
    private static final Table CAUSES = Table.of("channel_close_cause", "entity_id VARCHAR(255), cause VARCHAR",
            "entity_id");

    /**
     * A channel's end.
     *
     * @param entityId   of the channel's entity, at most 255 characters
     * @param revision   the sequence number of its last event: a late report does not undo a newer one
     * @param kind       its name, at most 64 characters
     * @param txid       of the transaction that spends the funding output; zero when there is none
     * @param height     of that transaction's block, 0 before it is known
     * @param settledSat what that transaction pays to our wallet
     * @param ended      whether the channel is over for good
     * @param localShutdownFirst whether we asked for a cooperative close before the peer did, if that is known
     * @param resolutions of the outputs of a force close, were it to end now
     */
    public record Closing(String entityId, long revision, OutPoint funding, PublicKey peer,
            Optional<ShortChannelId> shortChannelId, long capacitySat, boolean initiator, String kind, Bytes32 txid,
            int height, long settledSat, boolean ended, Optional<Boolean> localShutdownFirst,
            List<Resolution> resolutions) {

        /** In place of an earlier one: a write is repeated if its answer is lost. */
        public Closing withAnchor(Resolution anchor) {
            return new Closing(entityId, revision, funding, peer, shortChannelId, capacitySat, initiator, kind, txid,
                    height, settledSat, ended, localShutdownFirst, Stream.concat(Stream.of(anchor),
                            resolutions.stream().filter(each -> each.type() != Resolution.Type.ANCHOR)).toList());
        }
    }

    private final DataSource dataSource;

    public ChannelClosings(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    /** Adds or replaces, unless a newer revision is there. */
    public void put(Closing closing) throws SQLException {
        Sql.transaction(dataSource, connection -> Sql.put(connection, TABLE, closing.entityId(),
                closing.revision(), closing.funding().txid().unsafeArray(), closing.funding().index(),
                closing.peer().unsafeArray(),
                closing.shortChannelId().map(ShortChannelId::value).orElse(null), closing.capacitySat(),
                closing.initiator(), closing.kind(), closing.txid().unsafeArray(), closing.height(),
                closing.settledSat(), closing.ended(), closing.localShutdownFirst().orElse(null),
                ResolutionLines.write(closing.resolutions())));
    }

    /** The first one stays. */
    public void putCause(String entityId, String cause) throws SQLException {
        Sql.transaction(dataSource, connection -> Sql.insertIfAbsent(connection, CAUSES, entityId, cause));
    }

    public Optional<String> cause(String entityId) throws SQLException {
        return Sql.query(dataSource, "SELECT cause FROM channel_close_cause WHERE entity_id = ?",
                row -> row.getString(1), entityId).stream().findFirst();
    }

    /** The latest that have ended in this way from a block on. Reads the table. */
    public List<Closing> endedSince(String kind, int height, int limit) throws SQLException {
        return Sql.query(dataSource, "SELECT " + COLUMNS + " FROM channel_closing WHERE ended = TRUE AND kind = ? "
                + "AND height >= ? ORDER BY height DESC FETCH FIRST ? ROWS ONLY", ChannelClosings::read, kind, height,
                limit);
    }

    public Optional<Closing> get(String entityId) throws SQLException {
        return Sql.query(dataSource, "SELECT " + COLUMNS + " FROM channel_closing WHERE entity_id = ?",
                ChannelClosings::read, entityId).stream().findFirst();
    }

    /**
     * Of the channel with this funding output: one that was really funded by it comes before others that only said so.
     * Reads the whole table: for what is asked rarely.
     */
    public Optional<Closing> get(OutPoint funding) throws SQLException {
        return Sql.query(dataSource, "SELECT " + COLUMNS + " FROM channel_closing WHERE funding_txid = ? "
                + "AND funding_index = ? ORDER BY height DESC", ChannelClosings::read,
                funding.txid().unsafeArray(), funding.index())
                .stream().findFirst();
    }

    /**
     * The channels that have ended, by entity id.
     *
     * @param without a kind that is left out where a peer has begun the channel, see {@link #ofPeers}
     * @param after the last entity id of the page before, "" for the first page
     * @param limit 1 to {@link #MAX_LIMIT}
     */
    public List<Closing> ended(String without, String after, int limit) throws SQLException {
        Sql.requireLimit(limit, MAX_LIMIT);
        return Sql.query(dataSource, "SELECT " + COLUMNS + " FROM channel_closing WHERE ended = TRUE "
                + "AND (initiator = TRUE OR kind <> ?) AND entity_id > ? ORDER BY entity_id FETCH FIRST ? ROWS ONLY",
                ChannelClosings::read, without, after, limit);
    }

    /** Some of the channels that peers began, and that have ended in this way. */
    public List<Closing> ofPeers(String kind, int limit) throws SQLException {
        Sql.requireLimit(limit, MAX_LIMIT);
        return Sql.query(dataSource, "SELECT " + COLUMNS + " FROM channel_closing WHERE ended = TRUE "
                + "AND initiator = FALSE AND kind = ? ORDER BY entity_id FETCH FIRST ? ROWS ONLY",
                ChannelClosings::read, kind, limit);
    }

    /** The funding transactions of the channels that this node began, and that ended in this way. Reads the table. */
    public List<Bytes32> ownFundings(String kind) throws SQLException {
        return Sql.query(dataSource, "SELECT funding_txid FROM channel_closing WHERE initiator = TRUE AND kind = ?",
                row -> Bytes32.wrap(row.getBytes(1)), kind);
    }

    private static Closing read(ResultSet row) throws SQLException {
        long scid = row.getLong(6);
        Optional<ShortChannelId> shortChannelId = row.wasNull()
                ? Optional.empty() : Optional.of(new ShortChannelId(scid));
        return new Closing(row.getString(1), row.getLong(2),
                new OutPoint(Bytes32.wrap(row.getBytes(3)), row.getInt(4)), PublicKey.wrap(row.getBytes(5)),
                shortChannelId, row.getLong(7), row.getBoolean(8), row.getString(9), Bytes32.wrap(row.getBytes(10)),
                row.getInt(11), row.getLong(12), row.getBoolean(13),
                Optional.ofNullable(row.getObject(14, Boolean.class)), ResolutionLines.read(row.getString(15)));
    }
}
