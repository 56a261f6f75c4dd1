package lnhub.actors.invoice;

import java.util.Map;
import java.util.Optional;
import lnhub.actors.invoice.InvoiceEvent.HtlcHeld;
import lnhub.actors.invoice.InvoiceEvent.InvoiceSettled;
import lnhub.protocol.units.Bytes;

/**
 * An HTLC that pays an invoice, or has, or would have.
 *
 * @param arrival empty for one that was settled before this was written down
 * @param endedMs milliseconds since the epoch; empty while it waits
 * @param records what applications have put in for us, by type
 */
public record PayingHtlc(long htlcId, long amountMsat, Optional<Arrival> arrival, InvoiceStatus status,
        Optional<Long> endedMs, Map<Long, Bytes> records) {

    static PayingHtlc of(InvoiceSettled htlc) {
        return new PayingHtlc(htlc.htlc().htlcId(), htlc.amountMsat(), htlc.arrival(), InvoiceStatus.SETTLED,
                Optional.of(htlc.atMs()), htlc.records());
    }

    static PayingHtlc of(HtlcHeld htlc, Optional<Long> canceledMs) {
        return new PayingHtlc(htlc.htlc().htlcId(), htlc.amountMsat(), Optional.of(htlc.arrival()),
                canceledMs.isPresent() ? InvoiceStatus.CANCELED : InvoiceStatus.ACCEPTED, canceledMs, htlc.records());
    }
}
