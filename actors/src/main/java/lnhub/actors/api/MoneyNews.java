package lnhub.actors.api;

import lnhub.actors.api.NodeApi.Invoice;
import lnhub.actors.api.NodeApi.Subscription;
import lnhub.actors.api.NodeApi.Updates;

/** What an operator can follow of money on its way. Streams are as {@link NodeNews} has them. */
public interface MoneyNews {

    /** Of all HTLCs that this node forwards, sends or receives; {@link HtlcEvent#SUBSCRIBED} at once. */
    Subscription htlcs(Updates<HtlcEvent> updates);

    /**
     * Transactions of the wallet when they are first seen, and again when a block has them. Refuses with
     * FAILED_PRECONDITION when the wallet is bitcoind's.
     */
    Subscription transactions(Updates<WalletApi.Transaction> updates);

    /**
     * Invoices when they are made, and again when they are paid.
     *
     * @param added   number of the last one that the caller has heard of being made: those after it come first; 0: none
     *     but new ones
     * @param settled the same of those that were paid
     */
    Subscription invoices(long added, long settled, Updates<Invoice> updates);
}
