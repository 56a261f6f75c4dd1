package lnhub.actors.payment;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import lnhub.protocol.units.Bytes32;

/**
 * How many orders for a payment hash this process still repeats. Their entity may know nothing of them: who was told
 * meanwhile that nothing is paid would refund, or pay in another way. Safe to share between threads.
 */
final class UnansweredOrders {
    private final Map<Bytes32, Integer> counts = new ConcurrentHashMap<>();

    void add(Bytes32 paymentHash) {
        counts.merge(paymentHash, 1, Integer::sum);
    }

    void remove(Bytes32 paymentHash) {
        counts.computeIfPresent(paymentHash, (same, count) -> count == 1 ? null : count - 1);
    }

    boolean has(Bytes32 paymentHash) {
        return counts.containsKey(paymentHash);
    }
}
