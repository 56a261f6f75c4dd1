package lnhub.persistence.tables;

import java.sql.SQLException;
import java.util.List;
import java.util.function.BiFunction;
import javax.sql.DataSource;
import lnhub.persistence.kryo.KryoCodec;

/** Reads entities from the journal without Akka, while no process runs. */
public final class JournalReader {

    private static final String IDS = """
            SELECT "persistence_id" FROM "event_journal" WHERE "persistence_id" LIKE ?
            UNION SELECT "persistence_id" FROM "snapshot" WHERE "persistence_id" LIKE ?""";
    private static final String SNAPSHOT = """
            SELECT "sequence_number", "snapshot_payload" FROM "snapshot" WHERE "persistence_id" = ?
            ORDER BY "sequence_number" DESC FETCH FIRST 1 ROW ONLY""";
    private static final String EVENTS = """
            SELECT "sequence_number", "event_payload" FROM "event_journal"
            WHERE "persistence_id" = ? AND "sequence_number" > ? AND NOT "deleted" ORDER BY "sequence_number\"""";

    private final DataSource dataSource;
    private final KryoCodec codec;

    private record Stored(long number, byte[] payload) {

        static final Sql.Row<Stored> READ = row -> new Stored(row.getLong(1), row.getBytes(2));
    }

    public JournalReader(DataSource dataSource, KryoCodec codec) {
        this.dataSource = dataSource;
        this.codec = codec;
    }

    /** The persistence ids that begin so. */
    public List<String> ids(String prefix) throws SQLException {
        return Sql.query(dataSource, IDS, row -> row.getString(1), prefix + "%", prefix + "%");
    }

    /** The latest snapshot with the events after it. @throws IllegalStateException when an event is missing */
    public <S, E> S replay(String id, Class<S> stateType, S empty, Class<E> eventType, BiFunction<S, E, S> apply)
            throws SQLException {
        List<Stored> snapshot = Sql.query(dataSource, SNAPSHOT, Stored.READ, id);
        long number = snapshot.isEmpty() ? 0 : snapshot.getFirst().number;
        S state = snapshot.isEmpty() ? empty : codec.decode(snapshot.getFirst().payload, stateType);
        for (Stored event : Sql.query(dataSource, EVENTS, Stored.READ, id, number)) {
            if (event.number != ++number) {
                throw new IllegalStateException("event " + number + " of " + id + " is missing from the journal");
            }
            state = apply.apply(state, codec.decode(event.payload, eventType));
        }
        return state;
    }
}
