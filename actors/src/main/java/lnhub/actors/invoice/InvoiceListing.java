package lnhub.actors.invoice;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * What the operator hears of one invoice: its row in the list, and the news. A payer can make it 100 KB by a hundred
 * parts, each of which is delivered again and again: they share one write. For its entity's thread.
 */
final class InvoiceListing {
    /** Longer than a frozen process holds the list, or questions of the API are ahead; far less than a block. */
    private static final long WITHIN_SECONDS = 60;

    private final InvoiceRows rows;
    private final Consumer<InvoiceView> news;
    private CompletableFuture<Object> written = CompletableFuture.completedFuture(null);
    private long writtenRevision;
    private long toldRevision;

    InvoiceListing(InvoiceRows rows, Consumer<InvoiceView> news) {
        this.rows = rows;
        this.news = news;
    }

    /** Once for each change. */
    void tell(InvoiceView view) {
        if (toldRevision != view.revision()) {
            toldRevision = view.revision();
            news.accept(view);
        }
    }

    void list(InvoiceView view) {
        if (written.isDone() || writtenRevision != view.revision()) {
            writtenRevision = view.revision();
            written = rows.write(view);
        }
    }

    /** @param then run by any thread when it is listed. But money does not wait for a list that cannot be written */
    void list(InvoiceView view, Runnable then) {
        list(view);
        written.copy().completeOnTimeout(null, WITHIN_SECONDS, TimeUnit.SECONDS).thenRun(then);
    }

    boolean isFarBehind() {
        return rows.areMany();
    }
}
