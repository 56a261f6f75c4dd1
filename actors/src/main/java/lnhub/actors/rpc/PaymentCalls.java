package lnhub.actors.rpc;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.ledger.LedgerList.Listed;
import lnhub.actors.ledger.NodePayments;
import lnhub.actors.offer.PathEntrances;
import lnhub.actors.payment.PaymentListener;
import lnhub.actors.payment.PaymentOrder;
import lnhub.actors.payment.PaymentOrder.Limits;
import lnhub.actors.payment.PaymentView;
import lnhub.actors.payment.RouteFinder;
import lnhub.actors.payment.RouteHop;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.protocol.blinding.BlindedTail;
import lnhub.protocol.blinding.PaymentPath;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.invoice.Invoice;
import lnhub.protocol.invoice.InvoiceText;
import lnhub.protocol.invoice.RoutingHint;
import lnhub.protocol.offer.Bolt12Invoice;
import lnhub.protocol.signer.SignerStatus;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;
import lnhub.routing.path.RouteLimits;

/** Checks the operator's payments and turns them into orders. Updates are as {@link NodePayments} has them. */
public record PaymentCalls(ApiServices services, NodePayments payments, PathEntrances blindedPaths,
        Supplier<Optional<SignerStatus>> signer) {
    private static final int MAX_OUTGOING = 1_000;
    /** From the request to the first HTLC of a given route, which leaves at once. */
    private static final long BEGUN_WITHIN_MS = 60_000;

    /**
     * @param records          custom records for the payee, by type
     * @param allowSelfPayment whether this node may be the destination, to rebalance
     */
    public record Options(Limits limits, Map<Long, Bytes> records, boolean allowSelfPayment) {
    }

    /** What an invoice says, or the operator in its place. */
    public record Payee(PublicKey nodeId, Bytes32 paymentHash, long amountMsat, int finalCltvExpiryDelta,
            Optional<Bytes32> paymentSecret, List<RoutingHint> hints) {
    }

    /** In one part: nothing says that the payee takes more. */
    public Subscription payNode(Payee payee, Options options, Updates<Listed<PaymentView>> updates) {
        Limits limits = options.limits().withParts(1, options.limits().maxPartMsat());
        check(payee, limits, options);
        return pay(order(payee, limits, options.records()), updates);
    }

    /**
     * Once the invoice has expired, its earlier payment is followed instead.
     *
     * @param amountMsat for an invoice without an amount, else 0
     */
    public Subscription payInvoice(String pasted, long amountMsat, Options options,
            Updates<Listed<PaymentView>> updates) {
        Invoice invoice = InvoiceCalls.read(pasted, services.facts());
        String text = InvoiceText.bare(pasted);
        if (services.facts().clock().instant().getEpochSecond() >= invoice.expiresAt()) {
            // In lnd's words, which clients look for.
            return payments.track(invoice.paymentHash(), new RefusedPayment(Optional.of(text), Refusals.invalid(
                    "invoice expired. Valid until " + Instant.ofEpochSecond(invoice.expiresAt())), updates));
        }
        Refusals.check(invoice.blindedPaths().isEmpty() || options.records().isEmpty(),
                "custom records cannot be sent over blinded paths");
        invoice.amountMsat().ifPresentOrElse(
                asked -> Refusals.check(amountMsat == 0 || amountMsat == asked,
                        "the invoice says what to pay: " + asked + " msat"),
                () -> Refusals.check(amountMsat > 0, "amount must be specified when paying a zero amount invoice"));
        LastHop last = lastHop(invoice);
        Payee payee = new Payee(invoice.payee(), invoice.paymentHash(), invoice.amountMsat().orElse(amountMsat),
                last.finalDelta, last.secret, invoice.routingHints().stream().limit(RouteHints.MAX).toList());
        Limits limits = limits(invoice, text, options.limits());
        check(payee, limits, options);
        return pay(new PaymentOrder(payments.requestId(), payee.paymentHash, payee.nodeId, payee.amountMsat,
                last.finalDelta, last.secret, last.metadata, payee.hints, Optional.of(text), limits, options.records(),
                tails(last.paths)), updates);
    }

    private Subscription pay(PaymentOrder order, Updates<Listed<PaymentView>> updates) {
        return signerRefusal(order.amountMsat()).map(refusal -> payments.track(order.paymentHash(),
                new RefusedPayment(order.paymentRequest(), refusal, updates)))
                .orElseGet(() -> payments.pay(order, updates));
    }

    /** Each channel would refuse the HTLC, or take only some parts, and the payment would fail without a reason. */
    private Optional<Refused> signerRefusal(long amountMsat) {
        return signer.get().flatMap(status -> status.refusalOfPayment(Math.ceilDiv(amountMsat, 1000)))
                .map(refused -> Refusals.precondition(refused.text()));
    }

    private PaymentOrder order(Payee payee, Limits limits, Map<Long, Bytes> records) {
        return new PaymentOrder(payments.requestId(), payee.paymentHash, payee.nodeId, payee.amountMsat,
                payee.finalCltvExpiryDelta, payee.paymentSecret, Optional.empty(), payee.hints, Optional.empty(),
                limits, records);
    }

    private void check(Payee payee, Limits limits, Options options) {
        Refusals.within("the number of outgoing channels", limits.outgoingChannels().size(), 0, MAX_OUTGOING);
        Refusals.within("the amount in millisatoshi", payee.amountMsat, 1, Invoice.MAX_AMOUNT_MSAT);
        Refusals.within("the final cltv_expiry_delta", payee.finalCltvExpiryDelta, 0, Limits.MAX_CLTV_EXPIRY_DELTA);
        long parts = Math.ceilDiv(payee.amountMsat, limits.maxPartMsat());
        Refusals.check(parts <= limits.maxParts(), "max_shard_size_msat makes " + parts + " parts of the payment, and"
                + " max_parts and the payee allow " + limits.maxParts());
        Refusals.customTypes(options.records().keySet());
        boolean toItself = payee.nodeId.equals(services.facts().nodeId());
        Refusals.check(!toItself || options.allowSelfPayment(), "self-payments not allowed: the invoice is this node's"
                + " own, and paying it needs allow_self_payment");
        Refusals.check(!toItself || !limits.outgoingChannels().isEmpty() || limits.lastHop().isPresent(),
                "a payment to this node itself needs to know by which channels it leaves (outgoing_chan_ids), with"
                + " whom it comes back (last_hop_pubkey), or both");
        Refusals.check(toItself || limits.lastHop().isEmpty(),
                "last_hop_pubkey is supported for payments to this node itself only");
    }

    /** How a route ends: with these values in the payee's payload, or with one of the blinded paths. */
    private record LastHop(int finalDelta, Optional<Bytes32> secret, Optional<Bytes> metadata,
            List<PaymentPath> paths) {
    }

    private LastHop lastHop(Invoice invoice) {
        List<PaymentPath> paths = invoice.blindedPaths().stream().limit(RouteHints.MAX).toList();
        if (paths.isEmpty()) {
            return new LastHop((int) Math.min(invoice.minFinalCltvExpiryDelta(), Integer.MAX_VALUE),
                    Optional.of(invoice.paymentSecret()), invoice.paymentMetadata(), paths);
        }
        if (!invoice.payee().equals(services.facts().nodeId())) {
            return new LastHop(0, Optional.empty(), invoice.paymentMetadata(), paths);
        }
        // Our own offer is paid in a circle without blinding, with the values that the path would give the payee.
        Bytes pathId = blindedPaths.pathId(paths.getFirst().path()).orElseThrow(() -> Refusals.invalid(
                "this node has made the invoice for another payer: pay its offer with payoffer"));
        return new LastHop(paths.getFirst().terms().cltvExpiryDelta(),
                Optional.of(Hashes.sha256(pathId.unsafeArray())), Optional.of(pathId), List.of());
    }

    private List<BlindedTail> tails(List<PaymentPath> paths) {
        List<BlindedTail> tails = paths.stream().flatMap(path -> blindedPaths.tail(path).stream()).toList();
        Refusals.check(tails.isEmpty() == paths.isEmpty(),
                "the invoice's blinded paths begin at channels that this node does not know, or end at this node");
        return tails;
    }

    private static Limits limits(Invoice invoice, String text, Limits wanted) {
        // A payee that does not say that it takes parts would refuse each.
        if (!invoice.features().supports(Features.BASIC_MPP)) {
            return wanted.withParts(1, wanted.maxPartMsat());
        }
        if (!invoice.features().isSet(Features.BASIC_MPP) || !Bolt12Invoice.isPrefixOf(text)) {
            return wanted;
        }
        // In BOLT 12, unlike BOLT 11, a compulsory basic_mpp means that one part is not enough ("Invoice Features").
        Refusals.check(wanted.maxParts() > 1, "the invoice must be paid in parts, and max_parts is 1");
        return wanted.withParts(wanted.maxParts(),
                Math.min(wanted.maxPartMsat(), Math.ceilDiv(invoice.amountMsat().orElseThrow(), 2)));
    }

    /**
     * Pays over this route and no other, once; completes when that has succeeded or failed. Refuses with
     * FAILED_PRECONDITION when the first channel cannot be used.
     *
     * @param route from the HTLC that we offer to the one that the destination gets
     */
    public CompletionStage<PaymentView> payRoute(Bytes32 paymentHash, Optional<Bytes32> paymentSecret,
            List<RouteHop> route, Map<Long, Bytes> records) {
        Refusals.within("the number of hops", route.size(), 1, RouteLimits.MAX_HOPS);
        RouteHop first = route.getFirst();
        RouteHop last = route.getLast();
        Refusals.within("the amount in millisatoshi", last.amountMsat(), 1, Invoice.MAX_AMOUNT_MSAT);
        Refusals.within("the amount of the first HTLC in millisatoshi", first.amountMsat(), last.amountMsat(),
                Invoice.MAX_AMOUNT_MSAT);
        Refusals.customTypes(records.keySet());
        RouteFinder.Path path;
        try {
            path = new RouteFinder.Path(firstChannel(first).ref(), route);
        } catch (Refused unusable) {
            return refuseRoute(paymentHash, unusable);
        }
        Optional<Refused> refusal = signerRefusal(first.amountMsat());
        if (refusal.isPresent()) {
            return refuseRoute(paymentHash, refusal.get());
        }
        // No other route fits these limits: should this one fail, none is looked for.
        PaymentOrder order = order(new Payee(last.nodeId(), paymentHash, last.amountMsat(),
                Limits.MAX_CLTV_EXPIRY_DELTA, paymentSecret, List.of()),
                new Limits(first.amountMsat() - last.amountMsat(), 1, BEGUN_WITHIN_MS, List.of()), records);
        return NodePayments.first(PaymentView::isOver, updates -> payments.payOver(order, path, updates))
                .thenApply(payment -> {
                    if (payment.attempts().isEmpty()) {
                        throw Refusals.precondition("the payment has failed before it began: "
                                + payment.failure().orElseThrow());
                    }
                    return payment;
                });
    }

    /** @throws Refused for what may have been different a while ago */
    private NodeChannel firstChannel(RouteHop htlc) {
        int height = services.chain().view().height();
        Refusals.within("the total time lock", htlc.cltvExpiry(), height + 1, height + Limits.MAX_CLTV_EXPIRY_DELTA);
        return services.channels().all().get(htlc.shortChannelId())
                .filter(channel -> channel.usable() && channel.peer().equals(htlc.nodeId()))
                .orElseThrow(() -> Refusals.precondition("channel " + htlc.shortChannelId() + " to "
                        + htlc.nodeId() + " is not there, or cannot be used now"));
    }

    /**
     * The client may have sent over this route when it was usable, and lost the answer. So it hears of an earlier
     * payment unless that has failed: for other errors clients pay again, or refund.
     */
    private CompletionStage<PaymentView> refuseRoute(Bytes32 paymentHash, Refused unusable) {
        return payments.lookup(paymentHash).handle((earlier, failure) -> {
            if (failure != null) {
                throw failure instanceof Refused none && none.code() == Refused.Code.NOT_FOUND ? unusable
                        : new CompletionException(failure);
            }
            throw switch (earlier.status()) {
                case IN_FLIGHT -> NodePayments.refusal(PaymentListener.Refusal.IN_FLIGHT);
                case SUCCEEDED -> NodePayments.refusal(PaymentListener.Refusal.PAID);
                case FAILED -> unusable;
            };
        });
    }
}
