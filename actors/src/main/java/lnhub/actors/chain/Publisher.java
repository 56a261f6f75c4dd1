package lnhub.actors.chain;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import lnhub.actors.StageFailure;
import lnhub.protocol.channel.Publication;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Hands transactions of channels to the chain. What cannot be handed over now is handed over again by its channel, so
 * a failure is only told to the log. Whether a funding transaction will be taken is asked before the peer hears of it:
 * after that its channel hangs on it. Any thread may call it.
 */
public final class Publisher {
    private static final Logger LOG = LoggerFactory.getLogger(Publisher.class);
    /** A claim that has no answer by then is handed over again, as often as its channel looks. */
    private static final long ANSWER_SECONDS = 5;
    private static final int TRUC_VERSION = 3;

    private final Chain chain;
    private final Wallet wallet;
    private final UnsignedFundings unsigned;
    private final RareWarning trouble = new RareWarning();
    /** What the wallet is being told of. Missed blocks come faster than it answers, and claims must get through. */
    private final Set<Bytes32> adopting = ConcurrentHashMap.newKeySet();
    /** Claims that wait for an answer. A peer who keeps replacing one has all repeated, faster than that comes. */
    private final Set<Publication> underWay = ConcurrentHashMap.newKeySet();

    public Publisher(Chain chain, Wallet wallet) {
        this.chain = chain;
        this.wallet = wallet;
        this.unsigned = new UnsignedFundings(wallet);
    }

    /**
     * Makes a funding transaction, see {@link Wallet#fund}, that the mempool would take. Fails with
     * {@link UnacceptableTransaction} when it would not, and as the wallet and the chain fail; then its coins are free.
     */
    public CompletionStage<Wallet.FundedTransaction> fund(
            Bytes script, long amountSat, int feeratePerKw, CoinChoice coins) {
        return wallet.fund(script, amountSat, feeratePerKw, coins).thenCompose(funded ->
                UnsignedFundings.refusal(chain, funded.signedTx()).thenAccept(refused -> refused.ifPresent(why -> {
                    throw new UnacceptableTransaction(why);
                }))
                // A signer's refusal must come before anything is promised to the peer.
                .thenCompose(_ -> UnsignedFundings.isUnsigned(funded.signedTx()) ? wallet.keep(Wallet.UNNAMED, funded)
                        : CompletableFuture.<Void>completedFuture(null))
                .handle((nothing, failure) -> failure == null ? CompletableFuture.completedFuture(funded)
                        : wallet.release(funded.txid()).thenCompose(released ->
                                CompletableFuture.<Wallet.FundedTransaction>failedFuture(StageFailure.cause(failure))))
                .thenCompose(answer -> answer));
    }

    /**
     * Whether a block or the mempool has the transaction of this output; not where a block has spent that. Between two
     * questions a spend may leave the mempool, or come into it: so that is asked before and after.
     */
    public CompletionStage<Boolean> isPublished(OutPoint output) {
        return chain.unconfirmedSpends(Set.of(output)).thenCompose(before -> chain.spendableOutput(output)
                .thenCompose(unspent -> unspent.isPresent() || !before.isEmpty()
                        ? CompletableFuture.completedStage(true)
                        : chain.unconfirmedSpends(Set.of(output)).thenApply(after -> !after.isEmpty())));
    }

    /**
     * A funding without witnesses is signed first.
     *
     * @return completes once the chain has answered, whatever it said; fails if it could not be signed
     */
    public CompletionStage<Void> publish(Bytes transaction) {
        return unsigned.signed(transaction).thenCompose(this::handOver);
    }

    private CompletionStage<Void> handOver(Bytes transaction) {
        CompletionStage<Published> answer = chain.publish(transaction);
        // Only here it is known that the peer has signed for a funding. Should this fail, it comes with each block.
        answer.thenAccept(published -> {
            if (published instanceof Published.Rejected rejected && rejected.cause() == Published.Cause.FEE_TOO_LOW
                    && !needsChild(transaction, rejected)) {
                adopt(ChainTransaction.parse(transaction).txid());
            }
        });
        return told(transaction, answer);
    }

    /** A zero-fee commitment is refused alone, with each block: it goes out with the claim that spends its anchor. */
    private static boolean needsChild(Bytes transaction, Published.Rejected rejected) {
        if (rejected.cause() != Published.Cause.FEE_TOO_LOW) {
            return false;
        }
        ChainTransaction tx = ChainTransaction.parse(transaction);
        return tx.version() == TRUC_VERSION && PayToAnchor.isIn(tx);
    }

    private void adopt(Bytes32 txid) {
        if (adopting.add(txid)) {
            wallet.adopt(txid).whenComplete((done, failure) -> {
                adopting.remove(txid);
                if (failure != null) {
                    LOG.warn("the wallet was not told that transaction {} waits, it will be tried again: {}",
                            txid.reversed(), StageFailure.cause(failure).getMessage());
                }
            });
        }
    }

    /** A claim: the wallet signs its own inputs first, and a commitment that it pays for goes with it. */
    public void publish(Publication publication) {
        if (underWay.add(publication)) {
            CompletionStage<Bytes> signed = publication.coins()
                    ? wallet.signFeeInputs(publication.transaction(), publication.parent())
                    : CompletableFuture.completedFuture(publication.transaction());
            told(publication.transaction(), signed.thenCompose(transaction -> publication.parent()
                    .map(parent -> chain.publishPackage(List.of(parent, transaction)))
                    .orElseGet(() -> chain.publish(transaction)))).toCompletableFuture()
                    .completeOnTimeout(null, ANSWER_SECONDS, TimeUnit.SECONDS)
                    .thenRun(() -> underWay.remove(publication));
        }
    }

    public Chain chain() {
        return chain;
    }

    private CompletionStage<Void> told(Bytes transaction, CompletionStage<Published> answer) {
        return answer.handle((result, failure) -> {
            if (failure != null) {
                Throwable why = StageFailure.cause(failure);
                LOG.atLevel(trouble.level(why)).log("transaction {} could not be published, it will be tried again: {}",
                        txid(transaction), why.getMessage());
            } else if (result instanceof Published.Rejected rejected) {
                LOG.atLevel(needsChild(transaction, rejected) ? Level.DEBUG : Level.INFO).log(
                        "transaction {} was rejected: {} ({})", txid(transaction), rejected.reason(), rejected.cause());
            }
            return null;
        });
    }

    private static String txid(Bytes transaction) {
        return ChainTransaction.parse(transaction).txid().reversed().toString();
    }
}
