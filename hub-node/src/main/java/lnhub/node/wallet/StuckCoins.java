package lnhub.node.wallet;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import lnhub.actors.StageFailure;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Unmined;
import lnhub.actors.chain.Unspent;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.ClaimRequest;
import lnhub.protocol.claims.FeeCoins;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.ReturnTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.Trimming;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Once fees have risen, coins stay in the mempool until they fall: in a claim that is not worth more and has given them
 * back, or in a child whose commitment a block has taken without it. So when a claim lacks coins such a transaction is
 * replaced by one that brings them back with the next block. The claim could not replace it itself where it pays for
 * another commitment: no replacement may have a new unconfirmed input (BIP 125, rule 2). For all threads.
 */
final class StuckCoins {
    private static final Logger LOG = LoggerFactory.getLogger(StuckCoins.class);
    private static final Comparator<ChainTransaction> LARGEST_FIRST =
            Comparator.comparingLong(StuckCoins::sumSat).reversed();
    /** What a coin pays for on its way: the transaction that brings it back, and its input in the claim. */
    private static final long WAY_WEIGHT = 750;
    /** A size with ancestors is told in whole virtual bytes: what pays the very estimate would seem to be behind. */
    private static final long ROUNDING_WEIGHT = 3;

    private final Chain chain;
    private final BiFunction<Bytes, Optional<Bytes>, CompletionStage<Bytes>> sign;
    private final Function<List<Unspent>, CompletionStage<Boolean>> areOwn;
    private final StuckChange change;
    /** Since the last block: claims ask every few seconds, and estimates change with blocks. */
    private final Set<Case> judged = ConcurrentHashMap.newKeySet();
    /** Purposes whose coins were given back since then: a claim that has fallen behind does so every few seconds. */
    private final Set<Bytes32> givenBack = ConcurrentHashMap.newKeySet();
    /** Transactions that were found since then to be given up, though they pay enough for the next block. */
    private final Set<Bytes32> payingEnough = ConcurrentHashMap.newKeySet();
    /** Those of before the last block, which has left them where they are. */
    private volatile Set<Bytes32> passedOver = Set.of();
    /** What is being brought back since the last block, by the purpose that lacks it. */
    private final Map<Bytes32, Long> comingSat = new HashMap<>();

    /** After a block a claim may lack coins before another has said again that it does not want its own. */
    private record Case(Bytes32 txid, boolean givenUp) {
    }

    /**
     * @param sign   adds the wallet's witnesses to a transaction, given its parent where that is in no block
     * @param areOwn whether all of these are the wallet's
     */
    StuckCoins(Chain chain, BiFunction<Bytes, Optional<Bytes>, CompletionStage<Bytes>> sign,
            Function<List<Unspent>, CompletionStage<Boolean>> areOwn) {
        this.chain = chain;
        this.sign = sign;
        this.areOwn = areOwn;
        this.change = new StuckChange(chain, sign);
    }

    /**
     * What is published here needs no write. A keeper of the wallet that was replaced would not notice, and take the
     * claims of its successor out of the mempool: so it asks before it signs.
     */
    static BiFunction<Bytes, Optional<Bytes>, CompletionStage<Bytes>> fenced(Runnable requireHeld,
            BiFunction<Bytes, Optional<Bytes>, CompletionStage<Bytes>> sign) {
        return (bare, parent) -> CompletableFuture.runAsync(requireHeld, Thread::startVirtualThread)
                .thenCompose(held -> sign.apply(bare, parent));
    }

    synchronized void newBlock() {
        passedOver = Set.copyOf(payingEnough);
        payingEnough.clear();
        judged.clear();
        givenBack.clear();
        comingSat.clear();
        change.newBlock();
    }

    /** What waits in payments and fundings. */
    StuckChange change() {
        return change;
    }

    void givenBack(Bytes32 purpose) {
        givenBack.add(purpose);
    }

    /** Payments, and what spends promised coins. Not an old claim that has taken a payment's place in the mempool. */
    static Predicate<ChainTransaction> leftAlone(ReservedCoins reserved) {
        Set<OutPoint> promised = reserved.promised();
        return tx -> reserved.funded(tx.txid()).isPresent()
                || tx.inputs().stream().anyMatch(input -> promised.contains(input.outPoint()));
    }

    /** Whether it is a claim that does not want its coins. */
    boolean isGivenUp(ChainTransaction waiting) {
        return givenBack.contains(FeeCoins.purpose(waiting.inputs().getFirst().outPoint()));
    }

    /**
     * The largest first, and no more than the claim asks for: each costs what the next block does. Nobody waits for it:
     * a claim asks again, and then this is tried again.
     *
     * @param idle in the mempool; they spend coins of the wallet that are not promised, and pay the wallet alone or
     *             are given up
     */
    synchronized void bringBack(Bytes32 purpose, long amountSat, int feeratePerKw, List<ChainTransaction> idle) {
        for (ChainTransaction stuck : idle.stream().sorted(LARGEST_FIRST).toList()) {
            Case now = new Case(stuck.txid(), isGivenUp(stuck));
            if (comingSat.getOrDefault(purpose, 0L) < amountSat && judged.add(now)) {
                long leftSat = Math.max(0, sumSat(stuck) - WAY_WEIGHT * feeratePerKw / 1000);
                comingSat.merge(purpose, leftSat, Long::sum);
                // Not in this call, which would go as deep as the list is long.
                replace(stuck, now.givenUp()).thenAcceptAsync(replaced -> {
                    if (!replaced) {
                        staysAway(purpose, leftSat);
                        bringBack(purpose, amountSat, feeratePerKw, idle);
                    }
                }).exceptionally(failure -> {
                    LOG.warn("a claim lacks coins that wait in transaction {}, which could not be replaced: {}",
                            stuck.txid().reversed(), StageFailure.cause(failure).getMessage());
                    staysAway(purpose, leftSat);
                    judged.remove(now);
                    return null;
                });
            }
        }
    }

