package lnhub.load.drill;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** To a question that the hub may take seconds for. Who waited so long would miss what happens meanwhile. */
final class LastAnswer {
    private static final long PAUSE_MS = 250;

    private final Executor later = CompletableFuture.delayedExecutor(PAUSE_MS, TimeUnit.MILLISECONDS,
            Thread::startVirtualThread);
    private final Supplier<Boolean> question;
    private CompletableFuture<Boolean> next;
    private boolean last;

    LastAnswer(Supplier<Boolean> question) {
        this.question = question;
        this.next = CompletableFuture.completedFuture(false);
    }

    boolean isYes() {
        if (next.isDone()) {
            last = next.join();
            next = CompletableFuture.supplyAsync(question, later);
        }
        return last;
    }
}
