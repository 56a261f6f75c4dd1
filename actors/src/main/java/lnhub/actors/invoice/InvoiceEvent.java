package lnhub.actors.invoice;

import java.util.Map;
import java.util.Optional;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** What has happened to an invoice. */
public sealed interface InvoiceEvent {

    /** Written once more by whoever reads it while a payment waits: then its former host can write no more. */
    record InvoiceAdded(StoredInvoice invoice) implements InvoiceEvent {
    }

    /**
     * An HTLC that knew the payment secret came too late, or with too little time left, or the other parts of its
     * payment did not come. Recorded because the clock and the chain can go back, and parts come later: an HTLC that
     * was refused once must not settle the invoice when it is delivered again.
     *
     * @param failure as told to the channel, encoded (BOLT 4)
     */
    record HtlcRefused(HtlcKey htlc, Bytes failure) implements InvoiceEvent {
    }

    /**
     * This HTLC pays the invoice, with the other parts that are recorded in the same write, and no other ever. They get
     * the preimage as soon as it is known: for a hold invoice when the operator gives it, unless that is cancelled.
     *
     * @param records what applications have put in for us, by type
     */
    record HtlcHeld(HtlcKey htlc, long amountMsat, Arrival arrival, Map<Long, Bytes> records) implements InvoiceEvent {
        static HtlcHeld of(InvoiceCommand.Receive htlc, long nowMs) {
            return new HtlcHeld(htlc.htlc(), htlc.delivery().amountMsat(), htlc.arrival(nowMs),
                    htlc.delivery().payload().custom());
        }
    }

    /** An HTLC was given the preimage and was not collected: it was dust at a close, or not claimed on chain. */
    record HtlcLost(HtlcKey htlc, long atMs) implements InvoiceEvent {
    }

    /** By the operator, for a hold invoice. */
    record PreimageGiven(Bytes32 preimage) implements InvoiceEvent {
        /** Without the preimage. */
        @Override
        public String toString() {
            return "PreimageGiven";
        }
    }

    /** It was called too old, which is final, whatever the clock of its host says. */
    record InvoiceExpired() implements InvoiceEvent {
    }

    /** Nothing pays this invoice any more. In the same write is the refusal of every HTLC that has waited for it. */
    record InvoiceCanceled(long atMs) implements InvoiceEvent {
    }

    /**
     * This HTLC was collected. Journals also have it for one that was only given the preimage, without a
     * {@link HtlcHeld}: channels did not send receipts then.
     *
     * @param records what applications have put in for us, by type
     * @param arrival empty for those of before it was written down
     */
    record InvoiceSettled(HtlcKey htlc, long amountMsat, long atMs, Map<Long, Bytes> records,
            Optional<Arrival> arrival) implements InvoiceEvent {
        static InvoiceSettled of(HtlcHeld htlc, long nowMs) {
            return new InvoiceSettled(htlc.htlc(), htlc.amountMsat(), nowMs, htlc.records(),
                    Optional.of(htlc.arrival()));
        }
    }
}
