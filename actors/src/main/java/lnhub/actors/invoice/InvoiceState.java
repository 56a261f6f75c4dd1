package lnhub.actors.invoice;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.actors.invoice.InvoiceEvent.HtlcHeld;
import lnhub.actors.invoice.InvoiceEvent.HtlcLost;
import lnhub.actors.invoice.InvoiceEvent.HtlcRefused;
import lnhub.actors.invoice.InvoiceEvent.InvoiceAdded;
import lnhub.actors.invoice.InvoiceEvent.InvoiceCanceled;
import lnhub.actors.invoice.InvoiceEvent.InvoiceExpired;
import lnhub.actors.invoice.InvoiceEvent.InvoiceSettled;
import lnhub.actors.invoice.InvoiceEvent.PreimageGiven;
import lnhub.protocol.units.Bytes;

/**
 * An invoice so far.
 *
 * @param invoice empty: nobody has made one for this payment hash
 * @param refused the recorded refusals
 * @param held what has paid it, whatever became of it since: one HTLC, or the parts of one payment
 * @param settled those that were collected
 * @param lost those that had the preimage and were not
 * @param canceledMs when it was, in milliseconds since the epoch
 * @param expired whether somebody was told that it is too old
 */
public record InvoiceState(Optional<StoredInvoice> invoice, Map<HtlcKey, Bytes> refused, List<HtlcHeld> held,
        List<InvoiceSettled> settled, List<HtlcLost> lost, Optional<Long> canceledMs, boolean expired) {
    public static final InvoiceState UNKNOWN =
            new InvoiceState(Optional.empty(), Map.of(), List.of(), List.of(), List.of(), Optional.empty(), false);

    /** A payer who keeps failing cannot make the journal grow for ever: after so many the invoice is closed. */
    static final int MAX_REFUSED = 500;

    public InvoiceState apply(InvoiceEvent event) {
        return switch (event) {
            case InvoiceAdded added -> of(added.invoice());
            case HtlcRefused more -> {
                Map<HtlcKey, Bytes> all = new LinkedHashMap<>(refused);
                all.put(more.htlc(), more.failure());
                yield new InvoiceState(invoice, Collections.unmodifiableMap(all), held, settled, lost, canceledMs,
                        expired);
            }
            case HtlcHeld more ->
                    new InvoiceState(invoice, refused, and(held, more), settled, lost, canceledMs, expired);
            case PreimageGiven given -> of(invoice.orElseThrow().with(given.preimage()));
            case InvoiceSettled paid ->
                    new InvoiceState(invoice, refused, held, and(settled, paid), lost, canceledMs, expired);
            case HtlcLost more ->
                    new InvoiceState(invoice, refused, held, settled, and(lost, more), canceledMs, expired);
            case InvoiceCanceled end ->
                    new InvoiceState(invoice, refused, held, settled, lost, Optional.of(end.atMs()), expired);
            case InvoiceExpired end -> new InvoiceState(invoice, refused, held, settled, lost, canceledMs, true);
        };
    }

    private InvoiceState of(StoredInvoice known) {
        return new InvoiceState(Optional.of(known), refused, held, settled, lost, canceledMs, expired);
    }

    private static <T> List<T> and(List<T> before, T more) {
        List<T> all = new ArrayList<>(before);
        all.add(more);
        return List.copyOf(all);
    }

    InvoiceStatus status() {
        if (isReleased()) {
            // All that are settled or lost are among the kept ones, unless none was held.
            return settled.size() + lost.size() < kept().size() ? InvoiceStatus.ACCEPTED
                    : lost.isEmpty() ? InvoiceStatus.SETTLED : InvoiceStatus.CANCELED;
        }
        if (canceledMs.isPresent()) {
            return InvoiceStatus.CANCELED;
        }
        return held.isEmpty() ? InvoiceStatus.OPEN : InvoiceStatus.ACCEPTED;
    }

    /** Whether the preimage has left, or may have: nothing can be given back any more. */
    boolean isReleased() {
        return !settled.isEmpty() || !held.isEmpty() && invoice.flatMap(StoredInvoice::preimage).isPresent();
    }

    /** Whether this HTLC gets the preimage, as often as it is delivered. */
    boolean isReleasedTo(HtlcKey htlc) {
        return isReleased() && (kept(htlc).isPresent() || isFinal(htlc));
    }

    /** Whether it was collected or lost. */
    boolean isFinal(HtlcKey htlc) {
        return settled.stream().anyMatch(each -> each.htlc().equals(htlc))
                || lost.stream().anyMatch(each -> each.htlc().equals(htlc));
    }

    boolean isClosed() {
        return status() != InvoiceStatus.OPEN || expired || refused.size() >= MAX_REFUSED;
    }

    /** What is held and was not given back. A part whose channel has ended without an output for it goes alone. */
    List<HtlcHeld> kept() {
        return held.stream().filter(each -> !refused.containsKey(each.htlc())).toList();
    }

    Optional<HtlcHeld> kept(HtlcKey htlc) {
        return kept().stream().filter(each -> each.htlc().equals(htlc)).findFirst();
    }

    /** Whether it waits for the operator. */
    boolean isHeld(HtlcKey htlc) {
        return !isReleased() && kept(htlc).isPresent();
    }

    /** Whether too few blocks are left to claim all that is held on chain: its parts end together. */
    boolean isTooShort(int blockHeight) {
        return kept().stream().anyMatch(htlc -> FinalNode.isTooShort(htlc.arrival().cltvExpiry(), blockHeight));
    }

    public Optional<InvoiceView> view() {
        InvoiceStatus status = expired && status() == InvoiceStatus.OPEN ? InvoiceStatus.CANCELED : status();
        List<PayingHtlc> htlcs = htlcs();
        long paidMsat = htlcs.stream().filter(htlc -> htlc.status() != InvoiceStatus.CANCELED)
                .mapToLong(PayingHtlc::amountMsat).sum();
        Optional<Long> settledAtMs = status == InvoiceStatus.SETTLED ? Optional.of(settled.getLast().atMs())
                : Optional.empty();
        return invoice.map(known -> new InvoiceView(known, revision(status), status, paidMsat, settledAtMs, htlcs));
    }

    private int revision(InvoiceStatus status) {
        int over = status == InvoiceStatus.SETTLED || status == InvoiceStatus.CANCELED ? 1 : 0;
        if (held.isEmpty()) {
            return 1 + over;
        }
        // Each part that goes alone is a change, and all but the last may have before it was cancelled.
        int gone = held.size() - Math.max(1, kept().size());
        return 2 + gone + (isReleased() ? 1 + settled.size() + lost.size() : over);
    }

    private List<PayingHtlc> htlcs() {
        if (held.isEmpty()) {
            return settled.stream().map(PayingHtlc::of).toList();
        }
        Map<HtlcKey, InvoiceSettled> collected = new HashMap<>();
        settled.forEach(htlc -> collected.put(htlc.htlc(), htlc));
        Map<HtlcKey, Long> lostMs = new HashMap<>();
        lost.forEach(htlc -> lostMs.put(htlc.htlc(), htlc.atMs()));
        return (canceledMs.isPresent() ? held : kept()).stream().map(htlc -> collected.containsKey(htlc.htlc())
                ? PayingHtlc.of(collected.get(htlc.htlc()))
                : PayingHtlc.of(htlc, canceledMs.or(() -> Optional.ofNullable(lostMs.get(htlc.htlc()))))).toList();
    }
}
