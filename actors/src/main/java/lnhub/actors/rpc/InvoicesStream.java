package lnhub.actors.rpc;

import akka.actor.Cancellable;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.invoice.InvoiceStatus;
import lnhub.actors.invoice.ListedInvoice;
import lnhub.actors.ledger.NodeLedger;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.persistence.tables.Ledger;
import lnhub.protocol.units.Bytes32;

/** All invoices as they are made and paid; after those that were meanwhile, for who has followed them before. */
final class InvoicesStream {
    /** What the news of them have lost on their way is found by then. */
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(30);
    private static final int PAGE = 20;
    private static final int REMEMBERED = 1_000;

    private final Updates<ListedInvoice> updates;
    private final Optional<InvoiceTail> added;
    private final NodeLedger ledger;
    private final AtomicReference<CompletableFuture<Void>> turn =
            new AtomicReference<>(CompletableFuture.completedFuture(null));
    /** For who has named no number: from when it is known where the list ends. No paid one may get lost. */
    private volatile Optional<InvoiceTail> settled;
    /** For him: those up to this number are told as their news comes. One may be paid while the end is looked up. */
    private long byNewsUpTo;
    /** The last paid ones by their numbers: a standby that lacks them gives those numbers again. */
    private final SequencedMap<Long, Bytes32> told = new LinkedHashMap<>();

    private InvoicesStream(NodeLedger ledger, long added, long settled, Updates<ListedInvoice> updates) {
        this.updates = updates;
        this.added = added == 0 ? Optional.empty() : Optional.of(new InvoiceTail(
                after -> ledger.invoices(new Ledger.Query(NodeLedger.ANY_STATE, after, false, 0, Ledger.NEVER, PAGE)),
                ListedInvoice::number, this::tell, updates::whenRead, added, turn));
        this.ledger = ledger;
        this.settled = settled == 0 ? Optional.empty() : Optional.of(settledAfter(settled));
    }

    private InvoiceTail settledAfter(long last) {
        return new InvoiceTail(after -> ledger.settledInvoices(after, PAGE), ListedInvoice::settled, this::tell,
                updates::whenRead, last, turn);
    }

    static Subscription start(ApiServices services, NodeLedger ledger, long added, long settled,
            Updates<ListedInvoice> updates) {
        Refusals.check(added >= 0 && settled >= 0, "the numbers of invoices begin with 1");
        InvoicesStream stream = new InvoicesStream(ledger, added, settled, updates);
        Runnable unlisten = services.news().invoices().listen(stream::heard);
        stream.findEnd();
        Cancellable looking = services.system().scheduler().scheduleWithFixedDelay(Duration.ZERO, LOOK_AGAIN,
                stream::lookAgain, services.system().executionContext());
        return () -> {
            looking.cancel();
            unlisten.run();
        };
    }

    /** One at a time. Of those that were cancelled meanwhile, or are about to be paid, lnd says nothing either. */
    private synchronized void tell(ListedInvoice invoice) {
        told.put(invoice.settled(), invoice.view().invoice().paymentHash());
        if (told.size() > REMEMBERED) {
            told.pollFirstEntry();
        }
        // One that is settled and has no number was paid before there was a list.
        if (invoice.view().status() == InvoiceStatus.OPEN
                || invoice.view().status() == InvoiceStatus.SETTLED && invoice.settled() > 0) {
            updates.next(invoice);
        }
    }

    /** Where that fails it is tried again with the next look. */
    private void findEnd() {
        if (settled.isEmpty()) {
            ledger.lastSettleIndex().thenAccept(this::endsAt);
        }
    }

    private synchronized void endsAt(long last) {
        if (settled.isEmpty()) {
            byNewsUpTo = Math.max(byNewsUpTo, last);
            settled = Optional.of(settledAfter(byNewsUpTo));
        }
    }

    private void lookAgain() {
        findEnd();
        look();
    }

    private void look() {
        added.ifPresent(InvoiceTail::look);
        settled.ifPresent(InvoiceTail::look);
    }

    private synchronized boolean goesByNews(ListedInvoice paid) {
        long settleIndex = paid.settled();
        byNewsUpTo = settled.isEmpty() ? Math.max(byNewsUpTo, settleIndex) : byNewsUpTo;
        return settleIndex <= byNewsUpTo
                || told.containsKey(settleIndex) && !told.get(settleIndex).equals(paid.view().invoice().paymentHash());
    }

    private void heard(ListedInvoice invoice) {
        if (invoice.view().status() == InvoiceStatus.SETTLED ? goesByNews(invoice) : added.isEmpty()) {
            tell(invoice);
        }
        look();
    }
}
