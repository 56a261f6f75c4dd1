package lnhub.actors.payment;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import lnhub.actors.forward.Circle;
import lnhub.actors.forward.NodeChannel;
import lnhub.protocol.blinding.BlindedTail;
import lnhub.protocol.blinding.PaymentPath;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.invoice.RoutingHint;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.graph.Graph;
import lnhub.routing.path.FirstHop;
import lnhub.routing.path.HintedChannel;

/**
 * Where the routes of a payment begin and end.
 *
 * @param local our channels that may carry it
 * @param destination of the search
 * @param hints channels that lead there and may be in no graph
 */
record Ends(List<FirstHop> local, PublicKey destination, List<HintedChannel> hints) {
    static Ends of(PaymentOrder order, List<FirstHop> local) {
        return order.blindedTails().isEmpty()
                ? new Ends(local, order.destination(), hints(order.hints(), order.destination()))
                : blinded(order.blindedTails(), local);
    }

    /** They end at a key that no graph has: the payee may be in it, and takes nothing that comes another way. */
    private static Ends blinded(List<BlindedTail> tails, List<FirstHop> local) {
        return new Ends(local, Circle.OURSELVES, IntStream.range(0, tails.size()).mapToObj(i -> {
            PaymentPath.Terms terms = tails.get(i).terms();
            return new HintedChannel(tails.get(i).route().firstNodeId(), Circle.OURSELVES, new ShortChannelId(i),
                    terms.feeBaseMsat(), terms.feeProportionalMillionths(), terms.cltvExpiryDelta(),
                    terms.htlcMinimumMsat(), terms.htlcMaximumMsat());
        }).toList());
    }

    /**
     * A payment to ourselves moves money from one of our channels into another. The operator has said by which it
     * leaves, or with whom it comes back, or both; no channel does both.
     */
    static Ends circular(PaymentOrder order, List<FirstHop> local, Collection<NodeChannel> ours, Graph graph) {
        List<HintedChannel> back = new ArrayList<>();
        for (NodeChannel channel : ours) {
            boolean wanted = order.limits().lastHop().map(channel.peer()::equals).orElse(true)
                    && !order.limits().outgoingChannels().contains(channel.shortChannelId());
            if (channel.usable() && wanted) {
                Circle.back(channel, graph).ifPresent(back::add);
            }
        }
        List<FirstHop> out = local.stream().filter(hop ->
                back.stream().noneMatch(hint -> hint.shortChannelId().equals(hop.shortChannelId()))).toList();
        return new Ends(out, Circle.OURSELVES, back);
    }

    private static List<HintedChannel> hints(List<RoutingHint> hints, PublicKey payee) {
        List<HintedChannel> hinted = new ArrayList<>();
        for (RoutingHint hint : hints) {
            List<RoutingHint.Hop> hops = hint.hops();
            for (int i = 0; i < hops.size(); i++) {
                RoutingHint.Hop hop = hops.get(i);
                PublicKey to = i + 1 < hops.size() ? hops.get(i + 1).nodeId() : payee;
                hinted.add(new HintedChannel(hop.nodeId(), to, hop.shortChannelId(), hop.feeBaseMsat(),
                        hop.feeProportionalMillionths(), hop.cltvExpiryDelta()));
            }
        }
        return hinted;
    }
}
