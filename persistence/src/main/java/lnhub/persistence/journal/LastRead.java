package lnhub.persistence.journal;

import akka.actor.AbstractExtensionId;
import akka.actor.ActorSystem;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import slick.jdbc.JdbcBackend;

/**
 * The last event of each channel that was read and has not written yet. A standby that lacks that event may take over,
 * and another host use its number again. The fence knows a writer only by its earlier events, so it would take the
 * first one behind whatever has that number: the channel would publish what the other host has revoked.
 */
final class LastRead implements Extension {
    /** Strangers can have any number of other entities read, and none of those publishes. */
    private static final String CHANNELS = "channel|";
    private static final String LAST = """
            SELECT sequence_number, writer FROM event_journal WHERE persistence_id = ?
            ORDER BY sequence_number DESC LIMIT 1""";
    private static final String REPLACED = """
            SELECT seen.id FROM unnest(?::varchar[], ?::bigint[], ?::varchar[]) seen (id, number, writer)
            WHERE seen.writer IS DISTINCT FROM (SELECT writer FROM event_journal
                WHERE persistence_id = seen.id AND sequence_number = seen.number) LIMIT 1""";

    /** One that moves away or ends unwritten stays: no more than the journal has channels. */
    private final Map<String, Reading> readings = new ConcurrentHashMap<>();

    /** @param writer one start of an entity, which writes each number once at most */
    record Event(String id, long number, String writer) {
    }

    /** Each has its own: the answer to an entity that has ended may come after that to its successor. */
    private static final class Reading {
        private volatile Event last;
    }

    private static final class Id extends AbstractExtensionId<LastRead> {
        private static final Id ID = new Id();

        @Override
        public LastRead createExtension(ExtendedActorSystem system) {
            return new LastRead();
        }
    }

    private LastRead() {
    }

    /** One for its events and its snapshots. */
    static LastRead in(ActorSystem system) {
        return Id.ID.get(system);
    }

    /** Whether all that this entity has in memory may rest on an event that was never confirmed. */
    boolean isUnconfirmed(String id) {
        return readings.containsKey(id);
    }

    static boolean isKeptOf(String id) {
        return id.startsWith(CHANNELS);
    }

    /** An entity begins to be read. @return its highest number, or 0 */
    Future<Object> read(JdbcBackend.DatabaseDef database, String id, ExecutionContext threads) {
        Reading reading = new Reading();
        readings.put(id, reading);
        Future<Object> highest = JournalPool.ask(database, connection -> {
            try (PreparedStatement query = connection.prepareStatement(LAST)) {
                query.setString(1, id);
                try (ResultSet row = query.executeQuery()) {
                    reading.last = row.next() ? new Event(id, row.getLong(1), row.getString(2)) : null;
                    return reading.last == null ? 0L : reading.last.number();
                }
            }
        });
        // Strangers can have any number of channels read that have no event.
        highest.onComplete(_ -> reading.last == null && readings.remove(id, reading), threads);
        return highest;
    }

    /** What was read of those of these entities that have not written since. */
    List<Event> of(List<String> ids) {
        return ids.stream().map(readings::get).filter(Objects::nonNull).map(reading -> reading.last)
                .filter(Objects::nonNull).toList();
    }

    /** In the transaction that appends behind them. @throws SQLException as from the fence, if one is not there */
    static void require(Connection connection, List<Event> read) throws SQLException {
        if (read.isEmpty()) {
            return;
        }
        try (PreparedStatement query = connection.prepareStatement(REPLACED)) {
            query.setObject(1, read.stream().map(Event::id).toArray(String[]::new));
            query.setObject(2, read.stream().mapToLong(Event::number).toArray());
            query.setObject(3, read.stream().map(Event::writer).toArray(String[]::new));
            try (ResultSet row = query.executeQuery()) {
                if (row.next()) {
                    throw new SQLException("the last event that was read of " + row.getString(1)
                            + " is missing, or another has written it", CountedJournal.UNIQUE_VIOLATION);
                }
            }
        }
    }

    /** From now on the fence knows their writers. */
    void written(List<Event> read) {
        read.forEach(event -> readings.computeIfPresent(event.id(), (_, now) -> now.last == event ? null : now));
    }
}
