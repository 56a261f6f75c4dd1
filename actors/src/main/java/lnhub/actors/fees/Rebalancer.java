package lnhub.actors.fees;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import lnhub.actors.BriefFailure;
import lnhub.actors.StageFailure;
import lnhub.actors.api.AddInvoice;
import lnhub.actors.api.Payment;
import lnhub.actors.api.PaymentTarget;
import lnhub.actors.api.Refused;
import lnhub.actors.api.SendPayment;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.entity.SecretSource;
import lnhub.actors.forward.NodeChannel;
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
    private final Payer payer;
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

    Rebalancer(FeeServices services, Payer payer, SecretSource secrets) {
        this.services = services;
        this.payer = payer;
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
        payer.addInvoice().apply(new AddInvoice(wanted.amountMsat(), "rebalancing by the fee engine", Optional.empty(),
                        Optional.of(order.preimage), INVOICE_EXPIRY, OptionalInt.empty(), false, List.of(),
                        Optional.empty()))
                .thenCompose(invoice -> first(updates -> payer.send().apply(new SendPayment(
                        new PaymentTarget.ToInvoice(invoice.paymentRequest(), 0), wanted.maxFeeMsat(),
                        TRIED_FOR, MAX_PARTS, OptionalInt.of(CLTV_LIMIT), outgoing, false, true,
                        Optional.of(wanted.target()), Map.of(), Long.MAX_VALUE), updates)))
                .thenCompose(this::record).exceptionally(failure -> {
                    LOG.warn("rebalancing {} has no outcome yet: {}", order.paymentHash(), new BriefFailure(failure));
                    return null;
                });
    }

    /** Asks what became of the payments whose end nobody has seen. One that gives no answer stays open. */
    CompletionStage<Void> recordOutcomes() {
        return services.tables().ask(services.tables().feeHistory()::rebalances).thenCompose(rows ->
                CompletableFuture.allOf(rows.stream().filter(row -> row.status() == FeeHistory.Status.OPEN)
                        .map(row -> first(updates -> payer.track().apply(row.paymentHash(), updates))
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

    private CompletionStage<Void> record(Payment payment) {
        return switch (payment.status()) {
            case SUCCEEDED -> ended(payment.paymentHash(), FeeHistory.Status.SUCCEEDED, payment.feeMsat());
            case FAILED -> ended(payment.paymentHash(), FeeHistory.Status.FAILED, 0);
            case INITIATED, IN_FLIGHT -> CompletableFuture.completedFuture(null);
        };
    }

    private CompletionStage<Void> ended(Bytes32 paymentHash, FeeHistory.Status status, long feeMsat) {
        return services.tables().ask(() -> {
            services.tables().feeHistory().ended(paymentHash, status, feeMsat);
            return null;
        });
    }

    private static CompletableFuture<Payment> first(Function<Updates<Payment>, Subscription> subscribe) {
        CompletableFuture<Payment> first = new CompletableFuture<>();
        Subscription subscription = subscribe.apply(new Updates<>() {
            @Override
            public void next(Payment payment) {
                first.complete(payment);
            }

            @Override
            public void completed() {
                failed(new IllegalStateException("the payment's updates have ended before the first"));
            }

            @Override
            public void failed(Throwable cause) {
                first.completeExceptionally(cause);
            }
        });
        first.whenComplete((_, _) -> subscription.cancel());
        return first;
    }
}
