package lnhub.actors.offer;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import lnhub.actors.invoice.InvoiceIssuer;
import lnhub.actors.invoice.NewInvoice;
import lnhub.actors.invoice.StoredInvoice;
import lnhub.protocol.blinding.PaymentPath;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.offer.Bolt12Invoice;
import lnhub.protocol.offer.InvoiceRequest;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.WireWriter;

/**
 * The invoices for this node's offers. Anybody can ask for any number of them, so none is stored until it is paid: its
 * path_id holds its terms, and its preimage is a keyed hash of those. An HTLC whose payment hash fits them is for an
 * invoice that this node has made.
 *
 * @param key the same in all processes
 */
public record OfferInvoices(Bytes32 key, InvoiceIssuer issuer, Offers.Store store) {
    /** Paid invoices are stored: strangers could fill the disk for less. */
    static final long LEAST_MSAT = 1_000;
    private static final int FINAL_CLTV_DELTA = 80;
    /** It travels in the payer's onion, beside the route. */
    private static final int MAX_MEMO_BYTES = 128;
    /** A path_id begins with so much of its offer's id, and random bytes fill that up to 32. */
    private static final int OFFER_ID_BYTES = 16;
    private static final int FIXED_BYTES = Bytes32.SIZE + 2 * Long.BYTES;

    /** Signed. @param paths to this node, for a path_id and the blocks that it asks for */
    Bytes write(InvoiceRequest request, long amountMsat, long nowSeconds,
            BiFunction<Bytes, Integer, List<PaymentPath>> paths) {
        Bytes pathId = new WireWriter(FIXED_BYTES).bytes(request.offer().id().toBytes().slice(0, OFFER_ID_BYTES))
                .bytes(issuer.secrets().next().toBytes().slice(OFFER_ID_BYTES, Bytes32.SIZE))
                .u64(amountMsat).u64(nowSeconds)
                .bytes(Bolt12Invoice.description(request.offer(), MAX_MEMO_BYTES).getBytes(StandardCharsets.UTF_8))
                .toBytes();
        return issuer.signer().signBolt12Invoice(Bolt12Invoice.unsigned(request, paths.apply(pathId, FINAL_CLTV_DELTA),
                Features.of(Features.BASIC_MPP + 1),
                nowSeconds, Hashes.sha256(preimage(pathId).unsafeArray()), amountMsat, issuer.signer().nodeId()));
    }

    private Bytes32 preimage(Bytes pathId) {
        return Hashes.hmacSha256(key.unsafeArray(), pathId.unsafeArray());
    }

    /**
     * The invoice that an HTLC is for, if it is one of these. That of a disabled offer counts as expired: its entity
     * then records the refusal, and still gives the preimage again to an HTLC that had it before.
     */
    public Optional<CompletionStage<StoredInvoice>> of(Effect.Deliver delivery) {
        return delivery.payload().paymentMetadata().filter(pathId -> pathId.length() >= FIXED_BYTES
                && MessageDigest.isEqual(Hashes.sha256(preimage(pathId).unsafeArray()).unsafeArray(),
                        delivery.paymentHash().unsafeArray())).map(pathId -> store.blocking()
                .ask(() -> store.table().isDisabled(pathId.slice(0, OFFER_ID_BYTES)))
                .thenApply(disabled -> disabled ? stored(pathId).expired() : stored(pathId)));
    }

    /** In the operator's list it is like any other, with a BOLT 11 text that nobody was given. */
    private StoredInvoice stored(Bytes pathId) {
        ByteBuffer terms = ByteBuffer.wrap(pathId.toArray()).position(Bytes32.SIZE);
        OptionalLong amountMsat = OptionalLong.of(terms.getLong());
        long createdAt = terms.getLong();
        return new InvoiceIssuer(issuer.network(), issuer.signer(), () -> Hashes.sha256(pathId.unsafeArray()))
                .issue(new NewInvoice(amountMsat, StandardCharsets.UTF_8.decode(terms).toString(), Optional.empty(),
                        Optional.of(preimage(pathId)), Bolt12Invoice.DEFAULT_EXPIRY_SECONDS, FINAL_CLTV_DELTA,
                        List.of(), List.of()), createdAt);
    }
}
