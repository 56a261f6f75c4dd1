package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/**
 * Which channels sleep, and the outputs whose spending wakes them: for those that are not in memory. One that has a
 * deadline or a debt does not sleep. A row counts only while its record is the channel's last, so nothing is written
 * for waking up, and a row that is late or lost only has its channel read sooner.
 */
public final class WakeTable {
    private static final Table TABLE = Table.of("wake", "entity_id VARCHAR(255), revision BIGINT, debt BOOLEAN",
            "entity_id");
    private static final Table OUTPUTS = Table.of("wake_output",
            "entity_id VARCHAR(255), txid VARBINARY(32), output_index INTEGER", "entity_id", "txid", "output_index");
    private static final int CHUNK = 500;
    /** Always the same number of marks, so that one prepared statement serves all. */
    private static final String WATCHING = "SELECT entity_id, txid, output_index FROM wake_output WHERE txid IN ("
            + "?, ".repeat(CHUNK - 1) + "?)";
    /** Akka's names are lower case in every database: H2 finds them only in quotes. */
    private static final String AWAKE = """
            SELECT listed.entity_id FROM channel_directory listed LEFT JOIN wake ON wake.entity_id = listed.entity_id
            WHERE listed.closed = FALSE AND (wake.revision IS NULL OR wake.revision <> (SELECT MAX("sequence_number")
            FROM "event_journal" WHERE "persistence_id" = CAST(? AS VARCHAR) || listed.entity_id))
            """;

    /** @param revision the sequence number of the record behind which the channel has fallen asleep */
    public record Sleeper(String entityId, long revision, OutPoint funding, boolean spliced) {
        /** One whose funding output is the one that it has always had. */
        public Sleeper(String entityId, long revision, OutPoint funding) {
            this(entityId, revision, funding, false);
        }
    }

    private record Watched(String entityId, OutPoint output) {
    }

    private final DataSource dataSource;

    public WakeTable(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    /** In one transaction, so some hundred at most. Most have slept before, and need one statement together. */
    public void put(List<Sleeper> sleepers) throws SQLException {
        // Two processes may tell of the same channels: in one order neither waits for the other for ever.
        List<Sleeper> sorted = sleepers.stream().sorted(Comparator.comparing(Sleeper::entityId)).toList();
        Sql.transaction(dataSource, connection -> {
            int[] known = renew(connection, sorted);
            for (int i = 0; i < known.length; i++) {
                Sleeper sleeper = sorted.get(i);
                if (known[i] == 0) {
                    Sql.insertIfAbsent(connection, TABLE, sleeper.entityId, sleeper.revision, false);
                }
                if (known[i] == 0 || sleeper.spliced) {
                    Sql.insertIfAbsent(connection, OUTPUTS, sleeper.entityId, sleeper.funding.txid().unsafeArray(),
                            sleeper.funding.index());
                }
            }
            return null;
        });
    }

    private static int[] renew(Connection connection, List<Sleeper> sleepers) throws SQLException {
        try (PreparedStatement renew = connection.prepareStatement(
                "UPDATE wake SET revision = ? WHERE entity_id = ?")) {
            for (Sleeper sleeper : sleepers) {
                Sql.bind(renew, sleeper.revision, sleeper.entityId);
                renew.addBatch();
            }
            return renew.executeBatch();
        }
    }

    /**
     * The channels that have not ended, and are not known to sleep.
     *
     * @param prefix of a channel's persistence id, before its entity id
     */
    public List<String> awake(String prefix) throws SQLException {
        return Sql.query(dataSource, AWAKE, row -> row.getString(1), prefix);
    }

    /** The channels that any of these outputs wakes, such as all that one block spends. */
    public Set<String> watching(Collection<OutPoint> outputs) throws SQLException {
        Set<OutPoint> asked = new HashSet<>(outputs);
        List<byte[]> txids = outputs.stream().map(OutPoint::txid).distinct().map(Bytes32::unsafeArray).toList();
        Set<String> entities = new HashSet<>();
        for (int from = 0; from < txids.size(); from += CHUNK) {
            List<byte[]> chunk = txids.subList(from, Math.min(from + CHUNK, txids.size()));
            Object[] parameters = new Object[CHUNK];
            Arrays.setAll(parameters, i -> chunk.get(Math.min(i, chunk.size() - 1)));
            Sql.query(dataSource, WATCHING, row -> new Watched(row.getString(1),
                            new OutPoint(Bytes32.wrap(row.getBytes(2)), row.getInt(3))), parameters).stream()
                    .filter(watched -> asked.contains(watched.output))
                    .forEach(watched -> entities.add(watched.entityId));
        }
        return entities;
    }
}
