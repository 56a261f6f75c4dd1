package lnhub.actors.payment;

import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import lnhub.actors.Questions;
import lnhub.persistence.tables.NodePairs;
import lnhub.persistence.tables.NodePairs.Change;
import lnhub.persistence.tables.NodePairs.Row;
import lnhub.protocol.crypto.PublicKey;
import lnhub.routing.path.Avoid;
import lnhub.routing.path.NodePair;
import lnhub.routing.path.PairResult;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the node's payments have taught it. All of it is in a table, which outlives restarts and is the same for all
 * processes; here is what was read of it last. Lessons of the last second may be lost in a crash: they are advice.
 */
public final class MissionControl {
    public static final int MAX_PAIRS = NodePairs.MAX_PAIRS;

    private static final Logger LOG = LoggerFactory.getLogger(MissionControl.class);
    private static final long WRITE_AFTER_MS = 1_000;
    private static final long READ_AFTER_MS = 5_000;
    private static final long SAID_AGAIN_MS = 60_000;
    private static final int MOST_WAITING = 5_000;
    /** With H2 the channels' events wait for each write. */
    private static final int MOST_AT_ONCE = 100;
    /** lnd finds no route that is less likely to succeed. */
    private static final double MIN_PROBABILITY = 0.01;

    private final NodePairs table;
    private final Questions blocking;
    private final InstantSource clock;
    private final List<Lesson> waiting = new ArrayList<>();
    private final AtomicLong readMs = new AtomicLong();
    private volatile Learned learned = new Learned(0, Map.of());

    /** @param number of the last change that was read */
    private record Learned(long number, Map<NodePair, Row> rows) {
        Learned after(NodePairs.News news) {
            if (news.number() == number) {
                return this;
            }
            Map<NodePair, Row> next = news.forgotten() ? new HashMap<>() : new HashMap<>(rows);
            news.rows().forEach(row -> next.put(new NodePair(row.from(), row.to()), row));
            next.values().removeIf(row -> row.number() <= news.number() - NodePairs.MAX_PAIRS);
            return new Learned(news.number(), next);
        }
    }

    private interface Work {
        void run() throws SQLException;
    }

    private MissionControl(NodePairs table, Executor blocking, InstantSource clock) {
        this.table = table;
        this.blocking = new Questions(blocking);
        this.clock = clock;
    }

    /** With all that was learned before. Blocks. */
    public static MissionControl open(DataSource database, Executor blocking, InstantSource clock) throws SQLException {
        MissionControl pairs = new MissionControl(new NodePairs(database), blocking, clock);
        pairs.read();
        return pairs;
    }

    // --- payments ---

    /** Told of every change of every payment of this process; never blocks. */
    public void learn(PaymentView payment) {
        List<Lesson> lessons = Lesson.of(payment).stream().filter(this::isNews).toList();
        synchronized (waiting) {
            if (!lessons.isEmpty() && waiting.isEmpty()) {
                CompletableFuture.delayedExecutor(WRITE_AFTER_MS, TimeUnit.MILLISECONDS, blocking)
                        .execute(() -> quietly(this::write));
            }
            if (waiting.size() + lessons.size() <= MOST_WAITING) {
                waiting.addAll(lessons);
            }
        }
    }

    /** What works is said by every payment: it need not be written down each time. */
    private boolean isNews(Lesson lesson) {
        Row known = learned.rows().get(lesson.pair());
        return known == null || !lesson.success() || lesson.amountMsat() > known.successMsat()
                || lesson.atMs() - known.succeededMs() > SAID_AGAIN_MS;
    }

    /** By how much routes of this amount are to be dearer that lead from one node to another. */
    public Map<NodePair, Long> penalties(long amountMsat) {
        long nowMs = clock.millis();
        long lastMs = readMs.get();
        if (Math.abs(nowMs - lastMs) > READ_AFTER_MS && readMs.compareAndSet(lastMs, nowMs)) {
            // Other processes learn, too. What they know helps the next search.
            blocking.execute(() -> quietly(this::read));
        }
        Map<NodePair, Long> penalties = new HashMap<>();
        learned.rows().forEach((pair, row) -> {
            long penaltyMsat = result(row).penaltyMsat(amountMsat, nowMs);
            if (penaltyMsat > 0) {
                penalties.put(pair, penaltyMsat);
            }
        });
        return penalties;
    }

    private static void quietly(Work work) {
        try {
            work.run();
        } catch (SQLException | RuntimeException failed) {
            LOG.info("what payments have taught could not be stored or read: {}", failed.toString());
        }
    }

    // --- the table ---

