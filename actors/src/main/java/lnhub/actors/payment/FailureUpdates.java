package lnhub.actors.payment;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.GossipSigning;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.MessageCodec;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.UpdateBudget;
import lnhub.routing.path.DirectedChannel;
import lnhub.routing.path.HintedChannel;

/**
 * The channel_updates that the failures of one payment have brought (BOLT 4, "Receiving Failure Codes"). They count for
 * its retries only: in the node's graph they would show who the payer was.
 */
public record FailureUpdates(Map<DirectedChannel, ChannelUpdate> byChannel) {

    static final FailureUpdates NONE = new FailureUpdates(Map.of());

    /**
     * With the failure's update, if it is for this channel and signed by its node. Only a channel's first update
     * counts, or a node could use up all attempts by raising its fee each time.
     */
    FailureUpdates with(DirectedChannel channel, FailureMessage failure) {
        if (byChannel.containsKey(channel)) {
            return this;
        }
        return read(failure).filter(update -> update.shortChannelId().equals(channel.shortChannelId())
                && Secp256k1.verify(GossipSigning.signedHash(update), update.signature(), channel.from()))
                .map(update -> {
                    Map<DirectedChannel, ChannelUpdate> more = new HashMap<>(byChannel);
                    more.put(channel, update);
                    return new FailureUpdates(Map.copyOf(more));
                }).orElse(this);
    }

    private static Optional<ChannelUpdate> read(FailureMessage failure) {
        try {
            return MessageCodec.decode(failure.channelUpdate()) instanceof ChannelUpdate update ? Optional.of(update)
                    : Optional.empty();
        } catch (MalformedMessage absentOrUnreadable) {
            return Optional.empty();
        }
    }

    /** A copy of the graph with those that are newer than its own. */
    Graph applyTo(Graph graph) {
        Graph updated = graph;
        for (DirectedChannel channel : byChannel.keySet()) {
            Optional<Channel> known = updated.channel(channel.shortChannelId());
            for (int direction = 0; direction < 2 && known.isPresent(); direction++) {
                if (known.get().nodeId(direction).equals(channel.from())
                        && isNewer(byChannel.get(channel), known.get().direction(direction))) {
                    updated = updated.with(known.get().with(direction,
                            new Direction(byChannel.get(channel), UpdateBudget.full(1, 0))));
                }
            }
        }
        return updated;
    }

    private static boolean isNewer(ChannelUpdate update, Optional<Direction> known) {
        return known.filter(it -> it.update().timestamp() >= update.timestamp()).isEmpty();
    }

    /** A hint has no timestamp, so any update replaces it. */
    Ends applyTo(Ends ends) {
        List<HintedChannel> hints = ends.hints().stream().flatMap(hint ->
                Optional.ofNullable(byChannel.get(new DirectedChannel(hint.shortChannelId(), hint.from())))
                        .map(update -> HintedChannel.of(hint.from(), hint.to(), hint.shortChannelId(), update))
                        .orElse(Optional.of(hint)).stream()).toList();
        return new Ends(ends.local(), ends.destination(), hints);
    }
}
