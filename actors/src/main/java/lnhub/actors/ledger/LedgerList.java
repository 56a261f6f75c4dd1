package lnhub.actors.ledger;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import lnhub.actors.BriefFailure;
import lnhub.actors.Questions;
import lnhub.actors.entity.OperatorList;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.JournalWriter;
import lnhub.persistence.tables.Ledger;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Payments or invoices in the ledger, as their entities show them. What comes while others are being written is written
 * next, all at once: a transaction costs as much as an event of a channel.
 */
public final class LedgerList<T> implements OperatorList<T> {
    private static final Logger LOG = LoggerFactory.getLogger(LedgerList.class);
    private static final int MOST_AT_ONCE = 200;
    private static final int SLICE = 100;
    /** Of records in one answer, which becomes some tens of megabytes on its way. */
    private static final int MOST_BYTES = 4 << 20;

    private final Ledger ledger;
    private final Class<T> type;
    private final Function<T, Ledger.Entry> entry;
    private final KryoCodec codec;
    private final Questions blocking;
    /** The latest of each: a payer or a payee can make hundreds of revisions, of hundreds of kilobytes. */
    private final SequencedMap<Bytes32, Waiting> waiting = new LinkedHashMap<>();
    private boolean writing;
    private CompletionStage<?> last = CompletableFuture.completedFuture(null);

    /** @param number among all of its kind @param success among those that succeeded, 0 until then */
    public record Listed<T>(T view, long number, long success) {
    }

    /** @param events for the journal, in the same transaction */
    private record Waiting(Ledger.Entry entry, List<JournalWriter.Row> events, CompletableFuture<Ledger.Row> written) {
        Waiting then(Waiting next) {
            return next.entry.follows(entry) ? new Waiting(next.entry, events, written) : this;
        }
    }

    /** @param entry of a view, with what {@code codec} makes of it as its record */
    LedgerList(Ledger ledger, Class<T> type, Function<T, Ledger.Entry> entry, KryoCodec codec, Questions blocking) {
        this.ledger = ledger;
        this.type = type;
        this.entry = entry;
        this.codec = codec;
        this.blocking = blocking;
    }

    /** Whoever calls has more important things to do than to deal with an exception. */
    @Override
    public CompletionStage<Ledger.Row> put(T view) {
        return put(view, List.of());
    }

    /** Lists one that no entity has, and writes its first event with it: both or neither. */
    CompletionStage<Listed<T>> create(T view, JournalWriter.Row event) {
        return put(view, List.of(event)).thenApply(row -> new Listed<>(view, row.number(), 0));
    }

    private CompletionStage<Ledger.Row> put(T view, List<JournalWriter.Row> events) {
        try {
            Waiting added = new Waiting(entry.apply(view), events, new CompletableFuture<>());
            synchronized (waiting) {
                Waiting latest = waiting.merge(added.entry().paymentHash(), added, Waiting::then);
                last = waiting.lastEntry().getValue().written();
                if (!writing) {
                    writing = true;
                    blocking.execute(this::write);
                }
                return latest.written();
            }
        } catch (RuntimeException failed) {
            return CompletableFuture.failedFuture(failed);
        }
    }

    /** When all that was put until now is written, or could not be: who has heard of a payment looks for it next. */
    CompletionStage<Void> written() {
        synchronized (waiting) {
            return last.handle((row, failure) -> null);
        }
    }

    private void write() {
        for (List<Waiting> batch = next(); !batch.isEmpty(); batch = next()) {
            try {
                List<Ledger.Row> rows = ledger.put(batch.stream().map(Waiting::entry).toList(), codec,
                        batch.stream().flatMap(each -> each.events().stream()).toList());
                for (int i = 0; i < rows.size(); i++) {
                    batch.get(i).written().complete(rows.get(i));
                }
            } catch (SQLException | RuntimeException failed) {
                LOG.warn("{} entries of the operator's list could not be written ({}): {}", batch.size(),
                        type.getSimpleName(), new BriefFailure(failed));
                batch.forEach(each -> each.written().completeExceptionally(failed));
            }
        }
    }

