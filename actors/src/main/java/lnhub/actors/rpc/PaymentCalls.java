package lnhub.actors.rpc;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.actors.api.Payment;
import lnhub.actors.api.PaymentStatus;
import lnhub.actors.api.PaymentTarget;
import lnhub.actors.api.SendPayment;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.payment.PaymentOrder;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.PaymentApi;
import lnhub.actors.services.Refusals;
import lnhub.protocol.blinding.PaymentPath;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.invoice.Invoice;
import lnhub.protocol.invoice.InvoiceText;
import lnhub.protocol.invoice.RoutingHint;
import lnhub.protocol.offer.Bolt12Invoice;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;

/** Payments of the operator's, made into orders that leave no question open. */
public final class PaymentCalls {
    /** No node forwards what expires later (BOLT 4, "max_htlc_cltv Selection"). */
    private static final int MAX_CLTV_EXPIRY_DELTA = 2_016;
    private static final int MAX_OUTGOING = 1_000;

    private final ApiServices services;

    public PaymentCalls(ApiServices services) {
        this.services = services;
    }

    public Subscription send(SendPayment request, Updates<Payment> updates) {
        Updates<Payment> wanted = request.inFlightUpdates() ? updates : onlyLast(updates);
        if (request.target() instanceof PaymentTarget.ToInvoice target) {
            Invoice invoice = read(target);
            if (services.facts().clock().instant().getEpochSecond() >= invoice.expiresAt()) {
                return track(invoice.paymentHash(),
                        new ExpiredInvoice(InvoiceText.bare(target.paymentRequest()), invoice.expiresAt(), wanted));
            }
        }
        return services.payments().pay(order(request), wanted);
    }

    public Subscription track(Bytes32 paymentHash, Updates<Payment> updates) {
        return services.payments().track(paymentHash, updates);
    }

    private PaymentApi.Order order(SendPayment request) {
        Refusals.within("the fee limit in millisatoshi", request.feeLimitMsat(), 0, Invoice.MAX_AMOUNT_MSAT);
        Refusals.check(request.timeout().toMillis() > 0, "the timeout must be positive");
        Refusals.check(request.maxParts() >= 1, "a payment has at least one part");
        Refusals.within("the number of outgoing channels", request.outgoingChannels().size(), 0, MAX_OUTGOING);
        // lnd's clients send "no limit" as the largest number there is.
        OptionalInt wanted = request.cltvLimit();
        Refusals.check(wanted.isEmpty() || wanted.getAsInt() > 0, "the cltv limit must be positive");
        int cltvLimit = Math.min(wanted.orElse(MAX_CLTV_EXPIRY_DELTA), MAX_CLTV_EXPIRY_DELTA);
        PaymentApi.Order order = switch (request.target()) {
            case PaymentTarget.ToInvoice invoice -> toInvoice(invoice, request, cltvLimit);
            case PaymentTarget.ToNode node -> toNode(node, request, cltvLimit);
        };
        Refusals.within("the amount in millisatoshi", order.amountMsat(), 1, Invoice.MAX_AMOUNT_MSAT);
        Refusals.within("the final cltv_expiry_delta", order.finalCltvExpiryDelta(), 0, MAX_CLTV_EXPIRY_DELTA);
        check(order, request);
        return order;
    }

    private void check(PaymentApi.Order order, SendPayment request) {
        long parts = Math.ceilDiv(order.amountMsat(), order.maxPartMsat());
        Refusals.check(parts <= order.maxParts(), "max_shard_size_msat makes " + parts + " parts of the payment, and"
                + " max_parts and the payee allow " + order.maxParts());
        Refusals.customTypes(order.records().keySet());
        boolean toItself = order.destination().equals(services.facts().nodeId());
        Refusals.check(!toItself || request.toItself(), "self-payments not allowed: the invoice is this node's own, and"
                + " paying it needs allow_self_payment");
        Refusals.check(!toItself || !order.outgoingChannels().isEmpty() || order.lastHop().isPresent(),
                "a payment to this node itself needs to know by which channels it leaves (outgoing_chan_ids), with"
                + " whom it comes back (last_hop_pubkey), or both");
        Refusals.check(toItself || order.lastHop().isEmpty(),
                "last_hop_pubkey is supported for payments to this node itself only");
    }

    private Invoice read(PaymentTarget.ToInvoice target) {
        return InvoiceCalls.read(target.paymentRequest(), services.facts());
    }

    /** A payee that does not say that it takes parts would refuse each. */
    private static int parts(Features payee, SendPayment request) {
        return payee.supports(Features.BASIC_MPP) ? Math.min(request.maxParts(), PaymentOrder.MAX_PARTS) : 1;
    }

