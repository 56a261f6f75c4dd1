package lnhub.node.wallet;

import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.actors.StageFailure;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Unmined;
import lnhub.actors.chain.Unspent;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.ChildTransaction;
import lnhub.protocol.claims.ClaimRequest.Unconfirmed;
import lnhub.protocol.claims.FeeCoins;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The change of a payment or a funding counts for the fee reserve, but pays for no claim before a block has it, and
 * when fees rise that takes days. So when a claim lacks coins a child pays for the one with the most change. It is
 * never replaced: its payee counts on it. For all threads.
 */
final class StuckChange {
    private static final Logger LOG = LoggerFactory.getLogger(StuckChange.class);
    /** Times the claim's own fee, unless it saves more: a funding with a hundred outputs is not worth a small HTLC. */
    private static final int DEAREST = 10;
    private static final CompletionStage<Boolean> YES = CompletableFuture.completedStage(true);
    private static final CompletionStage<Boolean> NO = CompletableFuture.completedStage(false);

    private final Chain chain;
    private final BiFunction<Bytes, Optional<Bytes>, CompletionStage<Bytes>> sign;
    /** What claims have waited for since the last block, and before it. */
    private Set<Bytes32> now = new HashSet<>();
    private Set<Bytes32> before = Set.of();
    /** What was allowed since the last block: claims ask every few seconds, and estimates change with blocks. */
    private long allowedSat;
    /** Whether that has paid for none: then a little more may, and who allows less may ask first in every block. */
    private volatile boolean inVain;

    /**
     * The largest output that a transaction pays to the wallet.
     *
     * @param alone whether all outputs are the wallet's
     * @param own   all that could pay for it
     */
    record Change(ChainTransaction parent, int index, boolean alone, Set<OutPoint> own) {
        static Optional<Change> of(ChainTransaction parent, Predicate<OutPoint> own) {
            int[] all = IntStream.range(0, parent.outputs().size()).filter(i -> own.test(parent.outPoint(i))).toArray();
            int[] coins = IntStream.of(all).filter(i -> FeeCoins.isP2wpkh(parent.outputs().get(i).scriptPubkey()))
                    .toArray();
            Set<OutPoint> outPoints = IntStream.of(coins).mapToObj(parent::outPoint).collect(Collectors.toSet());
            return IntStream.of(coins)
                    .mapToObj(i -> new Change(parent, i, all.length == parent.outputs().size(), outPoints))
                    .max(Comparator.comparingLong(Change::sat));
        }

        /** The output whose child pays most, which may be the operator's; without any, this one. */
        private Change paying(List<ChainTransaction> spends) {
            Change best = this;
            long mostSat = 0;
            for (ChainTransaction spend : spends) {
                OutPoint coin = spend.inputs().getFirst().outPoint();
                Change other = new Change(parent, coin.index(), alone, own);
                if (own.contains(coin) && other.isParentOrChild(spend) && other.feeSat(spend) > mostSat) {
                    best = other;
                    mostSat = other.feeSat(spend);
                }
            }
            return best;
        }

        private long feeSat(ChainTransaction child) {
            return child.inputs().stream().mapToLong(input -> satOf(input.outPoint())).sum()
                    - child.outputs().getFirst().amountSat();
        }

        /** This output, then the others that nothing but its child spends, the largest first. */
        private List<Integer> parts(List<ChainTransaction> spends) {
            OutPoint first = parent.outPoint(index);
            List<ChainTransaction> others = spends.stream().filter(tx -> tx.inputSpending(first).isEmpty()).toList();
            return Stream.concat(Stream.of(first), own.stream().filter(coin -> !coin.equals(first)
                            && others.stream().noneMatch(tx -> tx.inputSpending(coin).isPresent()))
                    .sorted(Comparator.comparingLong(this::satOf).reversed().thenComparingInt(OutPoint::index)))
                    .map(OutPoint::index).toList();
        }

        private long satOf(OutPoint coin) {
            return parent.outputs().get(coin.index()).amountSat();
        }

