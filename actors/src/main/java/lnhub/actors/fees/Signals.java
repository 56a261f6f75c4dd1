package lnhub.actors.fees;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.forward.StoredPolicy;
import lnhub.actors.gossip.GraphView;
import lnhub.persistence.tables.ForwardingHistory;
import lnhub.protocol.channel.Balances;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.limits.Reserves;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.routing.fees.PeerSignals;
import lnhub.routing.fees.PeerSignals.Control;
import lnhub.routing.fees.RebalanceCosts;
import lnhub.routing.fees.Traffic;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Node;

/** Translates channels, the forwarding history and the graph into what the engine takes. */
final class Signals {
    /** An open channel, as the node and as the engine see it. */
    record Open(NodeChannel channel, PeerSignals.Channel signals) {
        ChannelRef ref() {
            return channel.ref();
        }
    }

    private Signals() {
    }

    static List<Open> open(List<ShownChannel> states, NodeChannels channels) {
        List<Open> open = new ArrayList<>();
        for (ShownChannel shown : states) {
            if (shown.state() instanceof Normal normal) {
                channels.get(shown.ref()).ifPresent(channel -> open.add(new Open(channel, new PeerSignals.Channel(
                        channel.ref(), channel.funding().capacitySat() * 1000, balanceMsat(normal),
                        channel.largestHtlcMsat(), channel.policy(),
                        channels.stored(channel.ref()).map(Signals::control).orElse(Control.DEFAULT)))));
            }
        }
        return open;
    }

    private static Control control(StoredPolicy stored) {
        return stored.pinned() ? Control.PINNED : stored.isByEngine() ? Control.ENGINE : Control.UNPINNED;
    }

    private static long balanceMsat(Normal state) {
        Balances balances = Balances.of(state);
        long offeredMsat = balances.htlcs().stream().filter(htlc -> !htlc.incoming())
                .mapToLong(Balances.InFlight::amountMsat).sum();
        return Math.max(0,
                balances.localMsat() + offeredMsat - Reserves.localSat(state.funded().commitments()) * 1000);
    }

    static Map<ChannelRef, Traffic> traffic(List<ForwardingHistory.Flow> flows) {
        return flows.stream().collect(Collectors.toMap(flow -> new ChannelRef(flow.channel()), flow -> flow.incoming()
                ? new Traffic(flow.amountMsat(), 0, 0, 0)
                : new Traffic(0, flow.amountMsat(), flow.forwards(), flow.feeMsat()), Traffic::plus));
    }

    static List<PeerSignals> peers(List<Open> open, Map<ChannelRef, Traffic> traffic, RebalanceCosts costs,
            GraphView graph) {
        List<PeerSignals> peers = new ArrayList<>();
        open.stream().collect(Collectors.groupingBy(one -> one.channel.peer())).forEach((peer, ours) -> peers.add(
                new PeerSignals(peer, ours.stream().anyMatch(one -> one.channel.usable()),
                        ours.stream().map(Open::signals).toList(),
                        ours.stream().map(one -> traffic.getOrDefault(one.ref(), Traffic.NONE))
                                .reduce(Traffic.NONE, Traffic::plus),
                        othersPpm(peer, ours, graph), returnPpm(peer, ours, graph), costs.paidPpm(peer))));
        return peers;
    }

    private static OptionalLong othersPpm(PublicKey peer, List<Open> ours, GraphView graph) {
        List<ShortChannelId> own = ours.stream().map(one -> one.channel.shortChannelId()).toList();
        List<PeerSignals.Offer> offers = new ArrayList<>();
        for (ShortChannelId id : graph.graph().node(peer).map(Node::channels).orElse(List.of())) {
            graph.graph().channel(id).filter(channel -> channel.isChecked() && !channel.isSpent() && !own.contains(id))
                    .ifPresent(channel -> channel.direction(1 - end(channel, peer)).filter(Direction::enabled)
                            .ifPresent(towards -> offers.add(new PeerSignals.Offer(
                                    towards.update().feeProportionalMillionths(), channel.capacityMsat()))));
        }
        return PeerSignals.cheapestTenthPpm(offers);
    }

    private static long returnPpm(PublicKey peer, List<Open> ours, GraphView graph) {
        return ours.stream().map(one -> one.channel.shortChannelId()).map(id -> graph.graph().channel(id)
                        .flatMap(channel -> channel.direction(end(channel, peer))).map(Direction::update)
                        .or(() -> graph.peerUpdate(id)))
                .flatMap(Optional::stream).mapToLong(ChannelUpdate::feeProportionalMillionths).min().orElse(0);
    }

    private static int end(Channel channel, PublicKey node) {
        return channel.nodeId(0).equals(node) ? 0 : 1;
    }
}
