package lnhub.routing.gossip;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.QueryChannelRange;
import lnhub.protocol.wire.ReplyChannelRange;
import lnhub.protocol.wire.TlvStream;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Graph;

/**
 * A channel in a {@code reply_channel_range} (BOLT 7, "Query Messages"). By its timestamps we learn of updates that we
 * have missed: in an outage, or since a stranger told us of the channel first, and left them out.
 *
 * @param updated1 timestamp of the update of node_id_1, or 0 where there is none or it is not said
 */
public record ListedChannel(ShortChannelId id, long updated1, long updated2) {
    /** An update may have been under way for so long when it reaches us. Older ones nobody sends unasked. */
    public static final long RELAYED_SECONDS = 3_600;
    /** The type of query_option, and of timestamps_tlv. */
    private static final int RECORD = 1;
    private static final byte WANTS_TIMESTAMPS = 1;
    private static final byte UNCOMPRESSED = 0;
    private static final int TIMESTAMPS_BYTES = 2 * Integer.BYTES;
    /** The records of a query that asks for timestamps. */
    static final TlvStream WITH_TIMESTAMPS = TlvStream.of(RECORD, Bytes.wrap(new byte[] {WANTS_TIMESTAMPS}));

    /** The flags are a bigsize, whose lowest bit is in its last byte. */
    static boolean wantsTimestamps(QueryChannelRange query) {
        return query.tlvs().get(RECORD)
                .filter(flags -> !flags.isEmpty() && (flags.at(flags.length() - 1) & WANTS_TIMESTAMPS) != 0)
                .isPresent();
    }

    /** The records of a reply that lists these channels. */
    static TlvStream timestamps(List<ShortChannelId> ids, Graph graph) {
        ByteBuffer encoded = ByteBuffer.allocate(1 + ids.size() * TIMESTAMPS_BYTES).put(UNCOMPRESSED);
        for (ShortChannelId id : ids) {
            Optional<Channel> channel = graph.channel(id);
            encoded.putInt(channel.map(known -> (int) updated(known, 0)).orElse(0))
                    .putInt(channel.map(known -> (int) updated(known, 1)).orElse(0));
        }
        return ids.isEmpty() ? TlvStream.EMPTY : TlvStream.of(RECORD, Bytes.wrap(encoded.array()));
    }

    /** Empty if the ids cannot be decoded. Timestamps need not be there, so those that do not fit are done without. */
    static Optional<List<ListedChannel>> in(ReplyChannelRange reply) {
        return EncodedShortIds.decode(reply.encodedShortIds()).map(ids -> {
            int length = 1 + ids.size() * TIMESTAMPS_BYTES;
            ByteBuffer times = ByteBuffer.wrap(reply.tlvs().get(RECORD)
                    .filter(said -> said.length() == length && said.at(0) == UNCOMPRESSED)
                    .map(Bytes::unsafeArray).orElseGet(() -> new byte[length]));
            return IntStream.range(0, ids.size()).mapToObj(i -> new ListedChannel(ids.get(i),
                    Integer.toUnsignedLong(times.getInt(1 + i * TIMESTAMPS_BYTES)),
                    Integer.toUnsignedLong(times.getInt(1 + i * TIMESTAMPS_BYTES + Integer.BYTES)))).toList();
        });
    }

    /** Whether it is worth asking for. @param nowSeconds since the epoch */
    public boolean isNewsTo(NetworkView view, long nowSeconds) {
        return view.lacks(id) || view.graph().channel(id).filter(known -> !known.isSpent()
                && (isMissed(updated1, updated(known, 0), nowSeconds)
                        || isMissed(updated2, updated(known, 1), nowSeconds))).isPresent();
    }

    private static boolean isMissed(long theirs, long ours, long nowSeconds) {
        long age = nowSeconds - theirs;
        return theirs > ours && age > RELAYED_SECONDS && age <= GossipRules.STALE_SECONDS;
    }

    private static long updated(Channel channel, int direction) {
        return channel.direction(direction).map(known -> known.update().timestamp()).orElse(0L);
    }
}
