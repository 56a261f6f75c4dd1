package lnhub.persistence.journal;

import akka.persistence.PersistentRepr;
import akka.persistence.jdbc.journal.JdbcAsyncWriteJournal;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import com.typesafe.config.Config;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import scala.Function1;
import scala.concurrent.Future;
import scala.runtime.BoxedUnit;

/**
 * The journal's plugin, which reads an entity's events by one statement, and without gaps or not at all.
 * {@code journal.conf} names it. The library builds two streams for each entity, which was a tenth of the work of a
 * start with 10,000 channels. No event of the hub's has metadata.
 */
public final class DirectReplay extends JdbcAsyncWriteJournal {
    private static final String EVENTS = """
            SELECT "sequence_number", "writer", "write_timestamp", "adapter_manifest", "event_ser_id",
            "event_ser_manifest", "event_payload" FROM "event_journal"
            WHERE "persistence_id" = ? AND "sequence_number" BETWEEN ? AND ? AND NOT "deleted"
            ORDER BY "sequence_number\"""";

    private final Serialization serialization = SerializationExtension.get(system());
    private final ReadsInOrder reads = new ReadsInOrder();

    private record Row(long number, String writer, long atMs, String adapter, int serializer, String manifest,
            byte[] payload) {
    }

    /** Called by Akka. */
    public DirectReplay(Config config) {
        super(config);
    }

    @Override
    public Future<Object> asyncReadHighestSequenceNr(String id, long from) {
        Supplier<Future<Object>> read = () -> super.asyncReadHighestSequenceNr(id, from);
        return LastRead.isKeptOf(id) ? reads.highest(id, read, () -> journalDao().highestSequenceNr(id, from), ec())
                : read.get();
    }

    /** @param to no higher than the last number that the journal has told */
    @Override
    public Future<BoxedUnit> asyncReplayMessages(String id, long from, long to, long max,
            Function1<PersistentRepr, BoxedUnit> replayed) {
        long first = Math.max(1, from);
        long due = Math.min(journalConfig().daoConfig().replayBatchSize(), Math.min(max, to - first + 1));
        if (due <= 0) {
            return Future.unit();
        }
        return JournalPool.ask(db(), connection -> read(connection, id, first, first + due - 1)).flatMap(rows -> {
            requireAll(id, rows, first, due);
            rows.forEach(row -> replayed.apply(event(id, row)));
            return asyncReplayMessages(id, first + due, to, max - due, replayed);
        }, ec());
    }

    private static List<Row> read(Connection connection, String id, long first, long last) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(EVENTS)) {
            query.setString(1, id);
            query.setLong(2, first);
            query.setLong(3, last);
            List<Row> rows = new ArrayList<>();
            try (ResultSet row = query.executeQuery()) {
                while (row.next()) {
                    rows.add(new Row(row.getLong(1), row.getString(2), row.getLong(3), row.getString(4), row.getInt(5),
                            row.getString(6), row.getBytes(7)));
                }
            }
            return rows;
        }
    }

    /**
     * Events are deleted while somebody reads them when he was frozen after he had read the snapshot before them, and
     * others have gone on. He would take the rest for all, and with the latest number the journal lets him write.
     * So it does whoever gets the events from an older database than the one that has told him the last number.
     */
    private static void requireAll(String id, List<Row> rows, long first, long due) {
        for (int i = 0; i < due; i++) {
            if (i == rows.size() || rows.get(i).number() != first + i) {
                throw new IllegalStateException("event " + (first + i) + " of " + id
                        + " is missing: it was deleted while it was to be read, or the database lacks it");
            }
        }
    }

    private PersistentRepr event(String id, Row row) {
        Object event = serialization.deserialize(row.payload(), row.serializer(), row.manifest()).get();
        return PersistentRepr.apply(event, row.number(), id, row.adapter(), false, null, row.writer())
                .withTimestamp(row.atMs());
    }
}
