package lnhub.actors.invoice;

import java.util.Optional;
import lnhub.actors.entity.SecretSource;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.invoice.Invoice;
import lnhub.protocol.invoice.InvoiceNetwork;
import lnhub.protocol.signer.NodeSigner;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;

/** Writes and signs invoices of this node (BOLT 11). */
public record InvoiceIssuer(InvoiceNetwork network, NodeSigner signer, SecretSource secrets) {
    static final Features FEATURES = Features.of(Features.VAR_ONION_OPTIN, Features.PAYMENT_SECRET,
            Features.BASIC_MPP + 1);

    /**
     * @param nowSeconds since the epoch
     * @throws IllegalArgumentException says which value is out of its range
     */
    public StoredInvoice issue(NewInvoice wanted, long nowSeconds) {
        Bytes32 preimage = wanted.preimage().orElseGet(secrets::next);
        return issue(Hashes.sha256(preimage.unsafeArray()), Optional.of(preimage), wanted, nowSeconds);
    }

    /** A hold invoice: one whose preimage is not known here. Otherwise as {@link #issue}. */
    StoredInvoice hold(Bytes32 paymentHash, NewInvoice wanted, long nowSeconds) {
        return issue(paymentHash, Optional.empty(), wanted, nowSeconds);
    }

    private StoredInvoice issue(Bytes32 paymentHash, Optional<Bytes32> preimage, NewInvoice wanted, long nowSeconds) {
        Bytes32 paymentSecret = secrets.next();
        int minFinalCltvExpiryDelta = Math.max(wanted.minFinalCltvExpiryDelta(), FinalNode.LEAST_ASKED);
        Optional<String> description = wanted.descriptionHash().isPresent() ? Optional.empty()
                : Optional.of(wanted.description());
        Invoice invoice = new Invoice(network, wanted.amountMsat(), nowSeconds, paymentHash, paymentSecret,
                description, wanted.descriptionHash(), wanted.expirySeconds(), minFinalCltvExpiryDelta,
                wanted.fallbacks(), wanted.hints(), FEATURES, Optional.empty(), signer.nodeId());
        return new StoredInvoice(paymentHash, preimage, paymentSecret, wanted.amountMsat(), nowSeconds,
                wanted.expirySeconds(), minFinalCltvExpiryDelta, signer.signInvoice(invoice),
                description.isPresent() ? "" : wanted.description());
    }
}
