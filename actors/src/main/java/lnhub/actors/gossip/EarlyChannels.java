package lnhub.actors.gossip;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.GossipMessage;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.routing.gossip.IgnoreReason;

/**
 * Channels that a peer tells of before we have seen the blocks that bury them, with what it says of them and of their
 * nodes: its bitcoind may be ahead of ours, and it says everything only once. So are those kept for which
 * another announcement waits for the chain: that may be a forger's.
 */
final class EarlyChannels {
    /** Some 20 channels with their updates. Who is further ahead is asked for the rest, as for all that we missed. */
    private static final int MAX_BYTES = 64 * 1024;

    /** What all peers share: strangers may be thousands, and nothing of this is verified yet. */
    static final class Room {
        private static final long MAX_BYTES = 16L << 20;
        private long free = MAX_BYTES;

        boolean has(int bytes) {
            return bytes <= free;
        }

        /** @param bytes negative to give them back */
        void take(int bytes) {
            free -= bytes;
        }
    }

    private final Room room;
    private final ArrayDeque<GossipMessage> held = new ArrayDeque<>();
    /** Taken out, and not judged again yet: what the peer says of them meanwhile may be judged first. */
    private final List<ChannelAnnouncement> underWay = new ArrayList<>();
    private int bytes;
    private boolean over;

    EarlyChannels(Room room) {
        this.room = room;
    }

    /**
     * @param partner needs no room: strangers can fill that for good, with blocks that never come
     * @return whether what was ignored for this reason is kept
     */
    boolean hold(GossipMessage message, IgnoreReason reason, boolean partner) {
        boolean early = switch (message) {
            case ChannelAnnouncement m -> reason == IgnoreReason.NOT_BURIED || reason == IgnoreReason.CONTESTED;
            case ChannelUpdate m -> reason == IgnoreReason.UNKNOWN_CHANNEL
                    && channels().anyMatch(channel -> channel.shortChannelId().equals(m.shortChannelId()));
            case NodeAnnouncement m -> reason == IgnoreReason.UNKNOWN_NODE && channels().anyMatch(channel ->
                    channel.nodeId1().equals(m.nodeId()) || channel.nodeId2().equals(m.nodeId()));
            default -> false;
        };
        boolean kept = early && !over && (partner || room.has(GossipSize.of(message)));
        if (kept) {
            held.add(message);
            count(GossipSize.of(message));
            while (bytes > MAX_BYTES) {
                count(-GossipSize.of(held.remove()));
            }
        }
        return kept;
    }

    void judged(GossipMessage message) {
        underWay.remove(message);
    }

    private void count(int more) {
        bytes += more;
        room.take(more);
    }

    private Stream<ChannelAnnouncement> channels() {
        return Stream.concat(heldChannels(), underWay.stream());
    }

    private Stream<ChannelAnnouncement> heldChannels() {
        return held.stream().filter(ChannelAnnouncement.class::isInstance).map(ChannelAnnouncement.class::cast);
    }

    /** Everything is to be judged again, in the order in which it came. What is still too early will come back. */
    List<GossipMessage> take() {
        underWay.clear();
        if (held.isEmpty()) {
            return List.of(); // as for nearly each of thousands of peers, at every flush
        }
        List<GossipMessage> due = new ArrayList<>(held);
        heldChannels().forEach(underWay::add);
        held.clear();
        count(-bytes);
        return due;
    }

    /** The peer is gone. Of what it has said some may still be under judgement. */
    void end() {
        take();
        underWay.clear();
        over = true;
    }
}
