package lnhub.routing.gossip;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.GossipMessage;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.routing.gossip.Outcome.Accepted;
import lnhub.routing.gossip.Outcome.Ignored;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Node;

/**
 * What another member of this node knows, which has verified the signatures and asked the chain: neither is done
 * again. The same rules decide what is newer. A signer's budget is charged as if it had spoken to us, but not
 * enforced: the other member did that. What was refused here is weighed anew, which costs little: so both come to keep
 * the same channels, and have nothing more to tell each other.
 */
public final class VerifiedGossip {
    private VerifiedGossip() {
    }

    /**
     * A channel. What waited here for the chain's answer about it is judged now: that may have been signed for a false
     * announcement of the channel, so these signatures are looked at.
     *
     * @param updates its latest ones
     * @param nowSeconds since the epoch
     */
    public static Outcome channel(NetworkView view, ChannelAnnouncement m, long capacitySat,
            List<ChannelUpdate> updates, long nowSeconds) {
        return channel(view, Channel.announced(m, capacitySat), updates, nowSeconds);
    }

    /** The same for a channel whose block the other's bitcoind has pruned. Ours may not have, if it is being asked. */
    public static Outcome unchecked(NetworkView view, ChannelAnnouncement m, List<ChannelUpdate> updates,
            long nowSeconds) {
        return view.waiting().get(m.shortChannelId()).isPresent() ? new Ignored(IgnoreReason.CONTESTED)
                : channel(view, Channel.unchecked(m), updates, nowSeconds);
    }

    private static Outcome channel(NetworkView view, Channel told, List<ChannelUpdate> updates, long nowSeconds) {
        ChannelAnnouncement m = told.announcement();
        ShortChannelId id = m.shortChannelId();
        // A checked channel replaces an unchecked one, which may be forged.
        Optional<Channel> known = view.graph().channel(id).filter(kept -> kept.isChecked() || !told.isChecked());
        if (known.filter(channel -> !channel.nodeId(0).equals(m.nodeId1())
                || !channel.nodeId(1).equals(m.nodeId2())).isPresent()) {
            // Whoever holds both funding keys can have announced other nodes to the other member.
            return new Ignored(IgnoreReason.UNKNOWN_CHANNEL);
        }
        boolean isNew = known.isEmpty();
        if (isNew && view.hasNoRoomFor(id)) {
            // Until its nodes have come too it would seem small, and push out a better one: and so on, in turns.
            return new Ignored(IgnoreReason.NO_ROOM);
        }
        NetworkView next = isNew ? view.withNew(told) : view;
        List<GossipMessage> relay = new ArrayList<>();
        for (ChannelUpdate update : updates) {
            Optional<Channel> channel = next.graph().channel(id)
                    .filter(kept -> NetworkView.useless(kept, update, nowSeconds).isEmpty());
            if (channel.isPresent()) {
                Accepted accepted = next.updated(channel.get(), update,
                        next.budgets(nowSeconds).of(channel.get(), update));
                next = accepted.view();
                relay.addAll(accepted.relay());
            }
        }
        for (ChannelUpdate update : view.waiting().get(id).map(Waiting::updates).orElse(List.of())) {
            if (next.receive(update, nowSeconds) instanceof Accepted(NetworkView after, List<GossipMessage> more)) {
                next = after;
                relay.addAll(more);
            }
        }
        return next != view ? new Accepted(next, relay) : new Ignored(IgnoreReason.NOT_NEWER);
    }

    /** A node. @param nowSeconds since the epoch */
    public static Outcome node(NetworkView view, NodeAnnouncement m, long nowSeconds) {
        Optional<Node> node = view.graph().node(m.nodeId());
        if (node.isEmpty()) {
            return new Ignored(IgnoreReason.UNKNOWN_NODE);
        }
        if (!NetworkView.isNews(node.get(), m, nowSeconds)) {
            return new Ignored(IgnoreReason.NOT_NEWER);
        }
        return view.announced(m, view.budgets(nowSeconds).of(node.get(), m));
    }
}
