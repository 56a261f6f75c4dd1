package lnhub.ops.service.invoices;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import lnhub.actors.invoice.InvoiceStatus;
import lnhub.actors.invoice.InvoiceView;
import lnhub.actors.invoice.ListedInvoice;
import lnhub.actors.invoice.NewInvoice;
import lnhub.actors.invoice.PayingHtlc;
import lnhub.actors.invoice.StoredInvoice;
import lnhub.actors.rpc.InvoiceCalls;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.invoicesrpc.AddHoldInvoiceRequest;
import lnhub.ops.lnrpc.BlindedHop;
import lnhub.ops.lnrpc.BlindedPath;
import lnhub.ops.lnrpc.BlindedPaymentPath;
import lnhub.ops.lnrpc.HopHint;
import lnhub.ops.lnrpc.Invoice;
import lnhub.ops.lnrpc.InvoiceHTLC;
import lnhub.ops.lnrpc.InvoiceHTLCState;
import lnhub.ops.lnrpc.ListInvoiceResponse;
import lnhub.ops.lnrpc.PayReq;
import lnhub.ops.lnrpc.RouteHint;
import lnhub.ops.service.router.RouteMessages;
import lnhub.protocol.blinding.BlindedPath.Introduction;
import lnhub.protocol.blinding.PaymentPath;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.invoice.FallbackAddress;
import lnhub.protocol.invoice.RoutingHint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.WireWriter;

/** Invoices in lnd's messages. */
final class InvoiceMessages {
    /** As lnd has it: a day. */
    private static final long DEFAULT_EXPIRY_SECONDS = 86_400;
    private static final long MAX_EXPIRY_SECONDS = 365L * 86_400;
    /** What fits the data part of a BOLT 11 tagged field: 1,023 groups of 5 bits. */
    private static final int MAX_DESCRIPTION_BYTES = 639;

    private InvoiceMessages() {
    }

    static NewInvoice toAdd(Invoice request, Function<String, FallbackAddress> addresses) {
        Requests.refuse(request, "features", "is_keysend", "is_amp", "is_blinded");
        if (request.getMemoBytes().size() > MAX_DESCRIPTION_BYTES) {
            throw Refusals.invalid("memo must be at most " + MAX_DESCRIPTION_BYTES + " bytes, got "
                    + request.getMemoBytes().size());
        }
        if (!request.getRHash().isEmpty() && request.getRPreimage().isEmpty()) {
            throw Refusals.invalid("r_hash is for hold invoices (AddHoldInvoice): give r_preimage or neither");
        }
        // Some clients tell the hash of their preimage too.
        if (!request.getRHash().isEmpty() && !Hashes.sha256(request.getRPreimage().toByteArray())
                .equals(Requests.bytes32("r_hash", request.getRHash()))) {
            throw Refusals.invalid("r_hash is not the hash of r_preimage");
        }
        long expiry = request.getExpiry() == 0 ? DEFAULT_EXPIRY_SECONDS : request.getExpiry();
        long amountMsat = Requests.amountMsat("value", request.getValue(), request.getValueMsat());
        return new NewInvoice(amountMsat == 0 ? OptionalLong.empty() : OptionalLong.of(amountMsat),
                request.getMemo(), Requests.optional32("description_hash", request.getDescriptionHash()),
                Requests.optional32("r_preimage", request.getRPreimage()),
                Requests.within("expiry", expiry, 1, (int) MAX_EXPIRY_SECONDS),
                Requests.optionalInt("cltv_expiry", request.getCltvExpiry(), 2016)
                        .orElse(NewInvoice.DEFAULT_FINAL_DELTA),
                RouteMessages.routingHints(request.getRouteHintsList()),
                Requests.optional(request.getFallbackAddr()).map(addresses).stream().toList());
    }

    /** It asks for the same as an invoice does, but for the preimage. */
    static Invoice toHold(AddHoldInvoiceRequest request) {
        Requests.refuse(request);
        return Invoice.newBuilder().setMemo(request.getMemo()).setValue(request.getValue())
                .setValueMsat(request.getValueMsat()).setDescriptionHash(request.getDescriptionHash())
                .setExpiry(request.getExpiry()).setCltvExpiry(request.getCltvExpiry())
                .addAllRouteHints(request.getRouteHintsList()).setFallbackAddr(request.getFallbackAddr()).build();
    }

    static Invoice invoice(ListedInvoice listed) {
        InvoiceView view = listed.view();
        StoredInvoice stored = view.invoice();
        long amountMsat = stored.amountMsat().orElse(0);
        var message = Invoice.newBuilder().setMemo(stored.memo()).setRHash(Messages.bytes(stored.paymentHash()))
                .setValue(amountMsat / 1000).setValueMsat(amountMsat)
                .setSettled(view.status() == InvoiceStatus.SETTLED)
                .setCreationDate(stored.createdAt()).setSettleDate(view.settledAtMs().orElse(0L) / 1000)
                .setPaymentRequest(stored.paymentRequest()).setIsKeysend(stored.isKeysend())
                .setExpiry(stored.expirySeconds()).setCltvExpiry(stored.minFinalCltvExpiryDelta())
                .setAddIndex(listed.number()).setSettleIndex(listed.settled())
                .setAmtPaid(view.paidMsat()).setAmtPaidSat(view.paidMsat() / 1000).setAmtPaidMsat(view.paidMsat())
                .setPaymentAddr(Messages.bytes(stored.paymentSecret())).setState(switch (view.status()) {
                    case OPEN -> Invoice.InvoiceState.OPEN;
                    case ACCEPTED -> Invoice.InvoiceState.ACCEPTED;
                    case SETTLED -> Invoice.InvoiceState.SETTLED;
                    case CANCELED -> Invoice.InvoiceState.CANCELED;
                });
        view.htlcs().forEach(htlc -> message.addHtlcs(htlc(htlc)));
        stored.preimage().ifPresent(preimage -> message.setRPreimage(Messages.bytes(preimage)));
        stored.decoded().ifPresent(bolt11 -> {
            bolt11.description().ifPresent(message::setMemo);
            bolt11.descriptionHash().ifPresent(hash -> message.setDescriptionHash(Messages.bytes(hash)));
            message.putAllFeatures(Messages.features(bolt11.features())).setPrivate(!bolt11.routingHints().isEmpty())
                    .addAllRouteHints(routeHints(bolt11)).setFallbackAddr(InvoiceCalls.fallbackAddress(bolt11));
        });
        return message.build();
    }

