package lnhub.ops.service.invoices;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import lnhub.actors.api.AddInvoice;
import lnhub.actors.api.DecodedInvoice;
import lnhub.actors.api.InvoiceState;
import lnhub.actors.api.LedgerApi;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.invoicesrpc.AddHoldInvoiceRequest;
import lnhub.ops.invoicesrpc.AddHoldInvoiceResp;
import lnhub.ops.lnrpc.AddInvoiceResponse;
import lnhub.ops.lnrpc.BlindedHop;
import lnhub.ops.lnrpc.BlindedPath;
import lnhub.ops.lnrpc.BlindedPaymentPath;
import lnhub.ops.lnrpc.HopHint;
import lnhub.ops.lnrpc.Invoice;
import lnhub.ops.lnrpc.InvoiceHTLC;
import lnhub.ops.lnrpc.InvoiceHTLCState;
import lnhub.ops.lnrpc.PayReq;
import lnhub.ops.lnrpc.PaymentHash;
import lnhub.ops.lnrpc.RouteHint;
import lnhub.protocol.blinding.PaymentPath;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.onion.RouteBlinding;
import lnhub.protocol.units.Bytes32;

/** Invoices in lnd's messages. */
public final class InvoiceMessages {
    /** As lnd has it: a day. */
    private static final long DEFAULT_EXPIRY_SECONDS = 86_400;
    private static final long MAX_EXPIRY_SECONDS = 365L * 86_400;
    /** What fits the data part of a BOLT 11 tagged field: 1,023 groups of 5 bits. */
    private static final int MAX_DESCRIPTION_BYTES = 639;

    private InvoiceMessages() {
    }

    static AddInvoice toAdd(Invoice request) {
        Requests.refuse(request, "features", "is_keysend", "is_amp", "is_blinded");
        if (request.getMemoBytes().size() > MAX_DESCRIPTION_BYTES) {
            throw Requests.invalid("memo must be at most " + MAX_DESCRIPTION_BYTES + " bytes, got "
                    + request.getMemoBytes().size());
        }
        if (!request.getRHash().isEmpty() && request.getRPreimage().isEmpty()) {
            throw Requests.invalid("r_hash is for hold invoices (AddHoldInvoice): give r_preimage or neither");
        }
        // Some clients tell the hash of their preimage too.
        if (!request.getRHash().isEmpty() && !Hashes.sha256(request.getRPreimage().toByteArray())
                .equals(Requests.bytes32("r_hash", request.getRHash()))) {
            throw Requests.invalid("r_hash is not the hash of r_preimage");
        }
        long expiry = request.getExpiry() == 0 ? DEFAULT_EXPIRY_SECONDS : request.getExpiry();
        return new AddInvoice(Requests.amountMsat("value", request.getValue(), request.getValueMsat()),
                request.getMemo(), Requests.optional32("description_hash", request.getDescriptionHash()),
                Requests.optional32("r_preimage", request.getRPreimage()),
                Duration.ofSeconds(Requests.within("expiry", expiry, 1, (int) MAX_EXPIRY_SECONDS)),
                Requests.optionalInt("cltv_expiry", request.getCltvExpiry(), 2016), request.getPrivate(),
                Requests.routeHints(request.getRouteHintsList()), Requests.optional(request.getFallbackAddr()));
    }

    /** It asks for the same as an invoice does, but for the preimage. */
    static AddInvoice toHold(AddHoldInvoiceRequest request) {
        Requests.refuse(request);
        return toAdd(Invoice.newBuilder().setMemo(request.getMemo()).setValue(request.getValue())
                .setValueMsat(request.getValueMsat()).setDescriptionHash(request.getDescriptionHash())
                .setExpiry(request.getExpiry()).setCltvExpiry(request.getCltvExpiry()).setPrivate(request.getPrivate())
                .addAllRouteHints(request.getRouteHintsList()).setFallbackAddr(request.getFallbackAddr()).build());
    }

    static AddHoldInvoiceResp held(lnhub.actors.api.Invoice invoice) {
        return AddHoldInvoiceResp.newBuilder().setPaymentRequest(invoice.paymentRequest())
                .setAddIndex(invoice.addIndex()).setPaymentAddr(Messages.bytes(invoice.paymentSecret())).build();
    }

    static Bytes32 paymentHash(PaymentHash request) {
        return request.getRHash().isEmpty()
                ? Requests.bytes32("r_hash_str", request.getRHashStr())
                : Requests.bytes32("r_hash", request.getRHash());
    }

    static AddInvoiceResponse added(lnhub.actors.api.Invoice invoice) {
        return AddInvoiceResponse.newBuilder().setRHash(Messages.bytes(invoice.paymentHash()))
                .setPaymentRequest(invoice.paymentRequest()).setAddIndex(invoice.addIndex())
                .setPaymentAddr(Messages.bytes(invoice.paymentSecret())).build();
    }

