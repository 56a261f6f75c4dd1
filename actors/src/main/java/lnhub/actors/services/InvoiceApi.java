package lnhub.actors.services;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.AddInvoice;
import lnhub.actors.api.Invoice;
import lnhub.protocol.invoice.FallbackAddress;
import lnhub.protocol.invoice.RoutingHint;
import lnhub.protocol.units.Bytes32;

/** The node's invoices, as {@link lnhub.actors.rpc.InvoiceCalls} needs them. */
public interface InvoiceApi {

    /**
     * Refuses with ALREADY_EXISTS when there is an invoice for this preimage already.
     *
     * @param held the payment hash, if only the operator has the preimage
     * @param finalCltvExpiryDelta blocks, at least 18
     */
    CompletionStage<Invoice> add(AddInvoice request, Optional<Bytes32> held, int finalCltvExpiryDelta,
            List<RoutingHint> hints, List<FallbackAddress> fallbacks);

    /** Refuses with NOT_FOUND. */
    CompletionStage<Invoice> lookup(Bytes32 paymentHash);

    /** As {@link lnhub.actors.api.HoldInvoiceApi} has it. */
    CompletionStage<Invoice> settle(Bytes32 preimage);

    /** As {@link lnhub.actors.api.HoldInvoiceApi} has it. */
    CompletionStage<Invoice> cancel(Bytes32 paymentHash);
}
