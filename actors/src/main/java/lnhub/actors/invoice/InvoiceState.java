package lnhub.actors.invoice;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.actors.invoice.InvoiceEvent.HtlcHeld;
import lnhub.actors.invoice.InvoiceEvent.HtlcRefused;
import lnhub.actors.invoice.InvoiceEvent.InvoiceAdded;
import lnhub.actors.invoice.InvoiceEvent.InvoiceCanceled;
import lnhub.actors.invoice.InvoiceEvent.InvoiceExpired;
import lnhub.actors.invoice.InvoiceEvent.InvoiceSettled;
import lnhub.actors.invoice.InvoiceEvent.PreimageGiven;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * An invoice so far.
 *
 * @param invoice empty: nobody has made one for this payment hash
 * @param refused the recorded refusals
 * @param held what has paid a hold invoice, whatever became of it since
 * @param settled with what it was paid: one HTLC, or the parts of one payment
 * @param canceledMs when it was, in milliseconds since the epoch
 * @param expired whether somebody was told that it is too old
 */
public record InvoiceState(Optional<StoredInvoice> invoice, Map<HtlcKey, Bytes> refused, List<HtlcHeld> held,
        List<InvoiceSettled> settled, Optional<Long> canceledMs, boolean expired) {
    public static final InvoiceState UNKNOWN =
            new InvoiceState(Optional.empty(), Map.of(), List.of(), List.of(), Optional.empty(), false);

    /** A payer who keeps failing cannot make the journal grow for ever: after so many the invoice is closed. */
    static final int MAX_REFUSED = 500;

    public InvoiceState apply(InvoiceEvent event) {
        return switch (event) {
            case InvoiceAdded added -> of(added.invoice());
            case HtlcRefused more -> {
                Map<HtlcKey, Bytes> all = new LinkedHashMap<>(refused);
                all.put(more.htlc(), more.failure());
                yield new InvoiceState(invoice, Collections.unmodifiableMap(all), held, settled, canceledMs, expired);
            }
            case HtlcHeld more -> new InvoiceState(invoice, refused, and(held, more), settled, canceledMs, expired);
            case PreimageGiven given -> of(invoice.orElseThrow().with(given.preimage()));
            case InvoiceSettled paid ->
                    new InvoiceState(invoice, refused, held, and(settled, paid), canceledMs, expired);
            case InvoiceCanceled end ->
                    new InvoiceState(invoice, refused, held, settled, Optional.of(end.atMs()), expired);
            case InvoiceExpired end -> new InvoiceState(invoice, refused, held, settled, canceledMs, true);
        };
    }

    private InvoiceState of(StoredInvoice known) {
        return new InvoiceState(Optional.of(known), refused, held, settled, canceledMs, expired);
    }

    private static <T> List<T> and(List<T> before, T more) {
        List<T> all = new ArrayList<>(before);
        all.add(more);
        return List.copyOf(all);
    }

    InvoiceStatus status() {
        if (!settled.isEmpty()) {
            return InvoiceStatus.SETTLED;
        }
        if (canceledMs.isPresent()) {
            return InvoiceStatus.CANCELED;
        }
        return held.isEmpty() ? InvoiceStatus.OPEN : InvoiceStatus.ACCEPTED;
    }

    boolean isClosed() {
        return status() != InvoiceStatus.OPEN || expired || refused.size() >= MAX_REFUSED;
    }

    /** What is held and was not given back. A part whose channel has ended without an output for it goes alone. */
    List<HtlcHeld> kept() {
        return held.stream().filter(each -> !refused.containsKey(each.htlc())).toList();
    }

    boolean isHeld(HtlcKey htlc) {
        return status() == InvoiceStatus.ACCEPTED && kept().stream().anyMatch(each -> each.htlc().equals(htlc));
    }

    /** Whether too few blocks are left to claim all that is held on chain: its parts end together. */
    boolean isTooShort(int blockHeight) {
        return kept().stream().anyMatch(htlc -> FinalNode.isTooShort(htlc.arrival().cltvExpiry(), blockHeight));
    }

    /** What is recorded when the operator gives the preimage: all that is held gets it, and nothing else ever. */
    List<InvoiceEvent> settledWith(Bytes32 preimage, long nowMs) {
        List<InvoiceEvent> events = new ArrayList<>(List.of(new PreimageGiven(preimage)));
        kept().forEach(htlc -> events.add(new InvoiceSettled(htlc.htlc(), htlc.amountMsat(), nowMs, htlc.records(),
                Optional.of(htlc.arrival()))));
        return events;
    }

    public Optional<InvoiceView> view() {
        InvoiceStatus status = expired && status() == InvoiceStatus.OPEN ? InvoiceStatus.CANCELED : status();
        long paidMsat = switch (status) {
            case SETTLED -> settled.stream().mapToLong(InvoiceSettled::amountMsat).sum();
            case ACCEPTED -> kept().stream().mapToLong(HtlcHeld::amountMsat).sum();
            case OPEN, CANCELED -> 0;
        };
        boolean over = status == InvoiceStatus.SETTLED || status == InvoiceStatus.CANCELED;
        // Each part that goes alone is a change, and all but the last may have before it was cancelled.
        int revision = 1 + (held.isEmpty() ? 0 : 1 + held.size() - Math.max(1, kept().size())) + (over ? 1 : 0);
        return invoice.map(known -> new InvoiceView(known, revision, status, paidMsat,
                settled.stream().map(InvoiceSettled::atMs).findFirst(), htlcs()));
    }

    private List<PayingHtlc> htlcs() {
        List<HtlcHeld> shown = canceledMs.isPresent() ? held : kept();
        return settled.isEmpty() ? shown.stream().map(htlc -> PayingHtlc.of(htlc, canceledMs)).toList()
                : settled.stream().map(PayingHtlc::of).toList();
    }
}
