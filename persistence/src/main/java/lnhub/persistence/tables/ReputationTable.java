package lnhub.persistence.tables;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import lnhub.protocol.crypto.PublicKey;

/** The reputations of peers, by period. Processes add to the rows, so none overwrites what another has counted. */
public final class ReputationTable {
    private static final Table TABLE = Table.of("peer_reputation",
            "peer VARBINARY(33), period_number INTEGER, msat BIGINT, refused BIGINT", "period_number", "peer");

    private final DataSource dataSource;

    /** @param msat may be negative @param refused forwards of this peer that found no room open to it */
    public record Score(long msat, long refused) {
        public static final Score NONE = new Score(0, 0);

        public Score plus(Score other) {
            return new Score(msat + other.msat, refused + other.refused);
        }

        public Score negated() {
            return new Score(-msat, -refused);
        }
    }

    public ReputationTable(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    /**
     * Adds these changes to a period, and forgets the periods before the last so many.
     *
     * @return the sums of those periods
     */
    public Map<PublicKey, Score> add(Map<PublicKey, Score> changes, int period, int periods) throws SQLException {
        return Sql.transaction(dataSource, connection -> {
            if (!changes.isEmpty()) {
                Sql.update(connection, "DELETE FROM peer_reputation WHERE period_number <= ?", period - periods);
                // In one order, or two processes could wait for each other's rows.
                Sql.batch(connection, Dialect.of(connection).add(TABLE), changes.keySet().stream().sorted().toList(),
                        peer -> List.of(peer.unsafeArray(), period, changes.get(peer).msat, changes.get(peer).refused));
            }
            return Sql.query(connection, "SELECT peer, SUM(msat), SUM(refused) FROM peer_reputation "
                            + "WHERE period_number > ? GROUP BY peer",
                    row -> Map.entry(PublicKey.wrap(row.getBytes(1)), new Score(row.getLong(2), row.getLong(3))),
                    period - periods).stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        });
    }
}
