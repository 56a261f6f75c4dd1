package lnhub.node.wallet;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import lnhub.actors.StageFailure;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the mempool about the coins of a {@link SeedWallet}. A claim that lost to another is gone from there without a
 * word: what was to pay for it is whole again. Nor is it told what comes into a crowded one, where coins get stuck.
 * The wallet's payments are handed to it here, too.
 */
final class SeedMempool {
    private static final Logger LOG = LoggerFactory.getLogger(SeedMempool.class);

    private final Chain chain;
    private final SeedCoins coins;
    /** Payments that may yet be refused. They are not published again: their payers would be told no, and pay twice. */
    private final Set<Bytes32> unanswered = ConcurrentHashMap.newKeySet();

    SeedMempool(Chain chain, SeedCoins coins) {
        this.chain = chain;
        this.coins = coins;
    }

    /** Keeps a payment and hands it over; one that is refused is forgotten. */
    CompletionStage<FundedTransaction> publish(Bytes32 request, FundedTransaction payment) {
        unanswered.add(payment.txid());
        return CompletableFuture.completedFuture(payment).thenCompose(now -> first(request, payment))
                .whenComplete((paid, failure) -> unanswered.remove(payment.txid()));
    }

    private CompletionStage<FundedTransaction> first(Bytes32 request, FundedTransaction payment) {
        coins.willPublish(request, payment);
        // Who is not told what became of it looks for it among the wallet's transactions, before he pays again.
        coins.see(ChainTransaction.parse(payment.signedTx()));
        return chain.publish(payment.signedTx()).handle((published, silence) -> {
            if (silence != null) {
                LOG.warn("the payment {} will be published when the chain answers again: {}",
                        payment.txid().reversed(), StageFailure.cause(silence).getMessage());
                return payment;
            }
            return published(payment, published);
        });
    }

    private FundedTransaction published(FundedTransaction payment, Published published) {
        if (published instanceof Published.Rejected rejected) {
            try {
                coins.forget(payment.txid());
            } catch (UncheckedIOException away) {
                // The reservation has left memory though its write failed, so a second call gets past that and
                // strikes the payment from the ledger: else a child could bring it into a mempool.
                coins.forget(payment.txid());
                throw away;
            }
            throw new IllegalArgumentException("nothing was paid, the network refuses: " + rejected.reason());
        }
        return payment;
    }

    /** Forgets a funding, unless the mempool or a block has it now: then its coins are spent. */
    CompletionStage<Void> release(Bytes32 txid) {
        CompletionStage<Boolean> nowhere = coins.seen(txid)
                .map(tx -> chain.spendableOutput(tx.inputs().getFirst().outPoint()).thenApply(Optional::isPresent))
                .orElseGet(() -> CompletableFuture.completedFuture(true));
        return nowhere.thenAccept(so -> {
            if (so) {
                coins.forget(txid);
            }
        });
    }

    /** See {@link Wallet#remove}. */
    CompletionStage<Void> remove(Bytes32 txid) {
        return chain.unmined(txid).thenAccept(entry -> {
            if (entry.isPresent() || unanswered.contains(txid)) {
                throw new IllegalArgumentException("the mempool has the transaction, so it can confirm and its inputs"
                        + " are not free");
            }
            coins.remove(txid);
        });
    }

    /** No child may bring such a payment into a mempool either. */
    void requireAnsweredParents(Bytes child) {
        if (ChainTransaction.parse(child).inputs().stream().anyMatch(in -> unanswered.contains(in.outPoint().txid()))) {
            throw new IllegalArgumentException("it spends from a payment that the network has not answered yet");
        }
    }

    void publishAgain() {
        for (WalletState.Funded entry : coins.toPublish(unanswered)) {
            coins.see(entry.tx());
            if (entry.isPublishedByWallet()) {
                chain.publish(entry.tx().raw()).whenComplete((published, failure) ->
                        LOG.info("published {} again: {}", entry.tx().txid().reversed(),
                                failure == null ? published : failure.getMessage()));
            }
        }
    }

    /** About all coins. Never fails: it is asked again with the next block. */
    CompletionStage<Void> look() {
        Map<OutPoint, Bytes32> spent = coins.spentUnconfirmed();
        CompletionStage<Void> seen = chain.unconfirmedSpends(coins.watched())
                .thenAccept(all -> seeUnlessOvertaken(all, spent));
        forgetGone(spent);
        return seen.exceptionally(unknown -> null);
    }

    /** What was told while the answer was on its way may have replaced these, and is not told a second time. */
    private void seeUnlessOvertaken(List<ChainTransaction> answer, Map<OutPoint, Bytes32> spentBefore) {
        synchronized (coins) {
            Map<OutPoint, Bytes32> since = coins.spentUnconfirmed();
            since.entrySet().removeAll(spentBefore.entrySet());
            answer.stream().filter(tx -> tx.inputs().stream().noneMatch(in -> since.containsKey(in.outPoint())))
                    .forEach(coins::see);
        }
    }

    /** About what lacks a coin since a reorganisation. Never fails: it is asked again with the next block. */
    CompletionStage<Void> lookForLost() {
        return CompletableFuture.allOf(coins.stranded((entry, known) -> LostCoins.anyOf(entry, chain, known)
                .thenAccept(lost -> coins.judge(entry, lost)).toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new)).exceptionally(unknown -> null);
    }

    /**
     * A coin is missing too where something spends it that was not told yet. What has made that one must stay: it
     * would take its other coins and its children with it, and none of them is told a second time.
     *
     * @return whether there was anything to forget
     */
    CompletionStage<Boolean> forgetThrownOut(List<OutPoint> missing) {
        return missing.stream().map(OutPoint::txid).distinct().map(txid -> chain.unmined(txid).thenApply(waits -> {
            if (waits.isEmpty()) {
                coins.forgetUnlessConfirmed(txid);
            }
            return waits.isEmpty();
        })).reduce(CompletableFuture.completedFuture(false), (one, more) -> one.thenCombine(more, Boolean::logicalOr));
    }

    /** Whether coins that were given back are whole again: another claim may need them before the next block. */
    CompletionStage<Void> lookAt(List<FeeInput> released) {
        Map<OutPoint, Bytes32> spent = coins.spentUnconfirmed();
        spent.keySet().retainAll(released.stream().map(FeeInput::outPoint).collect(Collectors.toSet()));
        return forgetGone(spent);
    }

    /** Never fails: it is asked again with the next block. */
    private CompletionStage<Void> forgetGone(Map<OutPoint, Bytes32> spent) {
        return CompletableFuture.allOf(spent.entrySet().stream().map(spend -> chain.spendableOutput(spend.getKey())
                .thenAccept(there -> there.ifPresent(free -> coins.forgetUnlessConfirmed(spend.getValue())))
                .toCompletableFuture()).toArray(CompletableFuture<?>[]::new)).exceptionally(unknown -> null);
    }
}
