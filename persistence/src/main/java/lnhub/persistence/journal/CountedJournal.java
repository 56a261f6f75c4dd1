package lnhub.persistence.journal;

import akka.persistence.jdbc.config.JournalConfig;
import akka.persistence.jdbc.journal.dao.DefaultJournalDao;
import akka.persistence.jdbc.journal.dao.JournalTables;
import akka.serialization.Serialization;
import akka.stream.Materializer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import lnhub.persistence.tables.Sql;
import scala.Tuple2;
import scala.collection.immutable.Seq;
import scala.collection.immutable.Set;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;
import scala.runtime.BoxedUnit;
import slick.jdbc.JdbcBackend;
import slick.jdbc.JdbcProfile;
import slick.jdbc.PostgresProfile;

/**
 * The journal's way to the database, which counts what this process writes, and how long that takes.
 * {@code journal.conf} names it.
 */
public final class CountedJournal extends DefaultJournalDao {
    private static final LongAdder TRANSACTIONS = new LongAdder();
    private static final LongAdder EVENTS = new LongAdder();
    private static final LongAdder BYTES = new LongAdder();
    private static final Durations DURATIONS = new Durations();
    private static final long NANOS_PER_MS = 1_000_000;
    /** Of SQL, whichever database: somebody has written that number of that entity. */
    static final String UNIQUE_VIOLATION = "23505";
    /** When the transactions that are not done yet have begun. A few at most are under way at a time. */
    private static final Map<Object, Long> UNDER_WAY = new ConcurrentHashMap<>();
    private static final String APPEND = """
            INSERT INTO "event_journal" ("persistence_id", "sequence_number", "writer", "write_timestamp",
            "adapter_manifest", "event_ser_id", "event_ser_manifest", "event_payload")
            VALUES (?, ?, ?, ?, ?, ?, ?, ?)""";
    private static final String MARK = """
            UPDATE "event_journal" SET "deleted" = TRUE
            WHERE "persistence_id" = ? AND "sequence_number" <= ? AND NOT "deleted\"""";
    /** The last marked row stays: it keeps the entity's number. */
    private static final String DELETE = """
            DELETE FROM "event_journal" WHERE "persistence_id" = ? AND "sequence_number" <
            (SELECT MAX("sequence_number") FROM "event_journal" WHERE "persistence_id" = ? AND "deleted")""";
    /** A late process and its successor write the same keys: in different orders each would wait for the other. */
    private static final Comparator<JournalTables.JournalAkkaSerializationRow> BY_KEY =
            Comparator.comparing(JournalTables.JournalAkkaSerializationRow::persistenceId)
                    .thenComparingLong(JournalTables.JournalAkkaSerializationRow::sequenceNumber);
    private static volatile long lastNanos;

    private final ExecutionContext threads;
    private final Optional<LatestDatabase> latest;
    private final LastRead lastRead;

    /** Since this process began. @param bytes of the events alone, without what the database adds */
    public record Written(long transactions, long events, long bytes) {
    }

    /** Called by the plugin. */
    public CountedJournal(JdbcBackend.DatabaseDef database, JdbcProfile profile, JournalConfig config,
            Serialization serialization, ExecutionContext threads, Materializer streams) {
        super(database, profile, config, serialization, threads, streams);
        this.threads = threads;
        this.latest = serialization.system().settings().setup().get(LatestDatabase.class);
        this.lastRead = LastRead.in(serialization.system());
    }

    public static Written written() {
        return new Written(TRANSACTIONS.sum(), EVENTS.sum(), BYTES.sum());
    }

    /** How long the transactions took, those that failed too. */
    public static Durations durations() {
        return DURATIONS;
    }

    /** Somebody else asks the same database: that counts as lag, from his first try until {@link #answered}. */
    public static void asked(Object by) {
        UNDER_WAY.putIfAbsent(by, System.nanoTime());
    }

    public static void answered(Object asker) {
        UNDER_WAY.remove(asker);
    }

    /** How long the last transaction took, or the database has left one, or a question, without an answer so far. */
    public static long lagMs() {
        long now = System.nanoTime();
        return UNDER_WAY.values().stream().mapToLong(began -> now - began).reduce(lastNanos, Math::max) / NANOS_PER_MS;
    }

