package lnhub.actors.invoice;

/** What comes of adding an invoice, asking for one, or deciding about one. */
public sealed interface InvoiceAnswer {

    record Found(InvoiceView view) implements InvoiceAnswer {
    }

    /** There is an invoice for this payment hash already; a preimage pays once. */
    record AlreadyExists() implements InvoiceAnswer {
    }

    /** Its state does not allow it, or too few blocks are left. */
    record Refused(InvoiceView view) implements InvoiceAnswer {
    }

    record Unknown() implements InvoiceAnswer {
    }
}
