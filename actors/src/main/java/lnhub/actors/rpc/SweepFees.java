package lnhub.actors.rpc;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import lnhub.actors.chain.Chain;
import lnhub.actors.services.ApiServices;
import lnhub.persistence.tables.WalletTransactions;
import lnhub.persistence.tables.WalletTransactions.Row;
import lnhub.protocol.units.Bytes32;

/**
 * Finds the fees of sweeps. The wallet cannot compute them, since it does not know the amounts of a channel's outputs.
 * So bitcoind is asked when a sweep is first listed, and its answer is stored.
 */
final class SweepFees {
    /** bitcoind reads a block for each. What is not found in this time is looked up by the next call. */
    private static final Duration LONGEST = Duration.ofSeconds(3);

    private final ApiServices services;
    private final Map<Bytes32, Long> found = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> done = new CompletableFuture<>();

    private SweepFees(ApiServices services) {
        this.services = services;
    }

    /** @return by txid; it lacks those that bitcoind did not give, as for a pruned block */
    static CompletionStage<Map<Bytes32, Long>> of(List<Row> sweeps, ApiServices services) {
        if (sweeps.isEmpty()) {
            return CompletableFuture.completedFuture(Map.of());
        }
        SweepFees fees = new SweepFees(services);
        // The newest first: old ones may be pruned, and would use up the time of every call.
        fees.next(sweeps.reversed().iterator());
        return fees.done.completeOnTimeout(null, LONGEST.toMillis(), TimeUnit.MILLISECONDS)
                .thenApply(_ -> Map.copyOf(fees.found));
    }

    /** One at a time, so that claims do not wait for bitcoind behind these calls. */
    private void next(Iterator<Row> sweeps) {
        if (done.isDone() || !sweeps.hasNext()) {
            done.complete(null);
            return;
        }
        Row sweep = sweeps.next();
        ask(sweep).thenCompose(fee -> services.tables().ask(() -> {
            if (fee.isPresent()) {
                found.put(sweep.txid(), fee.get());
                services.tables().transactions().setFee(sweep.txid(), fee.get());
            }
            return null;
        })).whenComplete((_, failure) -> {
            if (failure == null) {
                next(sweeps);
            } else {
                done.complete(null);
            }
        });
    }

    private CompletionStage<Optional<Long>> ask(Row sweep) {
        Chain chain = services.chain().blocks();
        return sweep.height() == WalletTransactions.UNCONFIRMED
                ? chain.unmined(sweep.txid()).thenApply(entry -> entry.map(known -> known.alone().feeSat()))
                : chain.minedFeeSat(sweep.txid(), sweep.blockHash());
    }
}