    /**
     * Many writers share a transaction, and one of them that has lost the fence fails it for all. So each tries once
     * more alone: else all would start again, and Akka, after ten failures, would refuse whatever this process writes
     * or reads for seconds.
     */
    @Override
    public Future<BoxedUnit> queueWriteJournalRows(
            Seq<Tuple2<JournalTables.JournalAkkaSerializationRow, Set<String>>> rows) {
        Future<BoxedUnit> together = super.queueWriteJournalRows(rows);
        return together.transformWith(written -> written.isFailure() && isTaken(written.failed().get())
                ? writeJournalRows(rows) : together, threads);
    }

    /** Then nothing of the transaction is there. */
    private static boolean isTaken(Throwable failure) {
        return failure instanceof SQLException refused && UNIQUE_VIOLATION.equals(refused.getSQLState());
    }

    /** One transaction. */
    @Override
    public Future<BoxedUnit> writeJournalRows(
            Seq<Tuple2<JournalTables.JournalAkkaSerializationRow, Set<String>>> rows) {
        TRANSACTIONS.increment();
        EVENTS.add(rows.size());
        rows.foreach(row -> {
            BYTES.add(row._1().eventPayload().length);
            return BoxedUnit.UNIT;
        });
        Object transaction = new Object();
        long began = System.nanoTime();
        UNDER_WAY.put(transaction, began);
        Future<BoxedUnit> written = JournalPool.ask(db(), connection -> append(connection,
                CollectionConverters.asJava(rows).stream().map(Tuple2::_1).sorted(BY_KEY).toList()));
        written.onComplete(done -> {
            long took = System.nanoTime() - began;
            lastNanos = took;
            DURATIONS.add(took);
            return UNDER_WAY.remove(transaction);
        }, threads);
        return written;
    }

    /** Not by one statement that commits itself: that would be written long after a stall has made us give it up. */
    private BoxedUnit append(Connection connection, List<JournalTables.JournalAkkaSerializationRow> rows)
            throws SQLException {
        List<LastRead.Event> read = lastRead.of(rows.stream().map(row -> row.persistenceId()).toList());
        Sql.transaction(connection, _ -> {
            LastRead.require(connection, read);
            return insert(connection, rows);
        });
        lastRead.written(read);
        return BoxedUnit.UNIT;
    }

    /** Slick builds the library's statement anew each time. No event of the hub's has tags or metadata. */
    private static int[] insert(Connection connection, List<JournalTables.JournalAkkaSerializationRow> rows)
            throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(APPEND)) {
            for (JournalTables.JournalAkkaSerializationRow row : rows) {
                insert.setString(1, row.persistenceId());
                insert.setLong(2, row.sequenceNumber());
                insert.setString(3, row.writer());
                insert.setLong(4, row.writeTimestamp());
                insert.setString(5, row.adapterManifest());
                insert.setInt(6, row.eventSerId());
                insert.setString(7, row.eventSerManifest());
                insert.setBytes(8, row.eventPayload());
                insert.addBatch();
            }
            return insert.executeBatch();
        }
    }

    /** What the library does, without Slick compiling the statements anew for each snapshot. */
    @Override
    public Future<BoxedUnit> delete(String id, long upTo) {
        return JournalPool.ask(db(), connection -> Sql.transaction(connection, _ -> {
            Sql.update(connection, MARK, id, upTo);
            Sql.update(connection, DELETE, id, id);
            return BoxedUnit.UNIT;
        }));
    }

    /**
     * Whoever is read begins with this, and can write on only from the number that it gets. A backup may have taken the
     * database's place a moment ago: a channel read from it would publish a commitment that was revoked since.
     */
    @Override
    public Future<Object> highestSequenceNr(String id, long from) {
        Future<Object> highest = profile() instanceof PostgresProfile && LastRead.isKeptOf(id)
                ? lastRead.read(db(), id, threads) : super.highestSequenceNr(id, from);
        return latest.isEmpty() ? highest : highest.flatMap(number -> latest.get().ifLatest(db(), number), threads);
    }
}
