package lnhub.actors.fees;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import lnhub.actors.BriefFailure;
import lnhub.actors.StageFailure;
import lnhub.actors.api.Refused;
import lnhub.actors.entity.SecretSource;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.invoice.NewInvoice;
import lnhub.actors.invoice.StoredInvoice;
import lnhub.actors.ledger.NodeInvoices;
import lnhub.actors.ledger.NodePayments;
import lnhub.actors.payment.PaymentOrder;
import lnhub.actors.payment.PaymentView;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.FeeHistory;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.fees.Rebalance;
import lnhub.routing.fees.RebalanceCosts;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Pays the engine's rebalancings as an operator would: an invoice of our own, paid in a circle. */
final class Rebalancer {
    private static final Logger LOG = LoggerFactory.getLogger(Rebalancer.class);
    private static final Duration TRIED_FOR = Duration.ofMinutes(2);
    private static final Duration INVOICE_EXPIRY = Duration.ofMinutes(10);
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(5);
    private static final int MAX_PARTS = 4;
    /** A week: for so long a node on the route can hold the amount up. */
    private static final int CLTV_LIMIT = 1_008;
    private static final int MAX_OUTGOING = 100;

    private final FeeServices services;
    private final NodeInvoices invoices;
    private final NodePayments payments;
    private final SecretSource secrets;

    /** The hash is known before the invoice exists, so that the round can store it. */
    record Order(Rebalance rebalance, Bytes32 preimage) {
        Bytes32 paymentHash() {
            return Hashes.sha256(preimage.toArray());
        }

        @Override
        public String toString() {
            return "Order(" + paymentHash() + ")";
        }
    }

    Rebalancer(FeeServices services, NodeInvoices invoices, NodePayments payments, SecretSource secrets) {
        this.services = services;
        this.invoices = invoices;
        this.payments = payments;
        this.secrets = secrets;
    }

    Order order(Rebalance rebalance) {
        return new Order(rebalance, secrets.next());
    }

    FeeHistory.Rebalance row(Order order, long nowMs) {
        return new FeeHistory.Rebalance(order.paymentHash(), nowMs, services.codec().encode(order.rebalance),
                FeeHistory.Status.OPEN, 0);
    }

    static RebalanceCosts costs(List<FeeHistory.Rebalance> rows, KryoCodec codec, long nowMs) {
        return new RebalanceCosts(rows.stream().filter(row -> row.status() != FeeHistory.Status.FAILED)
                .map(row -> new RebalanceCosts.Cost(row.atMs(), codec.decode(row.record(), Rebalance.class),
                        row.status() == FeeHistory.Status.OPEN ? OptionalLong.empty() : OptionalLong.of(row.feeMsat())))
                .toList(), nowMs);
    }

    void pay(Order order) {
        Rebalance wanted = order.rebalance;
        List<ShortChannelId> outgoing = wanted.sources().stream().map(services.channels()::with).flatMap(List::stream)
                .filter(channel -> !services.channels().isPinned(channel.ref()))
                .map(NodeChannel::shortChannelId).limit(MAX_OUTGOING).toList();
        // Without any, the payment could leave by every channel.
        if (outgoing.isEmpty()) {
            return;
        }
        PaymentOrder.Limits limits = new PaymentOrder.Limits(wanted.maxFeeMsat(), CLTV_LIMIT, TRIED_FOR.toMillis(),
                outgoing, MAX_PARTS, Optional.of(wanted.target()), Long.MAX_VALUE);
        NewInvoice invoice = new NewInvoice(OptionalLong.of(wanted.amountMsat()), "rebalancing by the fee engine",
                Optional.empty(), Optional.of(order.preimage), INVOICE_EXPIRY.toSeconds(),
                NewInvoice.DEFAULT_FINAL_DELTA, List.of(), List.of());
        invoices.add(invoice, Optional.empty()).thenCompose(added -> pay(added.view().invoice(), limits))
                .thenCompose(this::record).exceptionally(failure -> {
                    LOG.warn("rebalancing {} has no outcome yet: {}", order.paymentHash(), new BriefFailure(failure));
                    return null;
                });
    }

    private CompletionStage<PaymentView> pay(StoredInvoice invoice, PaymentOrder.Limits limits) {
        PaymentOrder order = PaymentOrder.of(payments.requestId(), invoice.decoded().orElseThrow(),
                invoice.paymentRequest(), 0, limits, invoices.clock().instant().getEpochSecond());
        return NodePayments.first(PaymentView::isOver, updates -> payments.pay(order, updates));
    }

    /** Asks what became of the payments whose end nobody has seen. One that gives no answer stays open. */
    CompletionStage<Void> recordOutcomes() {
        return services.tables().ask(services.tables().feeHistory()::rebalances).thenCompose(rows ->
                CompletableFuture.allOf(rows.stream().filter(row -> row.status() == FeeHistory.Status.OPEN)
                        .map(row -> payments.lookup(row.paymentHash())
                                .orTimeout(ANSWER_WITHIN.toMillis(), TimeUnit.MILLISECONDS).thenCompose(this::record)
                                .exceptionallyCompose(failure -> unanswered(row.paymentHash(), failure)))
                        .toArray(CompletableFuture<?>[]::new)));
    }

    /** A payment that has not begun a round later never will: its process has died in between. */
    private CompletionStage<Void> unanswered(Bytes32 paymentHash, Throwable failure) {
        return StageFailure.cause(failure) instanceof Refused refused
                && refused.code() == Refused.Code.NOT_FOUND
                ? ended(paymentHash, FeeHistory.Status.FAILED, 0) : CompletableFuture.completedFuture(null);
    }

    private CompletionStage<Void> record(PaymentView payment) {
        return switch (payment.status()) {
            case SUCCEEDED -> ended(payment.order().paymentHash(), FeeHistory.Status.SUCCEEDED, payment.feeMsat());
            case FAILED -> ended(payment.order().paymentHash(), FeeHistory.Status.FAILED, 0);
            case IN_FLIGHT -> CompletableFuture.completedFuture(null);
        };
    }

    private CompletionStage<Void> ended(Bytes32 paymentHash, FeeHistory.Status status, long feeMsat) {
        return services.tables().ask(() -> {
            services.tables().feeHistory().ended(paymentHash, status, feeMsat);
            return null;
        });
    }
}
