package lnhub.actors.invoice;

/**
 * Where an invoice is, as in lnd 0.22. An open one may be too old. ACCEPTED: its HTLCs wait for the operator's
 * preimage, or have it and are not final yet. CANCELED also where one of them was lost.
 */
public enum InvoiceStatus { OPEN, ACCEPTED, SETTLED, CANCELED }
