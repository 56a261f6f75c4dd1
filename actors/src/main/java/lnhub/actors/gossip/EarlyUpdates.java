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
    /** Some 35 kB per peer. Whoever opens more channels within a moment tells the rest with the next connection. */
    private static final int MAX = 32;

    private final SequencedMap<ShortChannelId, ChannelUpdate> held = new LinkedHashMap<>();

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
        if (held.size() > MAX) {
            held.pollFirstEntry();
        }
    }

    /** Takes out those whose channel is known by now: they are to be judged again. */
    List<ChannelUpdate> take(Predicate<ChannelUpdate> isKnown) {
        List<ChannelUpdate> due = held.values().stream().filter(isKnown).toList();
        due.forEach(m -> held.remove(m.shortChannelId()));
        return due;
    }
}
