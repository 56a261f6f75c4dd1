package lnhub.actors.payment;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import lnhub.actors.payment.RouteFinder.ShortDelta;
import lnhub.actors.payment.RouteFinder.Underpaid;
import lnhub.actors.payment.RouteFinder.Wanted;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.forward.RelayPolicy;
import lnhub.routing.graph.Channel;
import lnhub.routing.path.Avoid;
import lnhub.routing.path.DirectedChannel;
import lnhub.routing.path.FirstHop;
import lnhub.routing.path.HintedChannel;
import lnhub.routing.path.Hop;
import lnhub.routing.path.NodePair;
import lnhub.routing.path.PathFinder;
import lnhub.routing.path.Route;
import lnhub.routing.path.RouteCost;
import lnhub.routing.path.RouteLimits;
import lnhub.routing.path.RouteRequest;
import lnhub.routing.path.RouteResult;

/**
 * The routes for one payment: a single one where there is any, else several that share it (BOLT 4, "Basic Multi-Part
 * Payments"). Each takes what it uses away from the next ones.
 */
final class SplitSearch {
    /** Smaller parts find no more ways, and each pays base fees of its own. */
    private static final long LEAST_PART_MSAT = 10_000_000;

    private final PathFinder finder;
    private final PublicKey self;
    private final Wanted wanted;
    private final int maxCltvExpiryDelta;
    private final Ends ends;
    private final LongFunction<Map<NodePair, Long>> penalties;
    private final Predicate<Route> fitsOnion;
    private final List<Route> found = new ArrayList<>();
    private final Map<DirectedChannel, Long> used = new HashMap<>();

    /** @param penalties of earlier payments, for an amount */
    SplitSearch(PathFinder finder, PublicKey self, Wanted wanted, int maxCltvExpiryDelta, Ends ends,
            LongFunction<Map<NodePair, Long>> penalties, Predicate<Route> fitsOnion) {
        this.finder = finder;
        this.self = self;
        this.wanted = wanted;
        this.maxCltvExpiryDelta = maxCltvExpiryDelta;
        this.ends = ends;
        this.penalties = penalties;
        this.fitsOnion = fitsOnion;
    }

    /** @return routes that bring all that is wanted, or none */
    List<Route> run() {
        long missing = wanted.amountMsat();
        // Equal parts, so that the last is not too small for a channel to carry.
        long fewest = Math.max(1, Math.ceilDiv(missing, wanted.order().limits().maxPartMsat()));
        if (fewest > wanted.maxPaths()) {
            return List.of();
        }
        long part = Math.ceilDiv(missing, fewest);
        while (missing > 0) {
            part = Math.min(part, missing);
            Optional<Route> route = find(part);
            if (route.isPresent()) {
                take(route.get());
                missing -= part;
            } else {
                part = smaller(part, missing);
                if (part == 0) {
                    return List.of();
                }
            }
        }
        return found;
    }

    /** Half of it, unless the routes that are left have to bring more; 0 when nothing smaller can help. */
    private long smaller(long part, long missing) {
        int left = wanted.maxPaths() - found.size();
        if (left < 1) {
            return 0;
        }
        long least = Math.max(LEAST_PART_MSAT, (missing + left - 1) / left);
        long next = Math.max((part + 1) / 2, least);
        // What is left then must be an HTLC that channels carry.
        boolean leavesDust = missing > next && missing - next < LEAST_PART_MSAT / 10;
        return next < part && !leavesDust ? next : 0;
    }

    /** The best route that fits into an onion: if the cheapest does not, a shorter one, or another blinded path. */
    private Optional<Route> find(long amountMsat) {
        Avoid avoid = avoid(amountMsat);
        List<HintedChannel> hints = new ArrayList<>(ends.hints());
        while (true) {
            Optional<Route> cheapest = find(amountMsat, hints, RouteLimits.MAX_HOPS, avoid);
            Optional<Route> route = cheapest;
            while (route.isPresent() && !fitsOnion.test(route.get())) {
                int fewer = route.get().hops().size() - 1;
                route = fewer == 0 ? Optional.empty() : find(amountMsat, hints, fewer, avoid);
            }
            if (route.isPresent() || cheapest.isEmpty() || !isBlinded()) {
                return route;
            }
            hints.removeIf(path -> path.shortChannelId().equals(cheapest.get().hops().getLast().shortChannelId()));
        }
    }

