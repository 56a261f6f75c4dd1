package lnhub.actors.payment;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import lnhub.actors.forward.Circle;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.forward.PeerPolicies;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.routing.graph.Graph;
import lnhub.routing.path.CurrentPathFinder;
import lnhub.routing.path.Hop;
import lnhub.routing.path.NodePair;
import lnhub.routing.path.PathFinder;
import lnhub.routing.path.Route;

/** Finds routes in the graph of the moment, from our channels as they are at the moment. */
public final class GraphRouteFinder implements RouteFinder {
    /** The payee may know of blocks that we do not know of yet, and more may come while the payment is on its way. */
    private static final int BLOCKS_BEHIND = 3;
    /** As for a forward: by a hint a payee can send it to any peer, who loses his channel if he sleeps for so long. */
    private static final int LEAST_BLOCKS = 14;

    private final PublicKey nodeId;
    private final CurrentPathFinder paths;
    private final NodeChannels channels;
    private final Function<ShortChannelId, Optional<ChannelUpdate>> peerUpdates;
    private final IntSupplier blockHeight;
    private final LongFunction<Map<NodePair, Long>> penalties;
    private final Executor executor;
    private final GivenPaths given = new GivenPaths();

    /** @param penalties what earlier payments have taught, for an amount: by how much ways should be cheaper */
    public GraphRouteFinder(PublicKey nodeId, Supplier<Graph> graph, NodeChannels channels,
            Function<ShortChannelId, Optional<ChannelUpdate>> peerUpdates, IntSupplier blockHeight,
            LongFunction<Map<NodePair, Long>> penalties, Executor executor) {
        this.nodeId = nodeId;
        this.paths = new CurrentPathFinder(graph);
        this.channels = channels;
        this.peerUpdates = peerUpdates;
        this.blockHeight = blockHeight;
        this.penalties = penalties;
        this.executor = executor;
    }

    @Override
    public CompletionStage<Answer> find(Wanted wanted) {
        return CompletableFuture.supplyAsync(() -> search(wanted, channels.all()), executor);
    }

    /**
     * Whether there may be a route once these channels of ours can be used. What one that sleeps can carry is not known
     * yet; nor is a node that only the peers who are away may know.
     */
    CompletionStage<Boolean> mayFind(Wanted wanted, Set<ChannelRef> away) {
        return CompletableFuture.supplyAsync(() -> {
            if (away.isEmpty() || routeDelta(wanted.order()) < 0) {
                return false;
            }
            // Before the search: what comes while it runs is not in it.
            boolean sleeps = away.stream().anyMatch(ref -> channels.get(ref).isEmpty());
            boolean unheardOf = isUnheardOf(wanted.order());
            Answer then = search(wanted, channels.all().stream()
                    .map(channel -> away.contains(channel.ref()) ? channel.back() : channel).toList());
            return sleeps || then instanceof Answer.Found
                    || unheardOf && then.equals(new Answer.None(PaymentFailure.NO_ROUTE));
        }, executor);
    }

    private boolean isUnheardOf(PaymentOrder order) {
        Graph graph = paths.get().graph();
        return Stream.of(Stream.of(order.destination()),
                order.hints().stream().map(hint -> hint.hops().getFirst().nodeId()),
                order.blindedTails().stream().map(tail -> tail.route().firstNodeId())).flatMap(nodes -> nodes)
                .allMatch(node -> graph.node(node).isEmpty());
    }

    @Override
    public void given(Bytes32 requestId, Path path) {
        given.put(requestId, path);
    }

    private Answer search(Wanted wanted, Collection<NodeChannel> ours) {
        PaymentOrder order = wanted.order();
        Optional<Path> chosen = given.take(order.requestId());
        if (chosen.isPresent() && wanted.avoided().equals(Avoided.NOTHING)) {
            return new Answer.Found(List.of(chosen.get()));
        }
        List<NodeChannel> local = ours.stream()
                .filter(channel -> channel.usable() && isWanted(channel, order) && channel.freeSlots() > 0).toList();
        if (!isEnough(wanted, local.stream().map(NodeChannel::sendableMsat))) {
            // A peer that is away is no lack of money: after a restart all are, for a moment.
            boolean away = isEnough(wanted, ours.stream().filter(channel -> isWanted(channel, order))
                    .map(NodeChannel::sendableMsat));
            return new Answer.None(away ? PaymentFailure.NO_ROUTE : PaymentFailure.INSUFFICIENT_BALANCE);
        }
        int routeDelta = routeDelta(order);
        if (routeDelta < 0) {
            // The payee could hold the money for longer than the operator allows.
            return new Answer.None(PaymentFailure.NO_ROUTE);
        }
        FailureUpdates updates = wanted.avoided().updates();
        PathFinder current = paths.get();
        PathFinder finder = current.following(updates.applyTo(current.graph()));
        PeerPolicies peers = new PeerPolicies(finder.graph(), peerUpdates);
        List<Ends> choices = order.destination().equals(nodeId) ? Ends.circular(order, local, ours, peers)
                : List.of(Ends.of(order, local.stream().map(peers::firstHop).toList()));
        List<Route> routes = choices.stream().map(updates::applyTo)
                .map(ends -> new SplitSearch(finder, nodeId, wanted, routeDelta, ends,
                        penalties, route -> AttemptOnion.fits(order, hops(route, order))).run())
                .filter(found -> !found.isEmpty()).findFirst().orElse(List.of());
        List<Path> paths = new ArrayList<>();
        for (Route route : routes) {
            channels.get(route.hops().getFirst().shortChannelId()).ifPresent(first ->
                    paths.add(new Path(first.ref(), hops(Circle.real(route, order.destination()), order))));
        }
        return paths.isEmpty() || paths.size() < routes.size() ? new Answer.None(PaymentFailure.NO_ROUTE)
                : new Answer.Found(paths);
    }

    /** What the limit leaves for the way: the payee's blocks are reckoned from some that may have come, see hops. */
    private static int routeDelta(PaymentOrder order) {
        return order.limits().maxCltvExpiryDelta() - finalDelta(order);
    }

    private static int finalDelta(PaymentOrder order) {
        // A blinded path has the payee's blocks in it, and takes no HTLC that expires much later.
        int ofPath = order.blindedTails().stream().mapToInt(tail -> tail.terms().cltvExpiryDelta()).min().orElse(0);
        return Math.max(LEAST_BLOCKS - ofPath, order.minFinalCltvExpiryDelta() + BLOCKS_BEHIND);
    }

    /** Whether channels that can send so much could bring what is wanted, in as many parts as are allowed. */
    private static boolean isEnough(Wanted wanted, Stream<Long> sendableMsat) {
        return sendableMsat.sorted(Comparator.reverseOrder()).limit(wanted.maxPaths()).mapToLong(Long::longValue).sum()
                >= wanted.amountMsat();
    }

    private static boolean isWanted(NodeChannel channel, PaymentOrder order) {
        return order.limits().outgoingChannels().isEmpty()
                || order.limits().outgoingChannels().contains(channel.shortChannelId());
    }

    private List<RouteHop> hops(Route route, PaymentOrder order) {
        long finalExpiry = (long) blockHeight.getAsInt() + finalDelta(order);
        List<RouteHop> hops = new ArrayList<>();
        for (Hop hop : route.hops()) {
            hops.add(new RouteHop(hop.nodeId(), hop.shortChannelId(), hop.amountMsat(),
                    finalExpiry + hop.cltvExpiryDelta()));
        }
        return hops;
    }
}
