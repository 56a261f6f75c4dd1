package lnhub.actors.rpc;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import lnhub.actors.forward.PeerPolicies;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.forward.RelayPolicy;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;
import lnhub.routing.path.FirstHop;
import lnhub.routing.path.Hop;
import lnhub.routing.path.Route;

/** Builds a route over given nodes, from its end to its beginning: each forwards what comes after it, and its fee. */
final class RouteBuilder {
    private final ApiServices services;
    private final Optional<ShortChannelId> outgoingChannel;
    private final Graph graph;
    private final List<Hop> hops = new ArrayList<>();
    /** What the first node of the route so far forwards, and its outbound fee for that. */
    private long amountMsat;
    private long outboundFeeMsat;
    private int cltvExpiryDelta;

    private RouteBuilder(ApiServices services, Optional<ShortChannelId> outgoingChannel, long amountMsat) {
        this.services = services;
        this.outgoingChannel = outgoingChannel;
        this.graph = services.graph();
        this.amountMsat = amountMsat;
    }

    static Route build(ApiServices services, List<PublicKey> nodes, Optional<ShortChannelId> outgoingChannel,
            long amountMsat) {
        RouteBuilder builder = new RouteBuilder(services, outgoingChannel, amountMsat);
        for (int i = nodes.size() - 1; i > 0; i--) {
            builder.relay(nodes.get(i - 1), nodes.get(i));
        }
        builder.begin(nodes.getFirst());
        return new Route(builder.hops);
    }

    /** A channel in the direction of the route, and what its HTLC would carry. */
    private record Step(ChannelUpdate update, long htlcMsat) {

        boolean carries(long msat) {
            return Long.compareUnsigned(update.htlcMinimumMsat(), msat) <= 0
                    && Long.compareUnsigned(update.htlcMaximumMsat(), msat) >= 0;
        }
    }

    private void relay(PublicKey from, PublicKey to) {
        List<Step> steps = RouteQueries.channels(graph, to)
                .filter(channel -> !channel.isSpent() && RouteQueries.other(channel, to).equals(from)
                        && !outgoingChannel.equals(Optional.of(channel.shortChannelId())))
                .flatMap(channel -> step(channel, channel.nodeId(0).equals(from) ? 0 : 1).stream())
                .filter(step -> step.carries(step.htlcMsat())).toList();
        // The node may forward over any of them (BOLT 4, "Non-strict Forwarding"), so the highest inbound fee counts.
        long htlcMsat = steps.stream().mapToLong(Step::htlcMsat).max().orElseGet(() -> htlcMsat(InboundFee.NONE));
        ChannelUpdate update = steps.stream().filter(step -> step.carries(htlcMsat)).map(Step::update)
                .min(Comparator.<ChannelUpdate>comparingLong(each -> feeMsat(each, htlcMsat))
                        .thenComparing(ChannelUpdate::cltvExpiryDelta))
                .orElseThrow(() -> Refusals.notFound("no public channel from " + from + " to " + to + " carries "
                        + htlcMsat + " msat"));
        hops.addFirst(new Hop(to, update.shortChannelId(), htlcMsat, htlcMsat - amountMsat, cltvExpiryDelta));
        amountMsat = htlcMsat;
        outboundFeeMsat = feeMsat(update, htlcMsat);
        cltvExpiryDelta += update.cltvExpiryDelta();
    }

    private Optional<Step> step(Channel channel, int direction) {
        InboundFee inbound = channel.direction(1 - direction).map(other -> InboundFee.of(other.update()))
                .orElse(InboundFee.NONE);
        return channel.direction(direction).filter(Direction::enabled)
                .map(used -> new Step(used.update(), htlcMsat(inbound)));
    }

    /** What the first node of the route so far must get over a channel with this inbound fee. The payee has none. */
    private long htlcMsat(InboundFee inbound) {
        return hops.isEmpty() ? amountMsat : Math.addExact(amountMsat, inbound.totalMsat(amountMsat, outboundFeeMsat));
    }

    private static long feeMsat(ChannelUpdate update, long htlcMsat) {
        return RelayPolicy.feeMsat(update.feeBaseMsat(), update.feeProportionalMillionths(), htlcMsat);
    }

    private void begin(PublicKey peer) {
        PeerPolicies peers = new PeerPolicies(graph, services.gossip()::peerUpdate);
        FirstHop first = services.channels().all().with(peer).stream()
                .filter(channel -> channel.usable()
                        && outgoingChannel.map(channel.shortChannelId()::equals).orElse(true)
                        && hops.stream().noneMatch(hop -> hop.shortChannelId().equals(channel.shortChannelId())))
                .map(peers::firstHop).filter(own -> own.sendableMsat() >= htlcMsat(own.inbound())
                        && own.htlcMinimumMsat() <= htlcMsat(own.inbound()))
                .min(Comparator.<FirstHop>comparingLong(own -> htlcMsat(own.inbound()))
                        .thenComparingLong(own -> -own.sendableMsat()))
                .orElseThrow(() -> Refusals.notFound("no channel of ours to " + peer + " can send "
                        + htlcMsat(InboundFee.NONE) + " msat now"));
        long htlcMsat = htlcMsat(first.inbound());
        hops.addFirst(new Hop(peer, first.shortChannelId(), htlcMsat, htlcMsat - amountMsat, cltvExpiryDelta));
    }
}
