package lnhub.actors.rpc;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import lnhub.actors.api.RoutingApi.BuildRoute;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.routing.forward.RelayPolicy;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;
import lnhub.routing.path.Hop;
import lnhub.routing.path.Route;

/** Builds a route over given nodes, from its end to its beginning: each forwards what comes after it, and its fee. */
final class RouteBuilder {
    private final ApiServices services;
    private final BuildRoute request;
    private final Graph graph;
    private final List<Hop> hops = new ArrayList<>();
    private long amountMsat;
    private long feeMsat;
    private int cltvExpiryDelta;

    private RouteBuilder(ApiServices services, BuildRoute request) {
        this.services = services;
        this.request = request;
        this.graph = services.network().graph().get();
        this.amountMsat = request.amountMsat();
    }

    static Route build(ApiServices services, BuildRoute request) {
        RouteBuilder builder = new RouteBuilder(services, request);
        for (int i = request.nodes().size() - 1; i > 0; i--) {
            builder.relay(request.nodes().get(i - 1), request.nodes().get(i));
        }
        builder.begin(request.nodes().getFirst());
        return new Route(builder.hops);
    }

    private void relay(PublicKey from, PublicKey to) {
        ChannelUpdate update = RouteQueries.channels(graph, to)
                .filter(channel -> !channel.isSpent() && RouteQueries.other(channel, to).equals(from)
                        && !request.outgoingChannel().equals(Optional.of(channel.shortChannelId())))
                .flatMap(channel -> channel.direction(channel.nodeId(0).equals(from) ? 0 : 1).stream())
                .filter(Direction::enabled).map(Direction::update).filter(this::carries)
                .min(Comparator.comparingLong(this::feeMsat).thenComparing(ChannelUpdate::cltvExpiryDelta))
                .orElseThrow(() -> Refusals.notFound("no public channel from " + from + " to " + to + " carries "
                        + amountMsat + " msat"));
        hops.addFirst(new Hop(to, update.shortChannelId(), amountMsat, feeMsat, cltvExpiryDelta));
        feeMsat = feeMsat(update);
        amountMsat = Math.addExact(amountMsat, feeMsat);
        cltvExpiryDelta += update.cltvExpiryDelta();
    }

    private boolean carries(ChannelUpdate update) {
        return Long.compareUnsigned(update.htlcMinimumMsat(), amountMsat) <= 0
                && Long.compareUnsigned(update.htlcMaximumMsat(), amountMsat) >= 0;
    }

    private long feeMsat(ChannelUpdate update) {
        return RelayPolicy.feeMsat(update.feeBaseMsat(), update.feeProportionalMillionths(), amountMsat);
    }

    private void begin(PublicKey peer) {
        Optional<NodeChannel> first = services.channels().all().with(peer).stream()
                .filter(channel -> channel.usable() && channel.sendableMsat() >= amountMsat
                        && channel.params().remote().htlcMinimumMsat() <= amountMsat
                        && request.outgoingChannel().map(channel.shortChannelId()::equals).orElse(true)
                        && hops.stream().noneMatch(hop -> hop.shortChannelId().equals(channel.shortChannelId())))
                .max(Comparator.comparingLong(NodeChannel::sendableMsat));
        hops.addFirst(new Hop(peer, first.orElseThrow(() -> Refusals.notFound("no channel of ours to " + peer
                + " can send " + amountMsat + " msat now")).shortChannelId(), amountMsat, feeMsat, cltvExpiryDelta));
    }
}
