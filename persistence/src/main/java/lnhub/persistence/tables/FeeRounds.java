package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import lnhub.protocol.crypto.PublicKey;

/**
 * The state of the fee engine. A round is stored whole or not at all, and only if nothing has changed since it read:
 * so of two processes that both run it one wins, and a policy that the operator sets meanwhile is not overwritten.
 */
public final class FeeRounds {
    /** How long decisions, samples and rebalancings are kept, and the state of a peer that has no channel any more. */
    public static final Duration KEPT_FOR = Duration.ofDays(30);

    private static final Table PEERS = Table.of("fee_peer", "peer VARBINARY(33), at_ms BIGINT, record VARBINARY",
            "peer");

    private final DataSource dataSource;

    /**
     * @param atMs by the engine's clock, since 1970; 0 before the first round
     * @param historyToMs up to which it has read the forwarding history
     */
    public record Last(long revision, long atMs, long historyToMs) {
    }

    public record Peer(PublicKey id, byte[] record) {
    }

    /** @param revision that was read before anything else */
    public record Round(long revision, long atMs, long historyToMs, List<Peer> peers, FeeHistory.Entries entries) {
    }

    public FeeRounds(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    public Last last() throws SQLException {
        return Sql.query(dataSource, "SELECT revision, at_ms, history_to_ms FROM fee_round WHERE id = 1",
                row -> new Last(row.getLong(1), row.getLong(2), row.getLong(3))).getFirst();
    }

    public List<Peer> peers() throws SQLException {
        return Sql.query(dataSource, "SELECT peer, record FROM fee_peer",
                row -> new Peer(PublicKey.wrap(row.getBytes(1)), row.getBytes(2)));
    }

    /** @return false, with nothing stored, if another round or a policy has been stored since it read */
    public boolean store(Round round, List<ChannelPolicies.Policy> policies) throws SQLException {
        return Sql.transaction(dataSource, connection -> {
            if (Sql.update(connection, "UPDATE fee_round SET revision = revision + 1, at_ms = ?, history_to_ms = ? "
                    + "WHERE id = 1 AND revision = ?", round.atMs, round.historyToMs, round.revision) == 0) {
                return false;
            }
            ChannelPolicies.put(connection, policies);
            Sql.batch(connection, Dialect.of(connection).put(PEERS), round.peers,
                    peer -> List.of(peer.id.unsafeArray(), round.atMs, peer.record));
            FeeHistory.add(connection, round.entries);
            for (String table : List.of("fee_peer", "fee_decision", "fee_sample", "fee_rebalance")) {
                Sql.update(connection, "DELETE FROM " + table + " WHERE at_ms < ?", round.atMs - KEPT_FOR.toMillis());
            }
            return true;
        });
    }

    /** Makes a round that is under way fail, and waits for one that is being stored. */
    static void outdate(Connection connection) throws SQLException {
        Sql.update(connection, "UPDATE fee_round SET revision = revision + 1 WHERE id = 1");
    }
}
