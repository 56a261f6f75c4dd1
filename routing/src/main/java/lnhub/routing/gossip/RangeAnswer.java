package lnhub.routing.gossip;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.QueryChannelRange;
import lnhub.protocol.wire.ReplyChannelRange;
import lnhub.protocol.wire.TlvStream;

/**
 * The replies to one {@code query_channel_range}, each made when it is asked for: thousands of peers may want them, and
 * not read them. Together they cover the range without a gap; a block may be split between two of them.
 */
final class RangeAnswer implements Iterator<ReplyChannelRange> {
    private final QueryChannelRange query;
    /** In ascending order. */
    private final Iterator<ShortChannelId> ids;
    private Optional<ShortChannelId> next;
    private long first;
    private boolean ended;

    RangeAnswer(QueryChannelRange query, Iterator<ShortChannelId> ids) {
        // Without its records, which nobody reads: a stranger can make them 120 KB.
        this.query = new QueryChannelRange(
                query.chainHash(), query.firstBlocknum(), query.numberOfBlocks(), TlvStream.EMPTY);
        this.ids = ids;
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
        while (next.isPresent() && some.size() < EncodedShortIds.MAX_COUNT) {
            some.add(next.get());
            next = following();
        }
        ended = next.isEmpty();
        long end = ended ? query.firstBlocknum() + query.numberOfBlocks() : some.getLast().blockHeight() + 1L;
        ReplyChannelRange reply = new ReplyChannelRange(query.chainHash(), first, end - first, ended,
                EncodedShortIds.encode(some), TlvStream.EMPTY);
        boolean split = next.filter(id -> id.blockHeight() == end - 1).isPresent();
        first = split ? end - 1 : end;
        return reply;
    }
}
