package lnhub.actors.wallet;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.actors.chain.Chain;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.sweep.ChannelSweeps;
import lnhub.protocol.sweep.MempoolTx;
import lnhub.protocol.sweep.SweepOrder;
import lnhub.protocol.sweep.SweepPlanner;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link SweepPlanner} for all channels that need UTXOs of the wallet. It stores nothing: channels repeat
 * their lists with each look. One round runs at a time, and answers everybody who asked before it began. Any thread
 * may call it.
 */
public final class Sweeper {
    /** A new owner hears every channel before it gives a UTXO to one of them: they look every five seconds. */
    public static final Duration FIRST_ROUND_AFTER = Duration.ofSeconds(5);
    private static final Logger LOG = LoggerFactory.getLogger(Sweeper.class);
    private static final Duration FORGET_AFTER = Duration.ofMinutes(2);
    /** Anybody can send the wallet any number of small ones. */
    private static final int MAX_UTXOS = 1_000;

    private final Chain chain;
    private final FeeUtxos wallet;
    private final InstantSource clock;
    /** The latest last. */
    private final SequencedMap<ChannelRef, Heard> lists = new LinkedHashMap<>();
    private CompletionStage<?> running;
    private Optional<CompletableFuture<List<SweepOrder>>> next = Optional.empty();
    /** An earlier owner may have kept some. */
    private volatile boolean keepsUtxos = true;

    private record Heard(ChannelSweeps sweeps, Instant at) {
    }

    public Sweeper(Chain chain, FeeUtxos wallet, InstantSource clock, Duration firstRoundAfter) {
        this.chain = chain;
        this.wallet = wallet;
        this.clock = clock;
        this.running = new CompletableFuture<>()
                .completeOnTimeout(null, firstRoundAfter.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** See {@link lnhub.actors.chain.Wallet#sweep}. */
    public synchronized CompletionStage<List<SweepOrder>> sweep(ChannelSweeps sweeps) {
        lists.remove(sweeps.channel());
        if (!sweeps.requests().isEmpty()) {
            lists.put(sweeps.channel(), new Heard(sweeps, clock.instant()));
        }
        return nextRound().thenApply(orders ->
                orders.stream().filter(order -> order.channel().equals(sweeps.channel())).toList());
    }

    /** Frees the UTXOs of channels that ask no more. */
    public synchronized void newBlock() {
        if (keepsUtxos) {
            nextRound().whenComplete((_, failure) -> LOG.debug("the sweeper has looked at a block", failure));
        }
    }

    private CompletionStage<List<SweepOrder>> nextRound() {
        if (next.isEmpty()) {
            CompletableFuture<List<SweepOrder>> round = running.handleAsync((_, _) -> begin())
                    .thenCompose(this::round).toCompletableFuture();
            next = Optional.of(round);
            running = round;
        }
        return next.orElseThrow();
    }

    private synchronized List<ChannelSweeps> begin() {
        next = Optional.empty();
        Instant now = clock.instant();
        lists.values().removeIf(heard -> Duration.between(heard.at, now).abs().compareTo(FORGET_AFTER) > 0);
        return lists.values().stream().map(Heard::sweeps).toList();
    }

    private CompletionStage<List<SweepOrder>> round(List<ChannelSweeps> channels) {
        return wallet.feeUtxos().thenApply(all -> all.stream()
                        .sorted(Comparator.comparingLong(FeeInput::amountSat).reversed()).limit(MAX_UTXOS).toList())
                .thenCompose(utxos -> MempoolConflicts.of(chain, channels, utxos)
                        .thenComposeAsync(mempool -> plan(channels, utxos, mempool)));
    }

    private CompletionStage<List<SweepOrder>> plan(List<ChannelSweeps> channels, List<FeeInput> utxos,
            List<MempoolTx> mempool) {
        List<SweepOrder> orders = channels.isEmpty() ? List.of()
                : SweepPlanner.plan(channels.getLast().estimates(), channels, utxos, mempool);
        Set<OutPoint> held = mempool.stream().flatMap(tx -> tx.inputs().stream()).collect(Collectors.toSet());
        List<FeeInput> kept = Stream.concat(utxos.stream().filter(utxo -> held.contains(utxo.outPoint())),
                orders.stream().flatMap(order -> order.utxos().stream())).distinct().toList();
        keepsUtxos |= !kept.isEmpty();
        return wallet.keepForFees(kept).thenApply(taken -> {
            keepsUtxos = !kept.isEmpty();
            Set<OutPoint> ours = spentByClaims(channels, mempool);
            return orders.stream().filter(order -> order.utxos().stream().map(FeeInput::outPoint)
                    .noneMatch(utxo -> taken.contains(utxo) && !ours.contains(utxo))).toList();
        });
    }

    /** A claim that has displaced a payment must keep its UTXO to be bumped. No other order may replace a payment. */
    private static Set<OutPoint> spentByClaims(List<ChannelSweeps> channels, List<MempoolTx> mempool) {
        Set<Bytes32> claims = channels.stream().flatMap(channel -> channel.attempts().stream())
                .map(ChannelSweeps.Attempt::txid).collect(Collectors.toSet());
        return mempool.stream().filter(tx -> claims.contains(tx.txid())).flatMap(tx -> tx.inputs().stream())
                .collect(Collectors.toSet());
    }
}
