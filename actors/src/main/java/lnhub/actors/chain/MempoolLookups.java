package lnhub.actors.chain;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What spends outputs in the mempool and was not told: it came there before they were watched, perhaps before a
 * restart; or the mempool is large, and nobody tells of it. One question at a time, for all outputs that have come
 * meanwhile: at a start there are thousands.
 */
final class MempoolLookups {
    private static final Logger LOG = LoggerFactory.getLogger(MempoolLookups.class);

    private static final Duration PAUSE = Duration.ofMinutes(1);

    private final Chain chain;
    private final Consumer<ChainTransaction> found;
    private final Duration pause;
    private final RareWarning trouble = new RareWarning();
    private Set<OutPoint> next = new HashSet<>();
    private CompletableFuture<Boolean> nextTold = new CompletableFuture<>();
    private boolean asking;
    private long askedAgainNanos;
    private long rounds;
    /** What was there when all were looked up last. */
    private final AtomicReference<Set<Bytes32>> known = new AtomicReference<>(Set.of());

    /** @param found told of each transaction, by any thread */
    MempoolLookups(Chain chain, Consumer<ChainTransaction> found) {
        this(chain, found, PAUSE);
    }

    /** @param pause between two questions for all outputs */
    MempoolLookups(Chain chain, Consumer<ChainTransaction> found, Duration pause) {
        this.chain = chain;
        this.found = found;
        this.pause = pause;
        this.askedAgainNanos = System.nanoTime() - pause.toNanos();
    }

    /**
     * To be called now and then. Tells of what has come since the last time.
     *
     * @param watched all outputs that are
     * @return the number of this round, when all was told; never where the mempool was not asked, or gave no answer
     */
    CompletionStage<Long> lookAgain(Supplier<Set<OutPoint>> watched) {
        long round;
        synchronized (this) {
            if (System.nanoTime() - askedAgainNanos < pause.toNanos()) {
                return new CompletableFuture<>();
            }
            askedAgainNanos = System.nanoTime();
            round = ++rounds;
        }
        // Of an outage others tell.
        return chain.unconfirmedSpends(watched.get()).thenAccept(this::compare).thenApply(told -> round);
    }

    /** How often all outputs were asked for. Only a later round is sure to have those that are watched now. */
    synchronized long rounds() {
        return rounds;
    }

    /** A channel was told of it. If it is news, what it has replaced may be back by the next time, and is news then. */
    void told(ChainTransaction spend) {
        known.updateAndGet(txids -> txids.contains(spend.txid()) ? txids : Set.of());
    }

    /** A channel that was given other coins takes its waiting claim for gone, until it is told of that again. */
    void newBlock() {
        known.set(Set.of());
    }

    private void compare(List<ChainTransaction> spends) {
        Set<Bytes32> before = known.getAndSet(spends.stream().map(ChainTransaction::txid).collect(Collectors.toSet()));
        spends.stream().filter(spend -> !before.contains(spend.txid())).forEach(found);
    }

    /** @return true when what spends them was told, false when it cannot be known now: a mempool loads for minutes */
    CompletionStage<Boolean> look(Set<OutPoint> outputs) {
        if (outputs.isEmpty()) {
            return CompletableFuture.completedFuture(true);
        }
        CompletionStage<Boolean> told;
        synchronized (this) {
            next.addAll(outputs);
            told = nextTold;
            if (asking) {
                return told;
            }
            asking = true;
        }
        ask();
        return told;
    }

    private void ask() {
        Set<OutPoint> now;
        CompletableFuture<Boolean> told;
        synchronized (this) {
            now = next;
            told = nextTold;
            next = new HashSet<>();
            nextTold = new CompletableFuture<>();
            if (now.isEmpty()) {
                asking = false;
                return;
            }
        }
        chain.unconfirmedSpends(now).whenComplete((spends, failure) -> {
            if (failure == null) {
                spends.forEach(found);
            } else {
                // Next time all is told again: who has asked now may not have been there when something came.
                known.set(Set.of());
                LOG.atLevel(trouble.level(failure)).log("what spends {} outputs in the mempool is not known until it is"
                        + " looked up again: {}", now.size(), failure.getMessage());
            }
            told.complete(failure == null);
            ask();
        });
    }
}
