package lnhub.actors.ledger;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import lnhub.actors.BriefFailure;
import lnhub.actors.ledger.LedgerList.Listed;
import lnhub.actors.payment.PaymentView;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes updates of payments on in their order, each with its payment_index, which only the ledger knows. */
final class IndexedPayments implements Consumer<PaymentView> {
    private static final Logger LOG = LoggerFactory.getLogger(IndexedPayments.class);
    /** What became of a payment matters more than its index, and does not wait for a ledger that is away. */
    private static final long WITHIN_SECONDS = 2;

    private final Function<PaymentView, CompletionStage<Long>> indexes;
    private final Consumer<Listed<PaymentView>> updates;
    private CompletionStage<Void> passedOn = CompletableFuture.completedFuture(null);
    private Optional<Run> last = Optional.empty();

    /** A payment keeps its index until it is begun again. */
    private record Run(Bytes32 requestId, CompletableFuture<Long> index) {
    }

    IndexedPayments(Function<PaymentView, CompletionStage<Long>> indexes, Consumer<Listed<PaymentView>> updates) {
        this.indexes = indexes;
        this.updates = updates;
    }

    @Override
    public synchronized void accept(PaymentView view) {
        Run run = last.filter(same -> same.requestId.equals(view.order().requestId())).orElseGet(() ->
                new Run(view.order().requestId(), indexes.apply(view).toCompletableFuture().exceptionally(_ -> 0L)));
        last = Optional.of(run);
        append(passedOn.thenAcceptBoth(run.index.copy().completeOnTimeout(0L, WITHIN_SECONDS, TimeUnit.SECONDS),
                (_, index) -> updates.accept(new Listed<>(view, index, 0))));
    }

    /** Runs after all updates so far. */
    synchronized void then(Runnable end) {
        append(passedOn.thenRun(end));
    }

    private void append(CompletionStage<Void> next) {
        passedOn = next.exceptionally(failure -> {
            LOG.warn("a client was not told of a payment: {}", new BriefFailure(failure));
            return null;
        });
    }
}
