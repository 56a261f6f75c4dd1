package lnhub.actors.api;

import java.util.concurrent.CompletionStage;
import lnhub.protocol.units.Bytes32;

/**
 * Invoices whose payment waits until the operator decides. Once it waits the invoice is ACCEPTED. The node itself
 * cancels it when so few blocks are left that the payment's channels would soon have to be closed for it.
 */
public interface HoldInvoiceApi {

    /** @param request without a preimage. Refuses with ALREADY_EXISTS when an invoice has this payment hash */
    CompletionStage<Invoice> add(AddInvoice request, Bytes32 paymentHash);

    /**
     * Takes the payment. Completes when that is certain, and at once when it was taken before. Refuses with NOT_FOUND,
     * with FAILED_PRECONDITION when nothing waits or the invoice was cancelled, and with UNAVAILABLE, to be asked
     * again, while too few blocks may be left: the payment still waits, and the chain has the last word.
     */
    CompletionStage<Invoice> settle(Bytes32 preimage);

    /**
     * Gives the payment back, and takes no other. For any invoice that is not paid. Refuses with NOT_FOUND, and with
     * FAILED_PRECONDITION when the payment was taken.
     */
    CompletionStage<Invoice> cancel(Bytes32 paymentHash);
}