    private boolean isBlinded() {
        return !wanted.order().blindedTails().isEmpty();
    }

    private Optional<Route> find(long amountMsat, List<HintedChannel> hints, int maxHops, Avoid avoid) {
        long feeMsat = found.stream().mapToLong(Route::feeMsat).sum();
        List<FirstHop> local = new ArrayList<>();
        for (FirstHop hop : ends.local()) {
            long left = hop.sendableMsat() - used(hop.shortChannelId(), self);
            if (left >= amountMsat) {
                local.add(new FirstHop(hop.shortChannelId(), hop.peer(), hop.htlcMinimumMsat(), left, hop.inbound()));
            }
        }
        RouteRequest request = new RouteRequest(self, ends.destination(), amountMsat, local, hints,
                new RouteLimits(wanted.maxFeeMsat() - feeMsat, maxCltvExpiryDelta, maxHops), RouteCost.DEFAULT, avoid);
        return finder.find(request) instanceof RouteResult.Found(Route route) ? Optional.of(route) : Optional.empty();
    }

    private Avoid avoid(long amountMsat) {
        Map<DirectedChannel, Long> banned = new HashMap<>();
        if (isBlinded()) {
            // Parts prefer separate paths: what one can carry is hidden, and a payee may require it (BOLT 12).
            ends.hints().stream().filter(path -> used(path.shortChannelId(), path.from()) > 0).forEach(path ->
                    banned.put(new DirectedChannel(path.shortChannelId(), path.from()),
                            wanted.maxFeeMsat() + amountMsat));
        }
        wanted.avoided().channels().stream().filter(channel -> channel.fromMsat() <= amountMsat).forEach(channel ->
                banned.put(new DirectedChannel(channel.shortChannelId(), channel.from()), Avoid.BANNED));
        used.forEach((channel, usedMsat) -> {
            long capacityMsat = finder.graph().channel(channel.shortChannelId())
                    .map(Channel::capacityMsat).orElse(Long.MAX_VALUE);
            if (capacityMsat - usedMsat < amountMsat) {
                banned.put(channel, Avoid.BANNED);
            }
        });
        Set<PublicKey> undiscounted = new HashSet<>();
        for (Underpaid underpaid : wanted.avoided().underpaid()) {
            undiscounted.add(underpaid.channel().from());
            if (terms(underpaid.channel()).anyMatch(terms -> underpaid.feeMsat() >= RelayPolicy.feeMsat(
                    terms.feeBaseMsat(), terms.feeProportionalMillionths(), underpaid.amountMsat()))) {
                // Neither a withdrawn discount nor a newer policy explains it, so it would be refused again.
                banned.put(underpaid.channel(), Avoid.BANNED);
            }
        }
        for (ShortDelta refused : wanted.avoided().shortDeltas()) {
            if (terms(refused.channel()).anyMatch(terms -> refused.blocks() >= terms.cltvExpiryDelta())) {
                banned.put(refused.channel(), Avoid.BANNED);
            }
        }
        return new Avoid(wanted.avoided().nodes(), banned, penalties.apply(amountMsat), undiscounted);
    }

    /** The terms that a search may now use for the channel: the graph's, and those of hints. */
    private Stream<HintedChannel> terms(DirectedChannel over) {
        Stream<HintedChannel> announced = finder.graph().channel(over.shortChannelId()).flatMap(channel -> {
            int direction = channel.nodeId(0).equals(over.from()) ? 0 : 1;
            return channel.direction(direction).flatMap(known -> HintedChannel.of(over.from(),
                    channel.nodeId(1 - direction), over.shortChannelId(), known.update()));
        }).stream();
        return Stream.concat(announced, ends.hints().stream()
                .filter(hint -> new DirectedChannel(hint.shortChannelId(), hint.from()).equals(over)));
    }

    private void take(Route route) {
        found.add(route);
        PublicKey from = self;
        for (Hop hop : route.hops()) {
            used.merge(new DirectedChannel(hop.shortChannelId(), from), hop.amountMsat(), Long::sum);
            from = hop.nodeId();
        }
    }

    private long used(ShortChannelId channel, PublicKey from) {
        return used.getOrDefault(new DirectedChannel(channel, from), 0L);
    }
}