    /** Of an HTLC that an early release settled, only the amount and the end are known. */
    private static InvoiceHTLC htlc(PayingHtlc htlc) {
        long resolved = htlc.endedMs().orElse(0L) / 1000;
        var message = InvoiceHTLC.newBuilder().setHtlcIndex(htlc.htlcId()).setAmtMsat(htlc.amountMsat())
                .setAcceptTime(resolved).setResolveTime(resolved).setState(switch (htlc.status()) {
                    case OPEN, ACCEPTED -> InvoiceHTLCState.ACCEPTED;
                    case SETTLED -> InvoiceHTLCState.SETTLED;
                    case CANCELED -> InvoiceHTLCState.CANCELED;
                });
        htlc.arrival().ifPresent(arrival -> message.setChanId(arrival.channel().value())
                .setAcceptHeight(arrival.blockHeight()).setAcceptTime(arrival.atMs() / 1000)
                .setExpiryHeight((int) arrival.cltvExpiry()).setMppTotalAmtMsat(arrival.totalMsat()));
        htlc.records().forEach((type, value) -> message.putCustomRecords(type, Messages.bytes(value)));
        return message.build();
    }

    static ListInvoiceResponse invoices(List<ListedInvoice> page) {
        var response = ListInvoiceResponse.newBuilder();
        page.forEach(invoice -> response.addInvoices(invoice(invoice)));
        if (!page.isEmpty()) {
            response.setFirstIndexOffset(page.getFirst().number()).setLastIndexOffset(page.getLast().number());
        }
        return response.build();
    }

    static PayReq decoded(lnhub.protocol.invoice.Invoice invoice) {
        long amountMsat = invoice.amountMsat().orElse(0);
        return PayReq.newBuilder().setDestination(invoice.payee().toHex())
                .setPaymentHash(invoice.paymentHash().toHex()).setNumSatoshis(amountMsat / 1000).setNumMsat(amountMsat)
                .setTimestamp(invoice.timestamp()).setExpiry(invoice.expirySeconds())
                .setDescription(invoice.description().orElse(""))
                .setDescriptionHash(invoice.descriptionHash().map(Bytes32::toHex).orElse(""))
                .setFallbackAddr(InvoiceCalls.fallbackAddress(invoice))
                .setCltvExpiry(Math.min(invoice.minFinalCltvExpiryDelta(), Integer.MAX_VALUE))
                .addAllRouteHints(routeHints(invoice))
                .addAllBlindedPaths(invoice.blindedPaths().stream().map(InvoiceMessages::paymentPath).toList())
                .setPaymentAddr(invoice.blindedPaths().isEmpty() ? Messages.bytes(invoice.paymentSecret())
                        : ByteString.EMPTY)
                .putAllFeatures(Messages.features(invoice.features())).build();
    }

    /** A first node that is named by its channel stays so, as in lnd: a direction byte, then the short channel id. */
    static BlindedPath blindedPath(lnhub.protocol.blinding.BlindedPath path) {
        BlindedPath.Builder blinded = BlindedPath.newBuilder().setBlindingPoint(Messages.bytes(path.firstPathKey()))
                .setIntroductionNode(switch (path.introduction()) {
                    case Introduction.Node first -> Messages.bytes(first.nodeId());
                    case Introduction.ChannelEnd first -> Messages.bytes(
                            new WireWriter(1 + Long.BYTES).u8(first.end()).shortChannelId(first.channel()).toBytes());
                });
        path.hops().forEach(hop -> blinded.addBlindedHops(BlindedHop.newBuilder()
                .setBlindedNode(Messages.bytes(hop.blindedNodeId()))
                .setEncryptedData(Messages.bytes(hop.encryptedRecipientData()))));
        return blinded.build();
    }

    private static BlindedPaymentPath paymentPath(PaymentPath path) {
        PaymentPath.Terms terms = path.terms();
        return BlindedPaymentPath.newBuilder().setBlindedPath(blindedPath(path.path()))
                .setBaseFeeMsat(terms.feeBaseMsat())
                .setProportionalFeeRate((int) terms.feeProportionalMillionths())
                .setTotalCltvDelta(terms.cltvExpiryDelta()).setHtlcMinMsat(terms.htlcMinimumMsat())
                .setHtlcMaxMsat(terms.htlcMaximumMsat()).build();
    }

    private static List<RouteHint> routeHints(lnhub.protocol.invoice.Invoice invoice) {
        return invoice.routingHints().stream().map(hint -> RouteHint.newBuilder().addAllHopHints(
                hint.hops().stream().map(InvoiceMessages::hopHint).toList()).build()).toList();
    }

    private static HopHint hopHint(RoutingHint.Hop hop) {
        return HopHint.newBuilder().setNodeId(hop.nodeId().toHex()).setChanId(hop.shortChannelId().value())
                .setFeeBaseMsat((int) hop.feeBaseMsat())
                .setFeeProportionalMillionths((int) hop.feeProportionalMillionths())
                .setCltvExpiryDelta(hop.cltvExpiryDelta()).build();
    }
}