    private synchronized void staysAway(Bytes32 purpose, long sat) {
        comingSat.computeIfPresent(purpose, (same, before) -> Math.max(0, before - sat));
    }

    private static long sumSat(ChainTransaction tx) {
        return tx.outputs().stream().filter(output -> FeeCoins.isP2wpkh(output.scriptPubkey()))
                .mapToLong(ChainTransaction.Output::amountSat).sum();
    }

    private CompletionStage<Boolean> replace(ChainTransaction stuck, boolean givenUp) {
        // Not under our lock: to sign takes the wallet's, and who holds that may wait for ours.
        return replacements(stuck, givenUp).thenComposeAsync(better -> better.isEmpty()
                ? CompletableFuture.completedStage(false) : publish(stuck, better));
    }

    /**
     * Unless it is given up, none while it still pays for something: for an input that is in no block yet. Nor where
     * more than an anchor would be left behind: that is a program's transaction, and brings money in.
     */
    private CompletionStage<List<Bytes>> replacements(ChainTransaction stuck, boolean givenUp) {
        List<CompletableFuture<Optional<Unspent>>> inputs = stuck.inputs().stream()
                .map(input -> chain.unspentOutput(input.outPoint()).toCompletableFuture()).toList();
        return CompletableFuture.allOf(inputs.toArray(CompletableFuture<?>[]::new)).thenCompose(all -> {
            List<Unspent> confirmed = inputs.stream().flatMap(input -> input.join().stream()).toList();
            // What a claim takes first is no coin, though our balance without anchors looks like one.
            List<Unspent> own = inputs.stream().skip(givenUp ? 1 : 0).flatMap(input -> input.join().stream())
                    .filter(input -> FeeCoins.isP2wpkh(input.scriptPubkey())).toList();
            List<FeeInput> coins = own.stream().map(coin -> FeeCoinSelection.of(coin.outPoint(), coin.amountSat()))
                    .sorted(Comparator.comparingLong(FeeInput::amountSat).reversed()).toList();
            boolean isIdle = confirmed.size() == inputs.size() && confirmed.stream().allMatch(input ->
                    FeeCoins.isP2wpkh(input.scriptPubkey()) || input.amountSat() <= Trimming.ANCHOR_SAT);
            return chain.unmined(stuck.txid()).thenCombine(chain.feeRates(), (waiting, rates) -> waiting
                    .filter(paid -> !own.isEmpty() && (isIdle || givenUp))
                    .filter(paid -> isBehind(paid, rates.within(1)) || givenUp && wasPassedOver(stuck.txid()))
                    .map(paid -> cheapestFirst(coins, paid, own.getFirst().scriptPubkey(), rates.within(1)))
                    .orElse(List.of()))
                    // Anybody's coin looks like ours. Not under our lock, as with signing.
                    .thenComposeAsync(better -> better.isEmpty() ? CompletableFuture.completedStage(better)
                            : areOwn.apply(own).thenApply(so -> so ? better : List.<Bytes>of()));
        });
    }

    /**
     * Of what pays enough now. If it did so before the last block too, it may have a rival that only the miners see.
     * Else fees have just fallen, and its channel may not have heard of that yet.
     */
    private boolean wasPassedOver(Bytes32 txid) {
        payingEnough.add(txid);
        return passedOver.contains(txid);
    }

    /**
     * One coin replaces the transaction, and then its others are free for nothing. More are spent only where that one
     * cannot pay, or where descendants are to be outbid too.
     */
    private static List<Bytes> cheapestFirst(List<FeeInput> coins, Unmined waiting, Bytes script, int perKw) {
        long feeSat = waiting.alone().feeSat();
        return IntStream.iterate(1, count -> count < 2 * coins.size(), count -> 2 * count)
                .mapToObj(count -> coins.subList(0, Math.min(count, coins.size())))
                .map(some -> isBehind(waiting, perKw) ? ReturnTransaction.of(some, feeSat, script, perKw)
                        : ReturnTransaction.ofPinned(some, feeSat, script, perKw))
                .flatMap(Optional::stream).toList();
    }

    private static boolean isBehind(Unmined waiting, int feeratePerKw) {
        ClaimRequest.Unconfirmed paid = waiting.worst(feeratePerKw);
        return paid.feeSat() * 1000 < feeratePerKw * (paid.weight() - ROUNDING_WEIGHT);
    }

    private CompletionStage<Boolean> publish(ChainTransaction stuck, List<Bytes> better) {
        return sign.apply(better.getFirst(), Optional.empty()).thenCompose(chain::publish).thenComposeAsync(answer -> {
            if (answer instanceof Published.Rejected rejected) {
                if (rejected.cause() == Published.Cause.FEE_TOO_LOW && better.size() > 1) {
                    return publish(stuck, better.subList(1, better.size()));
                }
                LOG.warn("a claim lacks coins that wait in transaction {}, and its replacement is refused: {}",
                        stuck.txid().reversed(), rejected.reason());
            } else {
                LOG.info("a claim lacks coins that waited in transaction {}: that was replaced",
                        stuck.txid().reversed());
            }
            return CompletableFuture.completedStage(!(answer instanceof Published.Rejected));
        });
    }
}
