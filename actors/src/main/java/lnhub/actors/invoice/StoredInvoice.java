package lnhub.actors.invoice;

import java.security.MessageDigest;
import java.util.Optional;
import java.util.OptionalLong;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.invoice.Invoice;
import lnhub.protocol.invoice.InvoiceCodec;
import lnhub.protocol.invoice.MalformedInvoice;
import lnhub.protocol.units.Bytes32;

/**
 * An invoice of ours as the journal keeps it: what an HTLC is held against, and the text that was given out, which
 * has the rest.
 *
 * @param preimage empty for a hold invoice, until the operator gives it
 * @param amountMsat empty: the payer chooses
 * @param createdAt seconds since the epoch
 * @param expirySeconds from then on
 * @param minFinalCltvExpiryDelta what it asks for: blocks, at least 18 (BOLT 2, "cltv_expiry_delta Selection")
 * @param paymentRequest BOLT 11; empty where nobody has asked for the payment
 * @param memo the operator's, where the invoice has a description hash in its place
 */
public record StoredInvoice(Bytes32 paymentHash, Optional<Bytes32> preimage, Bytes32 paymentSecret,
        OptionalLong amountMsat, long createdAt, long expirySeconds, int minFinalCltvExpiryDelta,
        String paymentRequest, String memo) {

    public StoredInvoice {
        if (preimage.filter(known -> !Hashes.sha256(known.unsafeArray()).equals(paymentHash)).isPresent()) {
            throw new IllegalArgumentException("the preimage is not that of payment hash " + paymentHash);
        }
        if (minFinalCltvExpiryDelta < Invoice.DEFAULT_MIN_FINAL_CLTV_EXPIRY_DELTA) {
            throw new IllegalArgumentException("min_final_cltv_expiry_delta is at least "
                    + Invoice.DEFAULT_MIN_FINAL_CLTV_EXPIRY_DELTA + ", got " + minFinalCltvExpiryDelta);
        }
    }

    /** Of a payment that nobody has asked for: the payer has chosen the preimage. Nothing else can pay it. */
    static StoredInvoice ofKeysend(Bytes32 paymentHash, Bytes32 preimage, long amountMsat, long nowMs) {
        return new StoredInvoice(paymentHash, Optional.of(preimage), Bytes32.ZEROES, OptionalLong.of(amountMsat),
                Math.floorDiv(nowMs, 1000), 0, (int) Invoice.DEFAULT_MIN_FINAL_CLTV_EXPIRY_DELTA, "", "");
    }

    StoredInvoice with(Bytes32 given) {
        return new StoredInvoice(paymentHash, Optional.of(given), paymentSecret, amountMsat, createdAt, expirySeconds,
                minFinalCltvExpiryDelta, paymentRequest, memo);
    }

    /** The same, but expired by any process's clock. */
    public StoredInvoice expired() {
        return new StoredInvoice(paymentHash, preimage, paymentSecret, amountMsat, 0, 0, minFinalCltvExpiryDelta,
                paymentRequest, memo);
    }

    public boolean isKeysend() {
        return paymentRequest.isEmpty();
    }

    /** What its BOLT 11 text says; empty for a keysend. */
    public Optional<Invoice> decoded() {
        try {
            return isKeysend() ? Optional.empty() : Optional.of(InvoiceCodec.decode(paymentRequest));
        } catch (MalformedInvoice impossible) {
            throw new IllegalStateException("an invoice of ours cannot be read", impossible);
        }
    }

    boolean isExpired(long nowMs) {
        return Math.floorDiv(nowMs, 1000) >= createdAt + expirySeconds;
    }

    /** In constant time: how long it takes must not tell how much of a guess was right. */
    boolean hasSecret(Bytes32 guess) {
        return MessageDigest.isEqual(paymentSecret.unsafeArray(), guess.unsafeArray());
    }

    /** Without the preimage and the payment secret. */
    @Override
    public String toString() {
        return "StoredInvoice(" + paymentHash + ", amountMsat=" + amountMsat + ")";
    }
}