    private PaymentApi.Order toInvoice(PaymentTarget.ToInvoice target, SendPayment request, int cltvLimit) {
        Invoice invoice = read(target);
        boolean blinded = !invoice.blindedPaths().isEmpty();
        Refusals.check(!blinded || request.records().isEmpty(), "custom records cannot be sent over blinded paths");
        if (invoice.amountMsat().isPresent()) {
            Refusals.check(target.amountMsat() == 0 || target.amountMsat() == invoice.amountMsat().getAsLong(),
                    "the invoice says what to pay: " + invoice.amountMsat().getAsLong() + " msat");
        } else {
            Refusals.check(target.amountMsat() > 0, "amount must be specified when paying a zero amount invoice");
        }
        long amountMsat = invoice.amountMsat().orElse(target.amountMsat());
        Payee payee = payee(invoice);
        return new PaymentApi.Order(invoice.paymentHash(), invoice.payee(), amountMsat, payee.finalDelta(),
                payee.secret(), payee.metadata(), invoice.routingHints().stream().limit(RouteHints.MAX).toList(),
                Optional.of(InvoiceText.bare(target.paymentRequest())),
                request.feeLimitMsat(), cltvLimit, request.timeout().toMillis(), request.outgoingChannels(),
                parts(invoice.features(), request), request.lastHop(), request.records(),
                maxPartMsat(target, invoice, request), payee.paths());
    }

    /** How a route ends: with these values in the payee's payload, or with one of the blinded paths. */
    private record Payee(int finalDelta, Optional<Bytes32> secret, Optional<Bytes> metadata, List<PaymentPath> paths) {
    }

    private Payee payee(Invoice invoice) {
        List<PaymentPath> paths = invoice.blindedPaths().stream().limit(RouteHints.MAX).toList();
        if (paths.isEmpty()) {
            return new Payee((int) Math.min(invoice.minFinalCltvExpiryDelta(), Integer.MAX_VALUE),
                    Optional.of(invoice.paymentSecret()), invoice.paymentMetadata(), paths);
        }
        if (!invoice.payee().equals(services.facts().nodeId())) {
            return new Payee(0, Optional.empty(), invoice.paymentMetadata(), paths);
        }
        // Our own offer is paid in a circle without blinding, with the values that the path would give the payee.
        Bytes pathId = services.offers().ownPathId(paths.getFirst()).orElseThrow(() -> Refusals.invalid(
                "this node has made the invoice for another payer: pay its offer with payoffer"));
        return new Payee(paths.getFirst().terms().cltvExpiryDelta(), Optional.of(Hashes.sha256(pathId.unsafeArray())),
                Optional.of(pathId), List.of());
    }

    /** In BOLT 12, unlike BOLT 11, a compulsory basic_mpp means that one part is not enough ("Invoice Features"). */
    private static long maxPartMsat(PaymentTarget.ToInvoice target, Invoice invoice, SendPayment request) {
        if (!invoice.features().isSet(Features.BASIC_MPP)
                || !Bolt12Invoice.isPrefixOf(InvoiceText.bare(target.paymentRequest()))) {
            return request.maxPartMsat();
        }
        Refusals.check(request.maxParts() > 1, "the invoice must be paid in parts, and max_parts is 1");
        return Math.min(request.maxPartMsat(), Math.ceilDiv(invoice.amountMsat().orElseThrow(), 2));
    }

    private static PaymentApi.Order toNode(PaymentTarget.ToNode target, SendPayment request, int cltvLimit) {
        List<RoutingHint> hints = RouteHints.given(target.routeHints());
        return new PaymentApi.Order(target.paymentHash(), target.destination(), target.amountMsat(),
                target.finalCltvExpiryDelta(), target.paymentSecret(), Optional.empty(), hints, Optional.empty(),
                request.feeLimitMsat(), cltvLimit, request.timeout().toMillis(), request.outgoingChannels(), 1,
                request.lastHop(), request.records(), request.maxPartMsat(), List.of());
    }

    private static Updates<Payment> onlyLast(Updates<Payment> updates) {
        return new Updates<>() {
            @Override
            public void next(Payment payment) {
                if (payment.status() == PaymentStatus.SUCCEEDED || payment.status() == PaymentStatus.FAILED) {
                    updates.next(payment);
                }
            }

            @Override
            public void completed() {
                updates.completed();
            }

            @Override
            public void failed(Throwable cause) {
                updates.failed(cause);
            }
        };
    }

    public Subscription payments(Updates<Payment> updates) {
        return services.news().payments().listen(updates::next)::run;
    }
}
