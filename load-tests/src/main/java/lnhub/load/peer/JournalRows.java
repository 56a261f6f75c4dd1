package lnhub.load.peer;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import lnhub.actors.node.NodeRegistry;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.persistence.kryo.AkkaKryoSerializer;
import lnhub.persistence.kryo.ClusterVersion;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.JournalWriter;
import lnhub.persistence.tables.Release;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Event;

/** A hub's journal, past the hub. It is written to only for entities that the hub has not heard of yet. */
public final class JournalRows {
    /** Of each channel its last snapshot, and the events after that. One statement sees one moment. */
    private static final String CHANNELS = """
            WITH latest AS (SELECT persistence_id, MAX(sequence_number) AS upto FROM snapshot GROUP BY persistence_id)
            SELECT s.persistence_id, s.sequence_number, TRUE AS whole, s.snapshot_payload FROM snapshot s
            JOIN latest ON latest.persistence_id = s.persistence_id AND latest.upto = s.sequence_number
            WHERE s.persistence_id LIKE 'channel|%'
            UNION ALL
            SELECT e.persistence_id, e.sequence_number, FALSE, e.event_payload FROM event_journal e
            LEFT JOIN latest ON latest.persistence_id = e.persistence_id
            WHERE e.persistence_id LIKE 'channel|%' AND NOT e.deleted AND e.sequence_number > COALESCE(latest.upto, 0)
            ORDER BY 1, 2""";
    private static final String PAYLOADS = "SELECT event_payload FROM event_journal WHERE event_ser_id = "
            + AkkaKryoSerializer.IDENTIFIER + " UNION ALL SELECT snapshot_payload FROM snapshot WHERE snapshot_ser_id = "
            + AkkaKryoSerializer.IDENTIFIER;

    private final LocalCluster.Database database;
    private final KryoCodec codec = new KryoCodec(NodeRegistry.create());

    /** @param database of PostgreSQL; the hub may run */
    public JournalRows(LocalCluster.Database database) {
        this.database = database;
    }

    /**
     * Each as the hub would recover it. One that lacks an event is left out: nobody could read it.
     *
     * @throws lnhub.persistence.kryo.StoredFormatException when a row is damaged
     */
    public List<ChannelState> channels() throws SQLException {
        return channels(UnaryOperator.identity());
    }

    /** @param readable makes each row's bytes those of this build */
    public List<ChannelState> channels(UnaryOperator<byte[]> readable) throws SQLException {
        Map<String, ChannelState> states = new HashMap<>();
        Map<String, Long> numbers = new HashMap<>();
        try (Connection connection = connect(); PreparedStatement select = connection.prepareStatement(CHANNELS);
                ResultSet rows = select.executeQuery()) {
            while (rows.next()) {
                String id = rows.getString(1);
                long number = rows.getLong(2);
                if (rows.getBoolean(3)) {
                    states.put(id, codec.decode(readable.apply(rows.getBytes(4)), ChannelState.class));
                    numbers.put(id, number);
                } else if (number == numbers.getOrDefault(id, 0L) + 1) {
                    states.put(id, states.getOrDefault(id, ChannelState.NEW)
                            .apply(codec.decode(readable.apply(rows.getBytes(4)), Event.Recorded.class)));
                    numbers.put(id, number);
                } else {
                    states.remove(id);
                }
            }
        }
        return List.copyOf(states.values());
    }

    /** Whether that holds for the bytes of every event and snapshot, of any entity. */
    public boolean allMatch(Predicate<byte[]> test) throws SQLException {
        try (Connection connection = connect(); PreparedStatement select = connection.prepareStatement(PAYLOADS);
                ResultSet rows = select.executeQuery()) {
            while (rows.next()) {
                if (!test.test(rows.getBytes(1))) {
                    return false;
                }
            }
        }
        return true;
    }

    private Connection connect() throws SQLException {
        return DriverManager.getConnection(database.url(), database.user(), database.password());
    }

    /** All or none. */
    void write(List<JournalWriter.Row> rows) throws SQLException {
        // The hub may still be the former release.
        KryoCodec writer = new KryoCodec(NodeRegistry.create(new ClusterVersion(Release.OWN.oldestClusterVersion())));
        try (Connection connection = connect()) {
            connection.setAutoCommit(false);
            JournalWriter.write(connection, writer, rows);
            connection.commit();
        }
    }
}
