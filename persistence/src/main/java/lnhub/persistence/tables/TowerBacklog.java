package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * One process's revoked states that no watchtower has yet. Channels take turns, and when there are too many the
 * one with most rows loses first. Of one channel's states those in which the peer has most leave first, and those in
 * which it has least are dropped. Any thread may call.
 */
public final class TowerBacklog {
    private static final Table CHANNEL = Table.of("tower_channel", "channel VARCHAR(64), revision BIGINT", "channel");

    private final DataSource dataSource;
    private final String owner;
    private final int limit;
    /** Of this owner's rows; empty when they have to be counted. */
    private Optional<BacklogTurns> counted = Optional.empty();

    /** @param breach the stored form of {@code Breach} */
    public record State(ChannelRef channel, long peerSat, long revokedMs, Bytes breach) {
    }

    public record Row(long id, State state) {
    }

    private interface Step<T> {
        T run(Connection connection, BacklogTurns turns) throws SQLException;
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
        transaction((connection, turns) -> {
            Sql.batch(connection, "INSERT INTO tower_backlog (owner, channel, peer_sat, revoked_ms, breach) "
                    + "VALUES (?, ?, ?, ?, ?)", states, state -> List.of(owner, state.channel().toHex(),
                    state.peerSat(), state.revokedMs(), state.breach().unsafeArray()));
            Sql.batch(connection, Dialect.of(connection).put(CHANNEL), List.copyOf(new TreeMap<>(reached).entrySet()),
                    each -> List.of(each.getKey().toHex(), each.getValue()));
            states.forEach(state -> turns.add(state.channel(), 1));
            int evicted = IntStream.of(Sql.batch(connection, "DELETE FROM tower_backlog WHERE id IN (SELECT id FROM "
                    + "tower_backlog WHERE owner = ? AND channel = ? ORDER BY owner, channel, peer_sat, id "
                    + "FETCH FIRST ? ROWS ONLY)", List.copyOf(turns.trim(limit).entrySet()),
                    lost -> List.of(owner, lost.getKey().toHex(), lost.getValue()))).sum();
            TowerCounts.dropped(connection, dropped + evicted, nowMs);
            return null;
        });
    }

    /** The number of the channel's last commitment that any process has {@linkplain #add reached}. */
    public Optional<Long> reached(ChannelRef channel) throws SQLException {
        return Sql.query(dataSource, "SELECT revision FROM tower_channel WHERE channel = ?", row -> row.getLong(1),
                channel.toHex()).stream().findFirst();
    }

    /** Those that are to be sent next. A channel's turn is over when its row is {@linkplain #remove removed}. */
    public List<Row> first(int rows) throws SQLException {
        return transaction((connection, turns) -> {
            List<ChannelRef> order = turns.next(rows);
            Map<ChannelRef, Iterator<Row>> best = new HashMap<>();
            for (ChannelRef channel : Set.copyOf(order)) {
                best.put(channel, first(connection, channel, Collections.frequency(order, channel)).iterator());
            }
            List<Row> found = order.stream().map(best::get).filter(Iterator::hasNext).map(Iterator::next).toList();
            if (found.size() < order.size()) {
                // Another process has taken this one for ended, and adopted them.
                counted = Optional.empty();
            }
            return found;
        });
    }

    private List<Row> first(Connection connection, ChannelRef channel, int rows) throws SQLException {
        return Sql.query(connection, "SELECT id, peer_sat, revoked_ms, breach FROM tower_backlog WHERE owner = ? AND "
                + "channel = ? ORDER BY owner DESC, channel DESC, peer_sat DESC, id DESC FETCH FIRST ? ROWS ONLY",
                row -> new Row(row.getLong(1),
                        new State(channel, row.getLong(2), row.getLong(3), Bytes.wrap(row.getBytes(4)))),
                owner, channel.toHex(), rows);
    }

    /** A tower has these, or can do nothing with them. */
    public void remove(List<Row> rows) throws SQLException {
        transaction((connection, turns) -> {
            int[] deleted = Sql.batch(connection, "DELETE FROM tower_backlog WHERE id = ? AND owner = ?", rows,
                    row -> List.of(row.id(), owner));
            IntStream.range(0, deleted.length).filter(i -> deleted[i] > 0)
                    .forEach(i -> turns.served(rows.get(i).state().channel()));
            return null;
        });
    }

    /** Takes over the states of processes that have ended. */
    public void adopt() throws SQLException {
        transaction((connection, _) -> {
            if (Sql.update(connection, "UPDATE tower_backlog SET owner = ? WHERE owner <> ? AND owner "
                    + "NOT IN (SELECT id FROM hub_process)", owner, owner) > 0) {
                counted = Optional.empty();
            }
            return null;
        });
    }

    private synchronized <T> T transaction(Step<T> step) throws SQLException {
        try {
            BacklogTurns turns = counted.isPresent() ? counted.get() : count();
            counted = Optional.of(turns);
            return Sql.transaction(dataSource, connection -> step.run(connection, turns));
        } catch (SQLException perhapsCommitted) {
            counted = Optional.empty();
            throw perhapsCommitted;
        }
    }

    private BacklogTurns count() throws SQLException {
        BacklogTurns turns = new BacklogTurns();
        Sql.query(dataSource, "SELECT channel, COUNT(*) FROM tower_backlog WHERE owner = ? GROUP BY channel "
                + "ORDER BY MIN(id)", row -> Map.entry(new ChannelRef(Bytes32.fromHex(row.getString(1))),
                        row.getLong(2)), owner).forEach(each -> turns.add(each.getKey(), each.getValue()));
        return turns;
    }
}
