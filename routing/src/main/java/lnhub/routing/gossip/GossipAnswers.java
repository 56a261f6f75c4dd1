package lnhub.routing.gossip;

import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.GossipMessage;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.protocol.wire.QueryChannelRange;
import lnhub.protocol.wire.QueryShortChannelIds;
import lnhub.protocol.wire.ReplyChannelRange;
import lnhub.protocol.wire.ReplyShortChannelIdsEnd;
import lnhub.protocol.wire.TlvStream;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;

/**
 * What a peer gets for its queries and its filter (BOLT 7, "Query Messages"). Long answers are iterators: take the next
 * message when the connection has room for it, so that a query of 64 KB cannot make megabytes pile up. They keep ids,
 * and look each up in the graph of the moment: else each that is not read would keep another old graph alive.
 * One query per peer at a time; a peer that sends another one before the answer's end may be disconnected.
 */
public final class GossipAnswers {
    private static final int SCID_BLOCKS = 1 << 24;

    private final Bytes32 chainHash;
    private final Supplier<Graph> graph;

    public GossipAnswers(Bytes32 chainHash, Supplier<Graph> graph) {
        this.chainHash = chainHash;
        this.graph = graph;
    }

    /** The channels in a range of blocks, in ascending order, in as many replies as it takes. */
    public Iterator<ReplyChannelRange> answer(QueryChannelRange query) {
        long first = query.firstBlocknum();
        boolean known = query.chainHash().equals(chainHash) && first < SCID_BLOCKS;
        return new RangeAnswer(query, known
                ? ids((int) first, first + query.numberOfBlocks(), GossipAnswers::isAnnounceable).iterator()
                : Collections.emptyIterator(), graph);
    }

    /**
     * Announcements and updates of the channels asked for, then their nodes' announcements, each once, then the end.
     * Empty if the query's ids cannot be decoded: worth a warning, and the connection may be closed.
     */
    public Optional<Iterator<GossipMessage>> answer(QueryShortChannelIds query) {
        return EncodedShortIds.decode(query.encodedShortIds()).map(ids -> {
            boolean known = query.chainHash().equals(chainHash);
            List<Channel> channels = known ? known(ids) : List.of();
            long[] told = channels.stream().mapToLong(channel -> channel.shortChannelId().value()).toArray();
            Stream<GossipMessage> about = Arrays.stream(told).mapToObj(ShortChannelId::new)
                    .flatMap(id -> messages(id, GossipAnswers::isAnnounceable, any -> true));
            Stream<NodeAnnouncement> owners = owners(channels).stream().flatMap(this::announcement);
            Stream<GossipMessage> end = Stream.of(
                    new ReplyShortChannelIdsEnd(query.chainHash(), known, TlvStream.EMPTY));
            return Stream.concat(Stream.concat(about, owners), end).iterator();
        });
    }

    /** All that a new filter lets through, each channel's announcement before its updates, nodes last. */
    public Iterator<GossipMessage> backlog(GossipFilter filter) {
        Stream<GossipMessage> channels = ids(0, SCID_BLOCKS, filter::acceptsChannel)
                .flatMap(id -> messages(id, filter::acceptsChannel, filter::accepts));
        Predicate<NodeAnnouncement> wanted = announcement -> filter.accepts(announcement.timestamp());
        Stream<PublicKey> nodeIds = Walk.of(from -> stream(from.map(graph.get()::nodesFrom).orElse(graph.get().nodes()))
                .filter(node -> node.checked() > 0 && node.announcement().filter(wanted).isPresent())
                .map(Node::nodeId));
        return Stream.concat(channels, nodeIds.flatMap(this::announcement).filter(wanted)).iterator();
    }

    private Stream<GossipMessage> messages(ShortChannelId id, Predicate<Channel> wanted, LongPredicate timestamps) {
        return graph.get().channel(id).filter(wanted).map(channel -> messages(channel, timestamps))
                .orElseGet(Stream::empty);
    }

    private static Stream<GossipMessage> messages(Channel channel, LongPredicate timestamps) {
        Stream<ChannelUpdate> updates = Stream.of(channel.direction(0), channel.direction(1))
                .flatMap(direction -> direction.stream())
                .map(direction -> direction.update())
                .filter(update -> timestamps.test(update.timestamp()));
        return Stream.concat(Stream.of(channel.announcement()), updates);
    }

    private Stream<NodeAnnouncement> announcement(PublicKey nodeId) {
        return graph.get().node(nodeId).flatMap(Node::announcement).stream();
    }

    /** All at once: to remember which were told takes ten times as much, for as long as the peer does not read on. */
    private static List<PublicKey> owners(List<Channel> channels) {
        return channels.stream().flatMap(channel -> Stream.of(channel.nodeId(0), channel.nodeId(1))).distinct()
                .toList();
    }

    private List<Channel> known(List<ShortChannelId> ids) {
        return ids.stream().distinct().flatMap(id -> graph.get().channel(id).stream())
                .filter(GossipAnswers::isAnnounceable).toList();
    }

    private Stream<ShortChannelId> ids(int firstBlock, long endBlock, Predicate<Channel> wanted) {
        return Walk.of(from -> stream(graph.get().channelsFrom(from.orElse(ShortChannelId.of(firstBlock, 0, 0))))
                .takeWhile(channel -> channel.shortChannelId().blockHeight() < endBlock)
                .filter(wanted).map(Channel::shortChannelId));
    }

    private static <T> Stream<T> stream(Iterable<T> things) {
        return StreamSupport.stream(things.spliterator(), false);
    }

    /** A channel is not announced to others without an update, nor if it is closing or unchecked. */
    private static boolean isAnnounceable(Channel channel) {
        return channel.hasUpdate() && !channel.isSpent() && channel.isChecked();
    }
}