    /** One at a time: who finds no lesson waiting must find it in the table. */
    private synchronized void write() throws SQLException {
        Map<NodePair, List<Lesson>> lessons = new LinkedHashMap<>();
        synchronized (waiting) {
            waiting.forEach(lesson -> lessons.computeIfAbsent(lesson.pair(), pair -> new ArrayList<>()).add(lesson));
            waiting.clear();
        }
        change(lessons.entrySet().stream().map(each -> change(each.getKey().from(), each.getKey().to(),
                known -> after(known, each.getValue()))).toList());
    }

    private static PairResult after(PairResult known, List<Lesson> lessons) {
        PairResult result = known;
        for (Lesson lesson : lessons) {
            result = lesson.success() ? result.succeeded(lesson.amountMsat(), lesson.atMs())
                    : result.failed(lesson.amountMsat(), lesson.atMs());
        }
        return result;
    }

    private static Change change(PublicKey from, PublicKey to, UnaryOperator<PairResult> next) {
        return new Change(from, to, row -> {
            PairResult result = next.apply(result(row));
            return new Row(from, to, row.number(), result.failedMs(), result.failMsat(), result.succeededMs(),
                    result.successMsat());
        });
    }

    private static PairResult result(Row row) {
        return new PairResult(row.failedMs(), row.failMsat(), row.succeededMs(), row.successMsat());
    }

    private void change(List<Change> changes) throws SQLException {
        for (int from = 0; from < changes.size(); from += MOST_AT_ONCE) {
            table.change(changes.subList(from, Math.min(from + MOST_AT_ONCE, changes.size())));
        }
        read();
    }

    private synchronized void read() throws SQLException {
        learned = learned.after(table.since(learned.number()));
        readMs.set(clock.millis());
    }

    // --- what operators ask ---

    private CompletionStage<Learned> ask(Work work) {
        return blocking.ask(() -> {
            work.run();
            return learned;
        });
    }

    /** At most {@link #MAX_PAIRS}. */
    public CompletionStage<List<Row>> pairs() {
        return ask(this::write).thenApply(all -> List.copyOf(all.rows().values()));
    }

    public CompletionStage<Void> reset() {
        return ask(() -> {
            synchronized (waiting) {
                waiting.clear();
            }
            table.forget();
            read();
        }).thenApply(done -> null);
    }

    /** A row of zeros if nothing is known. */
    public CompletionStage<Row> history(PublicKey from, PublicKey to) {
        return ask(this::write).thenApply(all ->
                all.rows().getOrDefault(new NodePair(from, to), new Row(from, to, 0, 0, 0, 0, 0)));
    }

    /**
     * As {@link #penalties}, with the latest results, and a pair that has just failed is banned: clients query and send
     * in turn until no route is left.
     */
    public CompletionStage<Map<NodePair, Long>> penaltiesForQuery(long amountMsat) {
        return ask(this::write).thenApply(all -> {
            Map<NodePair, Long> penalties = penalties(amountMsat);
            all.rows().forEach((pair, row) -> {
                if (probability(row, amountMsat) < MIN_PROBABILITY) {
                    penalties.put(pair, Avoid.BANNED);
                }
            });
            return penalties;
        });
    }

    /** That an HTLC gets through, from 0 to 1. */
    public double probability(Row history, long amountMsat) {
        return result(history).probability(amountMsat, clock.millis());
    }

    /** That a whole route succeeds, by what was read last. Our own channel counts as proven: we know its balance. */
    public double probability(List<RouteHop> route) {
        Map<NodePair, Row> rows = learned.rows();
        double probability = PairResult.PROVEN;
        for (int i = 1; i < route.size(); i++) {
            Row row = rows.get(new NodePair(route.get(i - 1).nodeId(), route.get(i).nodeId()));
            probability *= row == null ? PairResult.UNTRIED : probability(row, route.get(i).amountMsat());
        }
        return probability;
    }

    /**
     * Adds what somebody else has learned. The rows' numbers do not matter.
     *
     * @param force whether it replaces what is known of the same pair, even when that is newer
     */
    public CompletionStage<Void> importPairs(List<Row> pairs, boolean force) {
        List<Change> changes = pairs.stream().map(pair -> change(pair.from(), pair.to(),
                known -> merged(force ? PairResult.NOTHING : known, pair))).toList();
        return ask(() -> change(changes)).thenApply(done -> null);
    }

    /** Times in the future count as now: a pair would otherwise be avoided until then. */
    private PairResult merged(PairResult known, Row imported) {
        long nowMs = clock.millis();
        PairResult failed = imported.failedMs() == 0 ? known
                : known.failed(imported.failMsat(), Math.min(imported.failedMs(), nowMs));
        return imported.succeededMs() == 0 ? failed
                : failed.succeeded(imported.successMsat(), Math.min(imported.succeededMs(), nowMs));
    }
}
