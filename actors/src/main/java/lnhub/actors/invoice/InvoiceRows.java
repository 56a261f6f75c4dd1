package lnhub.actors.invoice;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import lnhub.actors.entity.OperatorList;

/** The rows that a process owes the operator's list of invoices. Safe to share between threads. */
final class InvoiceRows {
    /** More than twenty channels can deliver at once. */
    static final int MANY = 10_000;
    private static final long AGAIN_SECONDS = 5;

    private final OperatorList<InvoiceView> list;
    private final AtomicInteger owed = new AtomicInteger();

    InvoiceRows(OperatorList<InvoiceView> list) {
        this.list = list;
    }

    /** Completes when it is there: nobody else would list it, and it would be shown as never paid. */
    CompletableFuture<Object> write(InvoiceView view) {
        owed.incrementAndGet();
        CompletableFuture<Object> written = new CompletableFuture<>();
        put(view, written);
        return written;
    }

    /** Then nobody is to add one who needs no invoice for it. */
    boolean areMany() {
        return owed.get() >= MANY;
    }

    /** No attempt refers to the one before: an outage may last. */
    private void put(InvoiceView view, CompletableFuture<Object> written) {
        list.put(view).whenComplete((_, failed) -> {
            if (failed == null) {
                owed.decrementAndGet();
                written.complete(null);
            } else {
                CompletableFuture.delayedExecutor(AGAIN_SECONDS, TimeUnit.SECONDS).execute(() -> put(view, written));
            }
        });
    }
}
