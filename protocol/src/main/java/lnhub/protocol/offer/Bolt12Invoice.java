package lnhub.protocol.offer;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import lnhub.protocol.blinding.BlindedPath;
import lnhub.protocol.blinding.PaymentPath;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.invoice.Invoice;
import lnhub.protocol.invoice.InvoiceNetwork;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.TlvCodec;
import lnhub.protocol.wire.TlvFields;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.WireReader;
import lnhub.protocol.wire.WireWriter;

/**
 * The invoice for a request (BOLT 12, "Invoices").
 *
 * @param records all of it, signed
 * @param paths those that can be used, at least one
 * @param createdAt seconds since the epoch
 */
public record Bolt12Invoice(TlvStream records, InvoiceRequest request, List<PaymentPath> paths, long createdAt,
        long expirySeconds, Bytes32 paymentHash, long amountMsat, Features features, PublicKey nodeId) {
    public static final long DEFAULT_EXPIRY_SECONDS = 7_200;
    private static final String PREFIX = "lni";
    private static final String NAME = "invoice";
    private static final long PATHS = 160;
    private static final long BLINDEDPAY = 162;
    private static final long CREATED_AT = 164;
    private static final long RELATIVE_EXPIRY = 166;
    private static final long PAYMENT_HASH = 168;
    private static final long AMOUNT = 170;
    private static final long FALLBACKS = 172;
    private static final long FEATURES = 174;
    private static final long NODE_ID = 176;
    /** As in BOLT 11. */
    private static final int TIMESTAMP_BITS = 35;

    /** An invoice before its issuer has signed it. */
    public record Unsigned(TlvStream records) {
        /** The encoded records with their signature. @param key that of invoice_node_id */
        public Bytes sign(PrivateKey key) {
            return TlvCodec.encode(MerkleSignature.sign(NAME, Rules.copy(records), key));
        }
    }

    /** One that is paid within {@link #DEFAULT_EXPIRY_SECONDS}. */
    public static Unsigned unsigned(InvoiceRequest request, List<PaymentPath> paths, Features features, long createdAt,
            Bytes32 paymentHash, long amountMsat, PublicKey nodeId) {
        return new Unsigned(Rules.copy(request.records())
                .put(PATHS, out -> paths.forEach(path -> path.path().write(out)))
                .put(BLINDEDPAY, out -> paths.forEach(path -> path.terms().write(out)))
                .put(FEATURES, Optional.of(features.bits()).filter(bits -> !bits.isEmpty()), WireWriter::bytes)
                .put(CREATED_AT, out -> out.truncated(createdAt)).put(PAYMENT_HASH, paymentHash.toBytes())
                .put(AMOUNT, out -> out.truncated(amountMsat)).put(NODE_ID, out -> out.bytes(nodeId)).build());
    }

    /** Whether a text is meant to be one. */
    public static boolean isPrefixOf(String text) {
        return text.regionMatches(true, 0, PREFIX + "1", 0, PREFIX.length() + 1);
    }

    public static Bolt12Invoice decode(String text) throws MalformedMessage {
        return read(Bolt12Text.decode(PREFIX, text));
    }

    /**
     * The answer to a request of ours.
     *
     * @param addressee the last blinded node id of the offer's path that the request took, if it took one
     */
    public static Bolt12Invoice answering(InvoiceRequest ours, Optional<PublicKey> addressee, Bytes signed)
            throws MalformedMessage {
        Bolt12Invoice invoice = read(TlvCodec.anyRecords(signed));
        Rules.require(invoice.request.records().equals(ours.records()), "it does not repeat our request");
        Rules.require(ours.offer().issuerId().or(() -> addressee).equals(Optional.of(invoice.nodeId)),
                "it is not signed by the offer's issuer");
        return invoice;
    }

    private static Bolt12Invoice read(TlvStream records) throws MalformedMessage {
        TlvFields fields = new TlvFields(
                Rules.only(records, type -> !Rules.isOfRequest(type) && !Rules.isSignature(type)));
        Bolt12Invoice invoice = new Bolt12Invoice(records, InvoiceRequest.read(Rules.only(records, Rules::isOfRequest)),
                paths(fields), fields.need(CREATED_AT, "invoice_created_at", in -> in.tu64("invoice_created_at")),
                fields.take(RELATIVE_EXPIRY, in -> in.tu32("invoice_relative_expiry")).orElse(DEFAULT_EXPIRY_SECONDS),
                fields.need(PAYMENT_HASH, "invoice_payment_hash", in -> in.bytes32("invoice_payment_hash")),
                fields.need(AMOUNT, "invoice_amount", in -> in.tu64("invoice_amount")),
                Rules.features(fields, FEATURES, Set.of(Features.BASIC_MPP)),
                fields.need(NODE_ID, "invoice_node_id", in -> in.point("invoice_node_id")));
        fields.take(FALLBACKS, WireReader::rest);
        fields.requireOnlyOddLeft();
        invoice.check();
        return invoice;
    }

    private static List<PaymentPath> paths(TlvFields fields) throws MalformedMessage {
        List<BlindedPath> paths = fields.need(PATHS, "invoice_paths", TlvFields.listOf(BlindedPath::read));
        List<Optional<PaymentPath.Terms>> terms =
                fields.need(BLINDEDPAY, "invoice_blindedpay", TlvFields.listOf(PaymentPath.Terms::read));
        Rules.require(paths.size() == terms.size(), "invoice_blindedpay has not one entry for each path");
        return IntStream.range(0, paths.size()).boxed()
                .flatMap(i -> terms.get(i).map(usable -> new PaymentPath(paths.get(i), usable)).stream()).toList();
    }

    private void check() throws MalformedMessage {
        Rules.require(!paths.isEmpty(), "it has no blinded path that can be used");
        Rules.require(createdAt >>> TIMESTAMP_BITS == 0, "invoice_created_at is too large");
        Rules.require(amountMsat > 0 && amountMsat <= Invoice.MAX_AMOUNT_MSAT,
                "invoice_amount is not 1 msat to 21 million bitcoin");
        Rules.require(request.namedMsat().orElse(amountMsat) == amountMsat,
                "it asks for " + amountMsat + " msat, which is not the amount of the request");
        Rules.require(request.offer().issuerId().orElse(nodeId).equals(nodeId),
                "it is not signed by the offer's issuer");
        MerkleSignature.check(NAME, records, nodeId);
    }

    public String text() {
        return Bolt12Text.encode(PREFIX, records);
    }

    /** As payers take any invoice. Its paths have the blocks that the payee asks for. */
    public Invoice payable(InvoiceNetwork network) {
        return new Invoice(network, OptionalLong.of(amountMsat), createdAt, paymentHash, Bytes32.ZEROES,
                Optional.of(description(request.offer(), Invoice.MAX_FIELD_SIZE)), Optional.empty(), expirySeconds, 0,
                List.of(), List.of(), mpp(), Optional.empty(), nodeId, paths);
    }

    /** Its one feature that payers act on, optional or compulsory as it is. */
    private Features mpp() {
        return Features.of(IntStream.of(Features.BASIC_MPP, Features.BASIC_MPP + 1).filter(features::isSet).toArray());
    }

    /** As many whole characters of an offer's description as so many bytes of UTF-8 hold. */
    public static String description(Bolt12Offer offer, int maxBytes) {
        CharBuffer text = CharBuffer.wrap(offer.description().orElse(""));
        StandardCharsets.UTF_8.newEncoder().encode(text, ByteBuffer.allocate(maxBytes), true);
        return text.flip().toString();
    }
}
