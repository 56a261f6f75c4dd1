package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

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
                paid.addAndGet((tries(one, other) ? 1 : 0) + (tries(other, one) ? 1 : 0));
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }, Thread.ofPlatform().daemon()::start);
    }

    static boolean pays(PeerProcess payer, PeerProcess payee) {
        return payer.outcome(payer.api().pay(payee.api().invoice(AMOUNT_MSAT))) == Purse.PaymentState.SUCCEEDED;
    }

    /** Core Lightning refuses to send where the first hop has changed since it has found the route. */
    private static boolean tries(PeerProcess payer, PeerProcess payee) {
        String invoice = payee.api().invoice(AMOUNT_MSAT);
        String payment;
        try {
            payment = payer.api().pay(invoice);
        } catch (AssertionError refused) {
            return false;
        }
        return payer.outcome(payment) == Purse.PaymentState.SUCCEEDED;
    }

    int paid() {
        return paid.get();
    }

    /** Until some more have succeeded. */
    void awaitMore() {
        int before = paid();
        Await.until("payments to go through", () -> {
            assertThat(running).as("the payments").isNotDone();
            return paid() >= before + 4;
        });
    }

    @Override
    public void close() {
        closed = true;
        running.join();
    }
}
