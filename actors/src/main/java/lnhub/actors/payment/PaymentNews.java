package lnhub.actors.payment;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import lnhub.protocol.units.Bytes32;

/**
 * Tells of the changes of this process's payments. It outlives an entity whose append has failed: that may have been
 * done all the same, and the next entity must tell of it. Safe to share between threads.
 */
public final class PaymentNews {
    private final Consumer<PaymentView> listener;
    /** Up to which revision nothing is left to be told, of payments that are in memory or whose entity has failed. */
    private final Map<Bytes32, Long> told = new ConcurrentHashMap<>();

    /** @param listener never blocks */
    public PaymentNews(Consumer<PaymentView> listener) {
        this.listener = listener;
    }

    /** A payment was read from the journal. @return whether that has more than its entity before has told */
    boolean lacks(Bytes32 paymentHash, long revision) {
        return told.computeIfAbsent(paymentHash, first -> revision) < revision;
    }

    /** To be told of each change of that payment. */
    Consumer<PaymentView> about(Bytes32 paymentHash) {
        return listener.andThen(payment -> told.put(paymentHash, payment.revision()));
    }

    /** Its entity ends with all told. */
    void left(Bytes32 paymentHash) {
        told.remove(paymentHash);
    }
}