    private List<Waiting> next() {
        synchronized (waiting) {
            List<Waiting> batch = new ArrayList<>();
            while (batch.size() < MOST_AT_ONCE && !waiting.isEmpty()) {
                batch.add(waiting.pollFirstEntry().getValue());
            }
            writing = !batch.isEmpty();
            return batch;
        }
    }

    private Listed<T> listed(Ledger.Row row) {
        return new Listed<>(codec.decode(row.record(), type), row.number(), Math.max(0, row.success()));
    }

    /** Of what its entity shows: one that is not listed so yet is now. */
    public CompletionStage<Listed<T>> find(T view) {
        Ledger.Entry now = entry.apply(view).withoutRecord();
        return blocking.ask(() -> ledger.find(now.paymentHash()).filter(row -> row.has(now)))
                .thenCompose(known -> known.isPresent() ? CompletableFuture.completedFuture(known.get()) : put(view))
                .thenApply(this::listed);
    }

    /** The same for its number alone, which any revision of it tells. */
    public CompletionStage<Long> number(T view) {
        Ledger.Entry now = entry.apply(view).withoutRecord();
        return blocking.ask(() -> ledger.find(now.paymentHash()).filter(row -> row.begunMs() == now.begunMs()))
                .thenCompose(known -> known.isPresent() ? CompletableFuture.completedFuture(known.get()) : put(view))
                .thenApply(Ledger.Row::number);
    }

    /** Empty unless it is listed as succeeded, which nothing undoes. */
    CompletionStage<Optional<Listed<T>>> findSucceeded(Bytes32 paymentHash) {
        return blocking.ask(() -> ledger.find(paymentHash).filter(row -> row.success() != 0 && !row.isDeleted())
                .map(this::listed));
    }

    CompletionStage<Optional<Listed<T>>> findByAddress(Bytes32 address) {
        return blocking.ask(() -> ledger.findByAddress(address).map(this::listed));
    }

    /** @param nowMs when it matters whether those that are open have ended by now */
    CompletionStage<List<Listed<T>>> page(Ledger.Query query, OptionalLong nowMs) {
        return written().thenCompose(all -> blocking.ask(() -> {
            if (nowMs.isPresent()) {
                ledger.end(nowMs.getAsLong());
            }
            return rows(query).stream().map(this::listed).toList();
        }));
    }

    /** Less than what was asked for when that would be too much: a record may be small or very large. */
    private List<Ledger.Row> rows(Ledger.Query query) throws SQLException {
        List<Ledger.Row> rows = new ArrayList<>();
        long bytes = 0;
        long offset = query.offset();
        boolean more = true;
        while (more) {
            int limit = Math.min(SLICE, query.limit() - rows.size());
            List<Ledger.Row> next = ledger.page(new Ledger.Query(query.states(), offset, query.backwards(),
                    query.fromMs(), query.toMs(), limit));
            for (Ledger.Row row : query.backwards() ? next.reversed() : next) {
                if (bytes < MOST_BYTES) {
                    rows.add(row);
                    bytes += row.record().length;
                }
            }
            more = next.size() == limit && rows.size() < query.limit() && bytes < MOST_BYTES;
            offset = !more ? 0 : rows.getLast().number();
        }
        return query.backwards() ? rows.reversed() : rows;
    }

    /** In the order in which they succeeded. @param after the number in it that the page follows */
    CompletionStage<List<Listed<T>>> succeeded(long after, int limit) {
        return blocking.ask(() -> ledger.succeeded(after, limit).stream().map(this::listed).toList());
    }

    CompletionStage<Long> lastSuccess() {
        return blocking.ask(ledger::lastSuccess);
    }

    CompletionStage<Long> count() {
        return written().thenCompose(all -> blocking.ask(ledger::count));
    }
}