        private ChainTransaction.Output output() {
            return parent.outputs().get(index);
        }

        private long sat() {
            return output().amountSat();
        }

        /** The wallet splits its change: to give up one part may free the others. */
        private long ownSat() {
            return own.stream().mapToLong(this::satOf).sum();
        }

        /** What the parent and its child spend: together they would replace whatever else does. */
        private Set<OutPoint> spent() {
            return Stream.concat(parent.inputs().stream().map(ChainTransaction.Input::outPoint),
                    Stream.of(parent.outPoint(index))).collect(Collectors.toSet());
        }

        /** Anything else is a program's, or has taken the parent's place, and must not be replaced. */
        private boolean isParentOrChild(ChainTransaction spend) {
            return spend.txid().equals(parent.txid()) || spend.inputSpending(parent.outPoint(index)).isPresent()
                    && spend.inputs().stream().allMatch(input -> own.contains(input.outPoint()))
                    && spend.outputs().size() == 1
                    && spend.outputs().getFirst().scriptPubkey().equals(output().scriptPubkey());
        }
    }

    /** @param sign adds the wallet's witnesses to a transaction, given its parent */
    StuckChange(Chain chain, BiFunction<Bytes, Optional<Bytes>, CompletionStage<Bytes>> sign) {
        this.chain = chain;
        this.sign = sign;
    }

    synchronized void newBlock() {
        before = now;
        now = new HashSet<>();
        allowedSat = 0;
    }

    /**
     * Nobody waits for it: the claim asks again.
     *
     * @param amountSat what the claim wants to pay
     * @param worthSat what it saves: half of that may go to the claim and the child together
     * @param all of transactions that were published and are in no block
     * @param kept has the payments; what else pays the wallet alone, {@link StuckCoins} replaces
     * @return ends when all has been tried, and never fails
     */
    synchronized CompletionStage<Void> hurry(long amountSat, long worthSat, List<Change> all, ReservedCoins kept) {
        List<Change> waiting = all.stream()
                .filter(change -> !change.alone || kept.funded(change.parent.txid()).isPresent()).toList();
        waiting.forEach(change -> now.add(change.parent.txid()));
        long mostSat = Math.max(DEAREST * amountSat, worthSat / 2 - amountSat);
        if (waiting.isEmpty() || mostSat <= (inVain ? allowedSat : 2 * allowedSat)) {
            return CompletableFuture.completedStage(null);
        }
        allowedSat = mostSat;
        inVain = false;
        return first(waiting.stream().sorted(Comparator.comparingLong(Change::ownSat).reversed()).toList().iterator(),
                mostSat).exceptionally(this::failed);
    }

    private synchronized Void failed(Throwable failure) {
        LOG.warn("a claim lacks coins that wait as change, and they could not be paid for: {}",
                StageFailure.cause(failure).getMessage());
        allowedSat = 0;
        return null;
    }

    private CompletionStage<Void> first(Iterator<Change> left, long mostSat) {
        if (!left.hasNext()) {
            inVain = true;
            return CompletableFuture.completedStage(null);
        }
        // Not in this call, which would go as deep as the list is long.
        return comes(left.next(), mostSat)
                .thenComposeAsync(comes -> comes ? CompletableFuture.completedStage(null) : first(left, mostSat));
    }

    /**
     * Whether the next block is likely to have it. A child that is there is replaced if the change can pay for that: a
     * second one would pay for the parent all over again, and a payee can leave room for only one.
     */
    private CompletionStage<Boolean> comes(Change largest, long mostSat) {
        long budgetSat = Math.min(mostSat, largest.ownSat() / 2);
        return chain.unconfirmedSpends(largest.own).thenCompose(spends -> childless(spends).thenApply(largest::paying)
                .thenCompose(change -> payFrom(change, spends, budgetSat, () -> change.index == largest.index ? NO
                        : payFrom(largest, spends, budgetSat, () -> NO))));
    }

