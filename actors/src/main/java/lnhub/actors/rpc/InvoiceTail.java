package lnhub.actors.rpc;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import lnhub.actors.invoice.ListedInvoice;

/**
 * Tells of the invoices in a list from a number on, for as long as it grows. It is read on whenever there is news: so
 * none is told twice or left out, whatever became of the news, and none waits in memory for a client that is slow.
 */
final class InvoiceTail {
    /** A payer can give an invoice a hundred, of 1.4 KB each, and a stream ends when 256 KB wait for its client. */
    private static final int PARTS_AT_ONCE = 50;

    private final LongFunction<CompletionStage<List<ListedInvoice>>> after;
    private final ToLongFunction<ListedInvoice> number;
    private final Consumer<ListedInvoice> listener;
    private final Consumer<Runnable> whenRead;
    private final AtomicReference<CompletableFuture<Void>> turn;
    private long last;
    private boolean reading;
    private boolean grown;

    /**
     * @param after    a page of what follows a number
     * @param number   of an invoice in this list
     * @param whenRead runs something once the listener's client has read what it was told
     * @param last     the number that it knows
     * @param turn     the end of the latest one: the tails of one stream share its room
     */
    InvoiceTail(LongFunction<CompletionStage<List<ListedInvoice>>> after, ToLongFunction<ListedInvoice> number,
            Consumer<ListedInvoice> listener, Consumer<Runnable> whenRead, long last,
            AtomicReference<CompletableFuture<Void>> turn) {
        this.turn = turn;
        this.after = after;
        this.number = number;
        this.listener = listener;
        this.whenRead = whenRead;
        this.last = last;
    }

    /** The list may have grown. */
    void look() {
        if (begins()) {
            read();
        }
    }

    private synchronized boolean begins() {
        grown = true;
        boolean begins = !reading;
        reading = true;
        return begins;
    }

    private void read() {
        CompletableFuture<Void> over = new CompletableFuture<>();
        turn.getAndSet(over).thenCompose(_ -> after.apply(next())).whenComplete((page, failure) -> {
            if (failure == null && !page.isEmpty()) {
                tellFirstOf(page);
                whenRead.accept(() -> {
                    over.complete(null);
                    read();
                });
                return;
            }
            over.complete(null);
            // After a failure it is looked at again soon.
            if (!ends(failure != null)) {
                read();
            }
        });
    }

    private synchronized long next() {
        grown = false;
        return last;
    }

    private synchronized boolean ends(boolean anyway) {
        reading = grown && !anyway;
        return !reading;
    }

    private void tellFirstOf(List<ListedInvoice> page) {
        for (int i = 0, parts = 0; i < page.size() && parts < PARTS_AT_ONCE; i++) {
            tell(page.get(i));
            parts += page.get(i).view().htlcs().size();
        }
    }

    private void tell(ListedInvoice invoice) {
        synchronized (this) {
            last = number.applyAsLong(invoice);
        }
        listener.accept(invoice);
    }
}
