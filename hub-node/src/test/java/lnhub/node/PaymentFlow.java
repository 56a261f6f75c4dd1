package lnhub.node;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Two nodes pay each other in the background until it is closed. A payment may fail; none may stay pending. */
final class PaymentFlow implements AutoCloseable {
    private static final long AMOUNT_MSAT = 1_000_000;
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final AtomicInteger paid = new AtomicInteger();
    private final CompletableFuture<Void> running;
    private volatile boolean closed;

    PaymentFlow(PeerProcess one, PeerProcess other) {
        running = CompletableFuture.runAsync(() -> {
            while (!closed) {
                paid.addAndGet((pays(one, other) ? 1 : 0) + (pays(other, one) ? 1 : 0));
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }, Thread.ofPlatform().daemon()::start);
    }

    static boolean pays(PeerProcess payer, PeerProcess payee) {
        return payer.outcome(payer.api().pay(payee.api().invoice(AMOUNT_MSAT))) == Purse.PaymentState.SUCCEEDED;
    }

    int paid() {
        return paid.get();
    }

    /** Until some more have succeeded. */
    void awaitMore() {
        int before = paid();
        Await.until("payments to go through", () -> {
            running.getNow(null);
            return paid() >= before + 4;
        });
    }

    @Override
    public void close() {
        closed = true;
        running.join();
    }
}
