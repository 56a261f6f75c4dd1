package lnhub.routing.gossip;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Supplier;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.QueryChannelRange;
import lnhub.protocol.wire.ReplyChannelRange;
import lnhub.protocol.wire.TlvStream;
import lnhub.routing.graph.Graph;

/**
 * The replies to one {@code query_channel_range}, each made when it is asked for: thousands of peers may want them, and
 * not read them. Together they cover the range without a gap; a block may be split between two of them.
 */
final class RangeAnswer implements Iterator<ReplyChannelRange> {
    private final QueryChannelRange query;
    /** In ascending order. */
    private final Iterator<ShortChannelId> ids;
    /** For timestamps, if they are wanted. */
    private final Optional<Supplier<Graph>> graph;
    private Optional<ShortChannelId> next;
    private long first;
    private boolean ended;

    RangeAnswer(QueryChannelRange query, Iterator<ShortChannelId> ids, Supplier<Graph> graph) {
        // Without its records: a stranger can make them 120 KB.
        this.query = new QueryChannelRange(
                query.chainHash(), query.firstBlocknum(), query.numberOfBlocks(), TlvStream.EMPTY);
        this.ids = ids;
        this.graph = ListedChannel.wantsTimestamps(query) ? Optional.of(graph) : Optional.empty();
        this.next = following();
        this.first = query.firstBlocknum();
    }

    private Optional<ShortChannelId> following() {
        return ids.hasNext() ? Optional.of(ids.next()) : Optional.empty();
    }

    @Override
    public boolean hasNext() {
        return !ended;
    }

    @Override
    public ReplyChannelRange next() {
        if (ended) {
            throw new NoSuchElementException();
        }
        List<ShortChannelId> some = new ArrayList<>();
        // A channel's timestamps take as much room as its id.
        int most = graph.isPresent() ? EncodedShortIds.MAX_COUNT / 2 : EncodedShortIds.MAX_COUNT;
        while (next.isPresent() && some.size() < most) {
            some.add(next.get());
            next = following();
        }
        ended = next.isEmpty();
        long end = ended ? query.firstBlocknum() + query.numberOfBlocks() : some.getLast().blockHeight() + 1L;
        ReplyChannelRange reply = new ReplyChannelRange(query.chainHash(), first, end - first, ended,
                EncodedShortIds.encode(some),
                graph.map(now -> ListedChannel.timestamps(some, now.get())).orElse(TlvStream.EMPTY));
        boolean split = next.filter(id -> id.blockHeight() == end - 1).isPresent();
        first = split ? end - 1 : end;
        return reply;
    }
}
