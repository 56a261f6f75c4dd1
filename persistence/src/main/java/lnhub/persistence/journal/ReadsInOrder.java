package lnhub.persistence.journal;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;

/**
 * Makes the last start of a channel the one that is read last, since {@link LastRead} keeps only that. The library
 * lets starts wait for a stalled write, and then reads them in any order.
 */
final class ReadsInOrder {

    private final Map<String, Future<Object>> underWay = new ConcurrentHashMap<>();

    /**
     * To be called by one thread, in the order of the starts.
     *
     * @param read  the highest number, as the library reads it
     * @param again reads it once more, where an earlier start is not over
     */
    Future<Object> highest(String id, Supplier<Future<Object>> read, Supplier<Future<Object>> again,
            ExecutionContext threads) {
        Future<Object> earlier = underWay.get(id);
        Future<Object> first = read.get();
        Future<Object> last = earlier == null ? first
                : earlier.transformWith(_ -> first, threads).flatMap(_ -> again.get(), threads);
        underWay.put(id, last);
        last.onComplete(_ -> underWay.remove(id, last), threads);
        return last;
    }
}
