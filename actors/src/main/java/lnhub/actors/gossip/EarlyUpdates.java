package lnhub.actors.gossip;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Predicate;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.GossipSigning;
import lnhub.routing.gossip.IgnoreReason;
import lnhub.routing.gossip.NetworkView;
import lnhub.routing.gossip.Outcome;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;

/**
 * What a peer says of channels of its own that we do not know yet: its channel_update follows its channel_ready at
 * once, and may be here before the channel's own process has told us of the channel. It says it only once.
 */
final class EarlyUpdates {
    /** Some 35 kB, of which each peer is sure. */
    private static final int WITHOUT_ROOM = 32;
    /** As many channels as a peer may have: after a start of the whole node all are as unknown as new ones. */
    private static final int MAX = 1_000;
    /** With the longest extension that is taken. */
    private static final int BYTES_EACH = 1_500;

    private final SequencedMap<ShortChannelId, ChannelUpdate> held = new LinkedHashMap<>();
    private final EarlyChannels.Room room;
    private int inRoom;
    private boolean over;

    EarlyUpdates(EarlyChannels.Room room) {
        this.room = room;
    }

    /** Of a channel that the graph has by now only its end is heard, and what is not for all only where it is ours. */
    static boolean mayCountLater(ChannelUpdate m, IgnoreReason reason, PublicKey sender, PublicKey us, Graph graph) {
        boolean unknown = reason == IgnoreReason.UNKNOWN_CHANNEL;
        int direction = Direction.of(m);
        return (unknown || reason == IgnoreReason.NOT_FOR_US) && graph.channel(m.shortChannelId())
                .map(known -> known.nodeId(direction).equals(sender)
                        && (unknown || known.nodeId(1 - direction).equals(us)))
                .orElse(true);
    }

    /** Only what the peer has signed itself is kept, or all that it passes on would crowd that out. */
    static Outcome judge(ChannelUpdate m, PublicKey sender, NetworkView view) {
        return Secp256k1.verify(GossipSigning.signedHash(m), m.signature(), sender)
                ? new Outcome.Accepted(view, List.of())
                : new Outcome.Rejected("channel_update " + m.shortChannelId() + ": not of its sender", false);
    }

    void hold(ChannelUpdate m) {
        ChannelUpdate before = held.remove(m.shortChannelId());
        held.put(m.shortChannelId(), before != null && before.timestamp() > m.timestamp() ? before : m);
        if (over || held.size() > (room.has(BYTES_EACH) ? MAX : WITHOUT_ROOM + inRoom)) {
            held.pollFirstEntry();
        }
        count();
    }

    private void count() {
        int now = Math.max(0, held.size() - WITHOUT_ROOM);
        room.take((now - inRoom) * BYTES_EACH);
        inRoom = now;
    }

    /** The peer is gone. Of what it has said some may still be under judgement. */
    void end() {
        take(any -> true);
        over = true;
    }

    /** Takes out those whose channel is known by now: they are to be judged again. */
    List<ChannelUpdate> take(Predicate<ChannelUpdate> isKnown) {
        if (held.isEmpty()) {
            return List.of();
        }
        List<ChannelUpdate> due = held.values().stream().filter(isKnown).toList();
        due.forEach(m -> held.remove(m.shortChannelId()));
        count();
        return due;
    }
}
