package lnhub.persistence.tables;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * One process's revoked states that no watchtower has yet. Those in which the peer has most leave first, and those in
 * which it has least are dropped when there are too many. Any thread may call.
 */
public final class TowerBacklog {
    private static final Table CHANNEL = Table.of("tower_channel", "channel VARCHAR(64), revision BIGINT", "channel");

    private final DataSource dataSource;
    private final String owner;
    private final int limit;
    /** The rows of this owner; negative when they have to be counted. */
    private long size = -1;

    /** @param breach the stored form of {@code Breach} */
    public record State(ChannelRef channel, long peerSat, long revokedMs, Bytes breach) {
    }

    public record Row(long id, State state) {
    }

    /** @param owner the id of this process in {@link Processes} */
    public TowerBacklog(DataSource dataSource, String owner, int limit) {
        this.dataSource = dataSource;
        this.owner = owner;
        this.limit = limit;
    }

    /**
     * @param reached the number of each channel's last revoked commitment, whether or not it is among the states
     * @param dropped states that the caller had no room for
     */
    public void add(List<State> states, Map<ChannelRef, Long> reached, long dropped, long nowMs) throws SQLException {
        change(connection -> {
            Sql.batch(connection, "INSERT INTO tower_backlog (owner, channel, peer_sat, revoked_ms, breach) "
                    + "VALUES (?, ?, ?, ?, ?)", states, state -> List.of(owner, state.channel().toHex(),
                    state.peerSat(), state.revokedMs(), state.breach().unsafeArray()));
            Sql.batch(connection, Dialect.of(connection).put(CHANNEL), List.copyOf(new TreeMap<>(reached).entrySet()),
                    each -> List.of(each.getKey().toHex(), each.getValue()));
            long excess = size + states.size() - limit;
            int evicted = excess <= 0 ? 0 : Sql.update(connection, "DELETE FROM tower_backlog WHERE id IN (SELECT id "
                    + "FROM tower_backlog WHERE owner = ? ORDER BY owner, peer_sat, id FETCH FIRST ? ROWS ONLY)",
                    owner, excess);
            TowerCounts.dropped(connection, dropped + evicted, nowMs);
            return states.size() - evicted;
        });
    }

    /** The number of the channel's last commitment that any process has {@linkplain #add reached}. */
    public Optional<Long> reached(ChannelRef channel) throws SQLException {
        return Sql.query(dataSource, "SELECT revision FROM tower_channel WHERE channel = ?", row -> row.getLong(1),
                channel.toHex()).stream().findFirst();
    }

    /** Those that are to be sent next. */
    public List<Row> first(int rows) throws SQLException {
        return Sql.query(dataSource, "SELECT id, channel, peer_sat, revoked_ms, breach FROM tower_backlog WHERE "
                + "owner = ? ORDER BY owner DESC, peer_sat DESC, id DESC FETCH FIRST ? ROWS ONLY",
                row -> new Row(row.getLong(1), new State(new ChannelRef(Bytes32.fromHex(row.getString(2))),
                        row.getLong(3), row.getLong(4), Bytes.wrap(row.getBytes(5)))), owner, rows);
    }

    /** A tower has these, or can do nothing with them. */
    public void remove(List<Row> rows) throws SQLException {
        change(connection -> -IntStream.of(Sql.batch(connection, "DELETE FROM tower_backlog WHERE id = ? AND owner = ?",
                rows, row -> List.of(row.id(), owner))).sum());
    }

    /** Takes over the states of processes that have ended. */
    public void adopt() throws SQLException {
        change(connection -> Sql.update(connection, "UPDATE tower_backlog SET owner = ? WHERE owner <> ? AND owner "
                + "NOT IN (SELECT id FROM hub_process)", owner, owner));
    }

    /** @param work returns by how many rows it has grown */
    private synchronized void change(Sql.Work<Integer> work) throws SQLException {
        try {
            if (size < 0) {
                size = Sql.query(dataSource, "SELECT COUNT(*) FROM tower_backlog WHERE owner = ?",
                        row -> row.getLong(1), owner).getFirst();
            }
            size += Sql.transaction(dataSource, work);
        } catch (SQLException perhapsCommitted) {
            size = -1;
            throw perhapsCommitted;
        }
    }
}
