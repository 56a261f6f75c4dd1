package lnhub.routing.gossip;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.GossipMessage;
import lnhub.protocol.wire.GossipTimestampFilter;
import lnhub.protocol.wire.QueryChannelRange;
import lnhub.protocol.wire.QueryShortChannelIds;
import lnhub.protocol.wire.ReplyChannelRange;
import lnhub.protocol.wire.ReplyShortChannelIdsEnd;
import lnhub.protocol.wire.TlvStream;
import lnhub.routing.graph.PersistentMap;

/**
 * Our side of the synchronisation with one peer (BOLT 7, "Query Messages"): ask which channels there are, then, batch
 * by batch, for those that we lack, or lack updates of. What the answers contain arrives as ordinary gossip. Of each
 * query at most one is out. A peer may leave us waiting for ever: the caller starts anew, with another one, when it has
 * waited long enough.
 */
public sealed interface SyncState {
    /** Short channel ids per query_short_channel_ids; a small batch keeps other messages of the peer flowing. */
    int BATCH = 500;
    /** More missing channels than that are not remembered: some ten times the public network of 2026. */
    int MAX_MISSING = 500_000;
    /** More replies than that to one query are nonsense: MAX_MISSING ids fit into 125. */
    int MAX_REPLIES = 2_000;

    /** What to do next. */
    sealed interface Step {
        /** Send these, and go on from this state. */
        record Go(SyncState next, List<GossipMessage> send) implements Step {
            public Go {
                send = List.copyOf(send);
            }
        }

        /** The peer answered what it was not asked, or nonsense: warn it with this text. The old state stands. */
        record Wrong(String reason) implements Step {
        }
    }

    /** Nothing asked, nothing open. */
    record Idle() implements SyncState {
    }

    /**
     * Waiting for reply_channel_range.
     *
     * @param firstBlock of the query, then of the last reply
     * @param endBlock the block after the last one asked for
     * @param missing channels that we lack, by the number of the reply: to sort each in would copy kilobytes for it
     * @param count of those
     */
    record AwaitingRange(
            Bytes32 chainHash,
            long firstBlock,
            long endBlock,
            int replies,
            PersistentMap<Integer, List<ShortChannelId>> missing,
            int count) implements SyncState {
    }

    /** Waiting for the end of a batch. @param asked how many of the missing ones were asked for */
    record AwaitingChannels(Bytes32 chainHash, List<ShortChannelId> missing, int asked) implements SyncState {
        public AwaitingChannels {
            missing = List.copyOf(missing);
        }
    }

    /**
     * Asks for all channels of a range of blocks, and for what is gossiped from now on.
     *
     * @param since timestamp from which on the peer shall send gossip by itself: of the last synchronisation, say
     */
    static Step start(Bytes32 chainHash, long firstBlock, long numberOfBlocks, long since) {
        if (firstBlock < 0 || numberOfBlocks < 1) {
            throw new IllegalArgumentException("expected first block >= 0 and at least one block, got "
                    + firstBlock + " and " + numberOfBlocks);
        }
        return new Step.Go(
                new AwaitingRange(chainHash, firstBlock, firstBlock + numberOfBlocks, 0, PersistentMap.empty(), 0),
                List.of(new GossipTimestampFilter(chainHash, since, 0xFFFF_FFFFL, TlvStream.EMPTY),
                        new QueryChannelRange(chainHash, firstBlock, numberOfBlocks, ListedChannel.WITH_TIMESTAMPS)));
    }

    /** A reply to our range query. @param lacks which channels are worth asking for */
    default Step receive(ReplyChannelRange reply, Predicate<ListedChannel> lacks) {
        if (!(this instanceof AwaitingRange asked) || !reply.chainHash().equals(asked.chainHash())) {
            return new Step.Wrong("reply_channel_range that was not asked for");
        }
        Optional<List<ListedChannel>> listed = ListedChannel.in(reply);
        if (listed.isEmpty()) {
            return new Step.Wrong("reply_channel_range whose ids cannot be decoded");
        }
        if (!isInOrder(reply, asked)) {
            return new Step.Wrong("reply_channel_range out of order: " + reply.numberOfBlocks() + " blocks from "
                    + reply.firstBlocknum());
        }
        List<ShortChannelId> more = missing(asked, listed.get(), lacks);
        PersistentMap<Integer, List<ShortChannelId>> missing = asked.missing().with(asked.replies(), more);
        // Both, because the flag once meant something else, and because the last block may take several replies.
        if (reply.syncComplete() && reply.firstBlocknum() + reply.numberOfBlocks() >= asked.endBlock()) {
            List<ShortChannelId> all = new ArrayList<>();
            missing.values().forEachRemaining(all::addAll);
            return nextBatch(asked.chainHash(), all.stream().sorted().distinct().toList(), 0);
        }
        return new Step.Go(new AwaitingRange(asked.chainHash(), reply.firstBlocknum(), asked.endBlock(),
                asked.replies() + 1, missing, asked.count() + more.size()), List.of());
    }

    /** The end of a batch. */
    default Step receive(ReplyShortChannelIdsEnd end) {
        if (!(this instanceof AwaitingChannels asked) || !end.chainHash().equals(asked.chainHash())) {
            return new Step.Wrong("reply_short_channel_ids_end that was not asked for");
        }
        return nextBatch(asked.chainHash(), asked.missing(), asked.asked());
    }

    private static boolean isInOrder(ReplyChannelRange reply, AwaitingRange asked) {
        if (asked.replies() >= MAX_REPLIES) {
            return false;
        }
        return asked.replies() > 0 ? reply.firstBlocknum() >= asked.firstBlock()
                : reply.firstBlocknum() <= asked.firstBlock()
                        && reply.firstBlocknum() + reply.numberOfBlocks() > asked.firstBlock();
    }

    /** A reply may exceed the range (BOLT 7 allows canned ones), but may not make us ask for more than we want. */
    private static List<ShortChannelId> missing(AwaitingRange asked, List<ListedChannel> listed,
            Predicate<ListedChannel> lacks) {
        return listed.stream().filter(channel -> channel.id().blockHeight() < asked.endBlock() && lacks.test(channel))
                .map(ListedChannel::id).limit(MAX_MISSING - asked.count()).toList();
    }

    private static Step nextBatch(Bytes32 chainHash, List<ShortChannelId> missing, int asked) {
        if (asked == missing.size()) {
            return new Step.Go(new Idle(), List.of());
        }
        List<ShortChannelId> now = missing.subList(asked, Math.min(asked + BATCH, missing.size()));
        return new Step.Go(new AwaitingChannels(chainHash, missing, asked + now.size()),
                List.of(new QueryShortChannelIds(chainHash, EncodedShortIds.encode(now), TlvStream.EMPTY)));
    }
}
