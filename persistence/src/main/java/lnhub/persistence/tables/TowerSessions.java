package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/** The sessions with watchtowers, and which channels have states in each. */
public final class TowerSessions {
    private static final Table CHANNEL = Table.of("tower_session_channel",
            "channel VARCHAR(64), session_id VARBINARY(33)", "channel", "session_id");
    private static final String SELECT = "SELECT session_id, salt, tower_id, max_updates, feerate_per_kw, applied, "
            + "owner FROM tower_session WHERE ";
    private static final String CLOSED = " WHERE channel IN (SELECT entity_id FROM channel_directory WHERE closed)";

    private final DataSource dataSource;

    /**
     * @param id the public key with which the client connects
     * @param applied how many updates the tower has confirmed
     * @param owner the process that sends updates; empty once the session has ended
     */
    public record Session(PublicKey id, Bytes32 salt, PublicKey tower, int maxUpdates, int feeratePerKw, int applied,
            Optional<String> owner) {

        public Session at(int nowApplied) {
            return new Session(id, salt, tower, maxUpdates, feeratePerKw, nowApplied, owner);
        }

        public int room() {
            return maxUpdates - applied;
        }
    }

    public TowerSessions(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    public void add(Session session) throws SQLException {
        Sql.transaction(dataSource, connection -> {
            Sql.update(connection, "INSERT INTO tower_session (session_id, salt, tower_id, max_updates, "
                    + "feerate_per_kw, applied, owner) VALUES (?, ?, ?, ?, ?, ?, ?)", session.id().unsafeArray(),
                    session.salt().unsafeArray(), session.tower().unsafeArray(), session.maxUpdates(),
                    session.feeratePerKw(), session.applied(), session.owner().orElseThrow());
            TowerCounts.add(connection, TowerCounts.Name.SESSIONS_ACQUIRED, 1);
            return null;
        });
    }

    /** A session of this process with that tower that takes updates, or else one of a process that has ended. */
    public Optional<Session> open(PublicKey tower, String owner) throws SQLException {
        return Sql.transaction(dataSource, connection -> {
            List<Session> own = Sql.query(connection, SELECT + "owner = ? AND tower_id = ?", TowerSessions::read,
                    owner, tower.unsafeArray());
            if (!own.isEmpty()) {
                return Optional.of(own.getFirst());
            }
            for (Session left : Sql.query(connection, SELECT + "owner IS NOT NULL AND tower_id = ? AND owner NOT IN "
                    + "(SELECT id FROM hub_process)", TowerSessions::read, tower.unsafeArray())) {
                if (Sql.update(connection, "UPDATE tower_session SET owner = ? WHERE session_id = ? AND owner = ?",
                        owner, left.id().unsafeArray(), left.owner().orElseThrow()) == 1) {
                    return Optional.of(left);
                }
            }
            return Optional.empty();
        });
    }

    /**
     * Records how far the tower has come. A session that is used up ends.
     *
     * @param sent the channel of each update that it has confirmed since
     */
    public void applied(Session session, List<ChannelRef> sent) throws SQLException {
        byte[] id = session.id().unsafeArray();
        Sql.transaction(dataSource, connection -> {
            Sql.batch(connection, Dialect.of(connection).insertIfAbsent(CHANNEL), sent.stream().distinct().toList(),
                    channel -> List.of(channel.toHex(), id));
            Sql.update(connection, "UPDATE tower_session SET applied = ? WHERE session_id = ?", session.applied(), id);
            TowerCounts.add(connection, TowerCounts.Name.SENT, sent.size());
            if (session.room() == 0) {
                TowerCounts.add(connection, TowerCounts.Name.SESSIONS_EXHAUSTED, end(connection, session.id()));
            }
            return null;
        });
    }

    /** No more updates are sent in it. @return whether there is such a session */
    public boolean end(PublicKey id) throws SQLException {
        return Sql.transaction(dataSource, connection -> end(connection, id)) == 1;
    }

    private static int end(Connection connection, PublicKey id) throws SQLException {
        return Sql.update(connection, "UPDATE tower_session SET owner = NULL WHERE session_id = ?", id.unsafeArray());
    }

    /** Those with that tower, the ones that take updates first. */
    public List<Session> of(PublicKey tower, boolean onlyOpen, int limit) throws SQLException {
        return Sql.query(dataSource, SELECT + "tower_id = ?" + (onlyOpen ? " AND owner IS NOT NULL" : "")
                + " ORDER BY owner NULLS LAST, session_id FETCH FIRST ? ROWS ONLY", TowerSessions::read,
                tower.unsafeArray(), limit);
    }

    public int count(PublicKey tower, boolean onlyOpen) throws SQLException {
        return Sql.query(dataSource, "SELECT COUNT(*) FROM tower_session WHERE tower_id = ?"
                + (onlyOpen ? " AND owner IS NOT NULL" : ""), row -> row.getInt(1), tower.unsafeArray()).getFirst();
    }

    /** A channel is listed as closed once the transactions that close it are buried. */
    public void forgetClosedChannels() throws SQLException {
        Sql.transaction(dataSource, connection -> Sql.update(connection, "DELETE FROM tower_session_channel" + CLOSED)
                + Sql.update(connection, "DELETE FROM tower_channel" + CLOSED));
    }

    /** Sessions with that tower that have ended, and whose channels are all closed and forgotten. */
    public List<Session> obsolete(PublicKey tower, int limit) throws SQLException {
        return Sql.query(dataSource, SELECT + "tower_id = ? AND owner IS NULL AND NOT EXISTS (SELECT 1 FROM "
                + "tower_session_channel c WHERE c.session_id = tower_session.session_id) FETCH FIRST ? ROWS ONLY",
                TowerSessions::read, tower.unsafeArray(), limit);
    }

    public void delete(PublicKey id) throws SQLException {
        Sql.transaction(dataSource, connection ->
                Sql.update(connection, "DELETE FROM tower_session WHERE session_id = ?", id.unsafeArray()));
    }

    private static Session read(ResultSet row) throws SQLException {
        return new Session(PublicKey.wrap(row.getBytes(1)), Bytes32.wrap(row.getBytes(2)),
                PublicKey.wrap(row.getBytes(3)), row.getInt(4), row.getInt(5), row.getInt(6),
                Optional.ofNullable(row.getString(7)));
    }
}
