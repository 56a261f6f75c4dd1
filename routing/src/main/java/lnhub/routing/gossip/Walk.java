package lnhub.routing.gossip;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Ascending ids of a graph that changes meanwhile. Between two steps it holds a few ids, and nothing of the graph. */
final class Walk<K> implements Iterator<K> {
    private static final int AT_ONCE = 128;

    private final Function<Optional<K>, Stream<K>> from;
    private final Deque<K> ahead = new ArrayDeque<>();
    private Optional<K> last = Optional.empty();
    private boolean ended;

    private Walk(Function<Optional<K>, Stream<K>> from) {
        this.from = from;
    }

    /** @param from the ids as they are now, from this one (inclusive) or from the first */
    static <K> Stream<K> of(Function<Optional<K>, Stream<K>> from) {
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(new Walk<>(from), Spliterator.ORDERED), false);
    }

    @Override
    public boolean hasNext() {
        if (ahead.isEmpty() && !ended) {
            from.apply(last).filter(id -> last.filter(id::equals).isEmpty()).limit(AT_ONCE).forEachOrdered(ahead::add);
            last = Optional.ofNullable(ahead.peekLast());
            ended = ahead.size() < AT_ONCE;
        }
        return !ahead.isEmpty();
    }

    @Override
    public K next() {
        hasNext();
        return ahead.remove();
    }
}
