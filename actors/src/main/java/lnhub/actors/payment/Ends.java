package lnhub.actors.payment;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import lnhub.actors.forward.Circle;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.PeerPolicies;
import lnhub.protocol.blinding.BlindedTail;
import lnhub.protocol.blinding.PaymentPath;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.invoice.RoutingHint;
import lnhub.protocol.units.ShortChannelId;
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
            // lnd writes a maximum of 0 into a path without channels, and reads it as no limit.
            long maximumMsat = terms.htlcMaximumMsat() == 0 ? Long.MAX_VALUE : terms.htlcMaximumMsat();
            return new HintedChannel(tails.get(i).route().firstNodeId(), Circle.OURSELVES, new ShortChannelId(i),
                    terms.feeBaseMsat(), terms.feeProportionalMillionths(), terms.cltvExpiryDelta(),
                    terms.htlcMinimumMsat(), maximumMsat);
        }).toList());
    }

    /**
     * A payment to ourselves moves money from one of our channels into another. The operator has said by which it
     * leaves, or with whom it comes back, or both; no channel does both.
     */
    static List<Ends> circular(PaymentOrder order, List<NodeChannel> out, Collection<NodeChannel> ours,
            PeerPolicies peers) {
        List<NodeChannel> back = ours.stream().filter(channel -> channel.usable()
                && order.limits().lastHop().map(channel.peer()::equals).orElse(true)
                && !order.limits().outgoingChannels().contains(channel.shortChannelId())).toList();
        return Circle.sides(out, back, peers).stream()
                .map(sides -> new Ends(sides.out(), Circle.OURSELVES, sides.back())).toList();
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