    public static Invoice invoice(lnhub.actors.api.Invoice invoice) {
        var message = Invoice.newBuilder().setMemo(invoice.description())
                .setRHash(Messages.bytes(invoice.paymentHash()))
                .setValue(invoice.amountMsat() / 1000).setValueMsat(invoice.amountMsat())
                .setSettled(invoice.state() == InvoiceState.SETTLED)
                .setCreationDate(invoice.created().getEpochSecond()).setPaymentRequest(invoice.paymentRequest())
                .setExpiry(invoice.expiry().toSeconds()).setCltvExpiry(invoice.finalCltvExpiryDelta())
                .setAddIndex(invoice.addIndex()).setSettleIndex(invoice.settleIndex())
                .setAmtPaid(invoice.paidMsat()).setAmtPaidSat(invoice.paidMsat() / 1000)
                .setAmtPaidMsat(invoice.paidMsat()).setState(state(invoice.state()))
                .putAllFeatures(Messages.features(invoice.features()))
                .setPaymentAddr(Messages.bytes(invoice.paymentSecret()))
                .setIsKeysend(invoice.paymentRequest().isEmpty()).setPrivate(!invoice.routeHints().isEmpty())
                .addAllRouteHints(invoice.routeHints().stream().map(InvoiceMessages::routeHint).toList())
                .setFallbackAddr(invoice.fallbackAddress().orElse(""))
                .addAllHtlcs(invoice.htlcs().stream().map(InvoiceMessages::htlc).toList());
        invoice.preimage().ifPresent(preimage -> message.setRPreimage(Messages.bytes(preimage)));
        invoice.settled().ifPresent(at -> message.setSettleDate(at.getEpochSecond()));
        invoice.descriptionHash().ifPresent(hash -> message.setDescriptionHash(Messages.bytes(hash)));
        return message.build();
    }

    private static InvoiceHTLC htlc(LedgerApi.InvoiceHtlc htlc) {
        var message = InvoiceHTLC.newBuilder().setChanId(htlc.channel().value()).setHtlcIndex(htlc.id())
                .setAmtMsat(htlc.amountMsat()).setAcceptHeight(htlc.acceptHeight())
                .setAcceptTime(htlc.accepted().getEpochSecond())
                .setResolveTime(htlc.ended().map(Instant::getEpochSecond).orElse(0L))
                .setExpiryHeight((int) htlc.cltvExpiry()).setState(switch (htlc.state()) {
                    case OPEN, ACCEPTED -> InvoiceHTLCState.ACCEPTED;
                    case SETTLED -> InvoiceHTLCState.SETTLED;
                    case CANCELED -> InvoiceHTLCState.CANCELED;
                }).setMppTotalAmtMsat(htlc.totalMsat());
        htlc.records().forEach((type, value) ->
                message.putCustomRecords(type, ByteString.copyFrom(value.unsafeArray())));
        return message.build();
    }

    private static Invoice.InvoiceState state(InvoiceState state) {
        return switch (state) {
            case OPEN -> Invoice.InvoiceState.OPEN;
            case ACCEPTED -> Invoice.InvoiceState.ACCEPTED;
            case SETTLED -> Invoice.InvoiceState.SETTLED;
            case CANCELED -> Invoice.InvoiceState.CANCELED;
        };
    }

    static PayReq decoded(DecodedInvoice invoice) {
        var message = PayReq.newBuilder().setDestination(invoice.destination().toHex())
                .setPaymentHash(invoice.paymentHash().toHex()).setNumSatoshis(invoice.amountMsat() / 1000)
                .setNumMsat(invoice.amountMsat()).setTimestamp(invoice.created().getEpochSecond())
                .setExpiry(invoice.expiry().toSeconds()).setDescription(invoice.description())
                .setDescriptionHash(invoice.descriptionHash().map(Bytes32::toHex).orElse(""))
                .setFallbackAddr(invoice.fallbackAddress().orElse("")).setCltvExpiry(invoice.finalCltvExpiryDelta())
                .addAllRouteHints(invoice.routeHints().stream().map(InvoiceMessages::routeHint).toList())
                .addAllBlindedPaths(invoice.blindedPaths().stream().map(InvoiceMessages::blindedPath).toList())
                .putAllFeatures(Messages.features(invoice.features()));
        invoice.paymentSecret().ifPresent(secret -> message.setPaymentAddr(Messages.bytes(secret)));
        return message.build();
    }

    /** A BOLT 11 invoice names the first node of a path by its id, never by a channel. */
    private static BlindedPaymentPath blindedPath(PaymentPath path) {
        RouteBlinding.BlindedRoute route = path.path().resolve(_ -> Optional.empty()).orElseThrow();
        PaymentPath.Terms terms = path.terms();
        BlindedPath.Builder blinded = BlindedPath.newBuilder()
                .setIntroductionNode(ByteString.copyFrom(route.firstNodeId().toArray()))
                .setBlindingPoint(ByteString.copyFrom(route.firstPathKey().toArray()));
        route.hops().forEach(hop -> blinded.addBlindedHops(BlindedHop.newBuilder()
                .setBlindedNode(ByteString.copyFrom(hop.blindedNodeId().toArray()))
                .setEncryptedData(Messages.bytes(hop.encryptedRecipientData()))));
        return BlindedPaymentPath.newBuilder().setBlindedPath(blinded).setBaseFeeMsat(terms.feeBaseMsat())
                .setProportionalFeeRate((int) terms.feeProportionalMillionths())
                .setTotalCltvDelta(terms.cltvExpiryDelta()).setHtlcMinMsat(terms.htlcMinimumMsat())
                .setHtlcMaxMsat(terms.htlcMaximumMsat()).build();
    }

    private static RouteHint routeHint(List<lnhub.actors.api.RouteHint> path) {
        return RouteHint.newBuilder().addAllHopHints(path.stream().map(hop -> HopHint.newBuilder()
                .setNodeId(hop.nodeId().toHex()).setChanId(hop.shortChannelId().value())
                .setFeeBaseMsat((int) hop.feeBaseMsat())
                .setFeeProportionalMillionths((int) hop.feeProportionalMillionths())
                .setCltvExpiryDelta(hop.cltvExpiryDelta()).build()).toList()).build();
    }
}
