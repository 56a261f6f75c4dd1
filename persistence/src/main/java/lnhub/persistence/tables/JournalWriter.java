package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import lnhub.persistence.kryo.AkkaKryoSerializer;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.kryo.KryoRegistry;

/** Writes events into the journal without Akka, for entities that no process has started yet. */
public final class JournalWriter {
    private static final String INSERT = """
            INSERT INTO "event_journal" ("persistence_id", "sequence_number", "writer", "write_timestamp",
            "adapter_manifest", "event_ser_id", "event_ser_manifest", "event_payload")
            VALUES (?, ?, 'offline', ?, '', ?, ?, ?)""";

    /** @param number counts the entity's events from 1 */
    public record Row(String persistenceId, long number, Object event) {
    }

    private JournalWriter() {
    }

    public static void write(Connection connection, KryoCodec codec, List<Row> rows) throws SQLException {
        long now = System.currentTimeMillis();
        Sql.batch(connection, INSERT, rows, row -> {
            KryoRegistry.Entry type = codec.registry().entry(row.event.getClass());
            return List.of(row.persistenceId, row.number, now, AkkaKryoSerializer.IDENTIFIER,
                    type.id() + "." + codec.registry().writtenVersion(type), codec.encode(row.event));
        });
    }
}
