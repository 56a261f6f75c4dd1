package lnhub.actors.invoice;

/** Where an invoice is. ACCEPTED: it is paid, and waits for the operator's preimage. An open one may be too old. */
public enum InvoiceStatus { OPEN, ACCEPTED, SETTLED, CANCELED }
