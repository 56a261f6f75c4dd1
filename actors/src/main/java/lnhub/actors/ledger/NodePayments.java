package lnhub.actors.ledger;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.entity.SecretSource;
import lnhub.actors.ledger.LedgerList.Listed;
import lnhub.actors.news.Source;
import lnhub.actors.payment.PaymentListener;
import lnhub.actors.payment.PaymentListener.Refusal;
import lnhub.actors.payment.PaymentOrder;
import lnhub.actors.payment.PaymentView;
import lnhub.actors.payment.Payments;
import lnhub.actors.payment.RouteFinder;
import lnhub.actors.services.Refusals;
import lnhub.protocol.units.Bytes32;

/**
 * The node's payments with their numbers in the ledger; 0 where the ledger does not answer in time. Every change of a
 * payment is one update, and the last one is over. Cancelling a subscription stops the updates, never the payment.
 */
public class NodePayments {
    /** A payment in flight can be followed while the database is away. */
    private static final long LEDGER_WITHIN_MS = 200;

    private final Payments payments;
    private final SecretSource secrets;
    private final LedgerList<PaymentView> list;
    private final Source<PaymentView> changes;

    /** @param changes of the payments of all processes */
    public NodePayments(Payments payments, SecretSource secrets, LedgerList<PaymentView> list,
            Source<PaymentView> changes) {
        this.payments = payments;
        this.secrets = secrets;
        this.list = list;
        this.changes = changes;
    }

    /** For a new {@link PaymentOrder}. */
    public Bytes32 requestId() {
        return secrets.next();
    }

    /** Refuses with ALREADY_EXISTS when a payment of the same hash is in flight or has succeeded. */
    public Subscription pay(PaymentOrder order, Updates<Listed<PaymentView>> updates) {
        return payments.pay(order, listener(updates))::run;
    }

    /** The same over this path, and over others only as far as the order's limits allow. */
    public Subscription payOver(PaymentOrder order, RouteFinder.Path path, Updates<Listed<PaymentView>> updates) {
        return payments.payOver(order, path, listener(updates))::run;
    }

    /** The payment as it is now, then its changes. Refuses with NOT_FOUND. */
    public Subscription track(Bytes32 paymentHash, Updates<Listed<PaymentView>> updates) {
        // One that has succeeded need not be read from the journal again.
        CompletionStage<Subscription> tracked = list.findSucceeded(paymentHash).toCompletableFuture()
                .completeOnTimeout(Optional.empty(), LEDGER_WITHIN_MS, TimeUnit.MILLISECONDS)
                .exceptionally(_ -> Optional.empty())
                .thenApply(listed -> listed.filter(last -> !PaymentCuts.isUnderWay(last.view()))
                        .map(last -> tellOnly(last, updates))
                        .orElseGet(() -> payments.track(paymentHash, listener(updates))::run));
        return () -> tracked.thenAccept(Subscription::cancel);
    }

    private static Subscription tellOnly(Listed<PaymentView> last, Updates<Listed<PaymentView>> updates) {
        updates.next(last);
        updates.completed();
        return () -> { };
    }

    /** Every change of every payment, from now on. */
    public Subscription trackAll(Updates<Listed<PaymentView>> updates) {
        return changes.listen(new IndexedPayments(list::number, updates::next))::run;
    }

    /** The payment as it is now. Refuses with NOT_FOUND. */
    public CompletableFuture<PaymentView> lookup(Bytes32 paymentHash) {
        return first(_ -> true, updates -> track(paymentHash, updates));
    }

    /** The first update that is wanted. The subscription ends with the future, however that ends. */
    public static CompletableFuture<PaymentView> first(Predicate<PaymentView> wanted,
            Function<Updates<Listed<PaymentView>>, Subscription> subscribe) {
        CompletableFuture<PaymentView> first = new CompletableFuture<>();
        Subscription subscription = subscribe.apply(new Updates<>() {
            @Override
            public void next(Listed<PaymentView> payment) {
                if (wanted.test(payment.view())) {
                    first.complete(payment.view());
                }
            }

            @Override
            public void completed() {
                failed(new IllegalStateException("the payment's updates have ended early"));
            }

            @Override
            public void failed(Throwable cause) {
                first.completeExceptionally(cause);
            }
        });
        first.whenComplete((_, _) -> subscription.cancel());
        return first;
    }

    private PaymentListener listener(Updates<Listed<PaymentView>> updates) {
        IndexedPayments indexed = new IndexedPayments(list::number, updates::next);
        return new PaymentListener() {
            @Override
            public void next(PaymentView view) {
                indexed.accept(view);
            }

            @Override
            public void completed() {
                indexed.then(updates::completed);
            }

            @Override
            public void refused(Refusal reason) {
                indexed.then(() -> updates.failed(refusal(reason)));
            }
        };
    }

    /** By lnd's words, to the letter, clients know what has not failed: for other errors they pay again, or refund. */
    public static Refused refusal(PaymentListener.Refusal reason) {
        return switch (reason) {
            case IN_FLIGHT -> new Refused(Refused.Code.ALREADY_EXISTS, "payment is in transition");
            case PAID -> new Refused(Refused.Code.ALREADY_EXISTS, "invoice is already paid");
            case NOT_FOUND -> Refusals.notFound("payment isn't initiated");
        };
    }
}
