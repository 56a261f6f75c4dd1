package lnhub.actors.invoice;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import lnhub.actors.invoice.InvoiceCommand.Receive;

/**
 * HTLCs of one payment that are here while others are still to come (BOLT 4, "Basic Multi-Part Payments"). Nothing of
 * them is recorded: each is delivered again until it is answered.
 */
final class Parts {
    /** Each that is given back costs a record, and payers nothing. */
    static final int MAX = 100;

    private final Map<HtlcKey, Receive> waiting = new LinkedHashMap<>();
    private int looks;

    void add(Receive part) {
        waiting.put(part.htlc(), part);
    }

    boolean have(HtlcKey htlc) {
        return waiting.containsKey(htlc);
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    boolean areTooMany() {
        return waiting.size() >= MAX;
    }

    /** Whether all of them speak of the same payment. */
    boolean agree() {
        return waiting.values().stream().mapToLong(Parts::totalMsat).distinct().count() <= 1;
    }

    /** Whether no more are to come. */
    boolean areAll() {
        long sum = waiting.values().stream().mapToLong(part -> part.delivery().amountMsat()).sum();
        return waiting.values().stream().anyMatch(part -> sum >= totalMsat(part));
    }

    private static long totalMsat(Receive part) {
        return part.delivery().payload().totalMsat();
    }

    /** How often it was looked at them since the first came; clocks may jump. */
    int looked() {
        return ++looks;
    }

    List<Receive> take() {
        List<Receive> all = List.copyOf(waiting.values());
        waiting.clear();
        looks = 0;
        return all;
    }
}
