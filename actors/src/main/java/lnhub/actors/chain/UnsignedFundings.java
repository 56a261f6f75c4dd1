package lnhub.actors.chain;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import lnhub.actors.StageFailure;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.units.Bytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the wallet sign fundings that it left unsigned, see {@link Wallet#signsAtPublication}. They are recognised by
 * their missing witnesses, so that a node that has gone back to its own keys signs them too. Any thread may call it.
 */
public final class UnsignedFundings {
    private static final Logger LOG = LoggerFactory.getLogger(UnsignedFundings.class);
    /** With an absent signer some ten minutes. By then its channel hands it over again, with a block. */
    private static final int ATTEMPTS = 40;
    private static final Executor AFTER_A_PAUSE = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);

    private final Wallet wallet;
    /** Missed blocks come faster than the wallet answers, and each repeats the funding. */
    private final Map<Bytes, CompletionStage<Bytes>> underWay = new ConcurrentHashMap<>();

    UnsignedFundings(Wallet wallet) {
        this.wallet = wallet;
    }

    /** Whether it is a transaction without any witness. What is no transaction at all is left to bitcoind. */
    public static boolean isUnsigned(Bytes transaction) {
        try {
            return ChainTransaction.parse(transaction).isUnsigned();
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /** As {@link Chain#refusal}, but for missing signatures. bitcoind checks scripts last, after inputs and fee. */
    public static CompletionStage<Optional<Published.Rejected>> refusal(Chain chain, Bytes funding) {
        return chain.refusal(funding).thenApply(refused ->
                refused.filter(why -> !(why.reason().contains("script-verify-flag") && isUnsigned(funding))));
    }

    /** Any other transaction is given back at once. */
    CompletionStage<Bytes> signed(Bytes transaction) {
        if (!isUnsigned(transaction)) {
            return CompletableFuture.completedFuture(transaction);
        }
        CompletableFuture<Void> begun = new CompletableFuture<>();
        CompletionStage<Bytes> signed = underWay.computeIfAbsent(transaction, _ -> begun
                .thenCompose(_ -> attempt(transaction, 1)).whenComplete((_, _) -> underWay.remove(transaction)));
        begun.complete(null); // outside the map's lock: the wallet may answer at once
        return signed;
    }

    private CompletionStage<Bytes> attempt(Bytes funding, int number) {
        return wallet.signFeeInputs(funding, Optional.empty()).exceptionallyComposeAsync(failure -> {
            if (number == 1) {
                LOG.warn("funding transaction {} is not published until it is signed, which is tried again: {}",
                        ChainTransaction.parse(funding).txid().reversed(), StageFailure.cause(failure).getMessage());
            }
            return number < ATTEMPTS ? attempt(funding, number + 1) : CompletableFuture.failedFuture(failure);
        }, AFTER_A_PAUSE);
    }
}