    /** What pays the estimate may be too little to replace two. */
    private CompletionStage<List<ChainTransaction>> childless(List<ChainTransaction> all) {
        return chain.unconfirmedSpends(all.stream().map(tx -> tx.outPoint(0)).collect(Collectors.toSet()))
                .thenApply(children -> all.stream().filter(tx -> children.stream()
                        .noneMatch(child -> child.inputSpending(tx.outPoint(0)).isPresent())).toList());
    }

    private CompletionStage<Boolean> payFrom(Change change, List<ChainTransaction> spends, long budgetSat,
            Supplier<CompletionStage<Boolean>> ifDear) {
        return paid(change).thenCompose(paid -> paid.isEmpty() ? NO : chain.feeRates().thenCompose(rates -> {
            int rate = rates.within(1);
            return paysEnough(change, spends, paid.get(), rate).thenCompose(enough -> enough ? YES
                    : ChildTransaction.of(change.parent, change.parts(spends), paid.get(), rate, budgetSat)
                            .map(child -> publish(change, child)).orElseGet(ifDear));
        }));
    }

    /** Alone, or with the child that is there: after the estimate has fallen, a new one could not replace that. */
    private CompletionStage<Boolean> paysEnough(Change change, List<ChainTransaction> spends, Unconfirmed parent,
            long feeratePerKw) {
        if (parent.feeSat() * 1000 >= feeratePerKw * parent.weight()) {
            return YES;
        }
        return spends.stream().filter(change::isParentOrChild).findAny().map(child -> chain.unmined(child.txid())
                .thenApply(waiting -> waiting.map(Unmined::alone).filter(paid -> (parent.feeSat() + paid.feeSat())
                        * 1000 >= feeratePerKw * (parent.weight() + paid.weight())).isPresent())).orElse(NO);
    }

    /** Empty where it is to be left alone. A claim is: it would have to outbid the child when it is raised. */
    private CompletionStage<Optional<Unconfirmed>> paid(Change change) {
        ChainTransaction parent = change.parent;
        List<CompletableFuture<Optional<Unspent>>> inputs = parent.inputs().stream()
                .map(input -> chain.unspentOutput(input.outPoint()).toCompletableFuture()).toList();
        return CompletableFuture.allOf(inputs.toArray(CompletableFuture<?>[]::new))
                .thenCompose(all -> chain.unconfirmedSpends(change.spent()))
                .thenCombine(chain.unmined(parent.txid()), (spends, waiting) -> {
                    List<Unspent> coins = inputs.stream().flatMap(input -> input.join().stream())
                            .filter(coin -> !isOfAChannel(coin.scriptPubkey())).toList();
                    return coins.size() < inputs.size() || !spends.stream().allMatch(change::isParentOrChild)
                            ? Optional.empty() : waiting.map(Unmined::alone).or(() -> dropped(parent, coins));
                });
    }

    /** P2WSH (BIP 141). A wallet that is older than the hub may pay with coins of any other kind. */
    private static boolean isOfAChannel(Bytes script) {
        return script.length() == 34 && script.at(0) == 0 && script.at(1) == 32;
    }

    /** Only after a block: a payment that the network refuses just now would be made, and its payer told no. */
    private synchronized Optional<Unconfirmed> dropped(ChainTransaction parent, List<Unspent> coins) {
        long feeSat = coins.stream().mapToLong(Unspent::amountSat).sum()
                - parent.outputs().stream().mapToLong(ChainTransaction.Output::amountSat).sum();
        return Optional.of(new Unconfirmed(WitnessSigning.parse(parent.raw()).getWeight(), feeSat))
                .filter(paid -> before.contains(parent.txid()));
    }

    private CompletionStage<Boolean> publish(Change change, Bytes child) {
        Bytes parent = change.parent.raw();
        return sign.apply(child, Optional.of(parent))
                .thenCompose(signed -> chain.publishPackage(List.of(parent, signed))).thenApply(answer -> {
                    LOG.info("a claim lacks the change of transaction {}, so a child pays for that: {}",
                            change.parent.txid().reversed(), answer);
                    return !(answer instanceof Published.Rejected);
                });
    }
}
