package lnhub.actors.forward;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.path.FirstHop;
import lnhub.routing.path.HintedChannel;
import lnhub.routing.path.Hop;
import lnhub.routing.path.Route;

/** Routes that end where they begin: no route finder leads in a circle, so another key stands for us at the end. */
public final class Circle {
    /** Nobody else knows its secret, or he could announce a channel with it. */
    public static final PublicKey OURSELVES = random();

    private Circle() {
    }

    private static PublicKey random() {
        byte[] secret = new byte[32];
        new SecureRandom().nextBytes(secret);
        // Below the order of the curve, and above nothing.
        secret[0] = 1;
        return PrivateKey.wrap(secret).publicKey();
    }

    /** The channels by which a circle may leave, and those by which it may come back. None is both. */
    public record Sides(List<FirstHop> out, List<HintedChannel> back) {
    }

    /**
     * What to search with, in turn. Channels that may be either lead back at first. Where that gives no route, the
     * fullest of them leads out and the others back, as between two channels with one peer.
     */
    public static List<Sides> sides(List<NodeChannel> out, List<NodeChannel> back, PeerPolicies peers) {
        List<NodeChannel> emptiestFirst = back.stream().filter(channel -> peers.lastHop(channel).isPresent())
                .sorted(Comparator.comparingLong(NodeChannel::sendableMsat)).toList();
        Set<ChannelRef> mayLeave = out.stream().map(NodeChannel::ref).collect(Collectors.toSet());
        Optional<NodeChannel> fullest = emptiestFirst.reversed().stream()
                .filter(channel -> mayLeave.contains(channel.ref())).findFirst();
        return Stream.concat(Stream.of(emptiestFirst),
                        fullest.stream().map(leaving -> emptiestFirst.stream().filter(it -> it != leaving).toList()))
                .map(ends -> apart(out, ends, peers)).toList();
    }

    private static Sides apart(List<NodeChannel> out, List<NodeChannel> back, PeerPolicies peers) {
        Set<ChannelRef> taken = back.stream().map(NodeChannel::ref).collect(Collectors.toSet());
        return new Sides(out.stream().filter(channel -> !taken.contains(channel.ref())).map(peers::firstHop).toList(),
                back.stream().flatMap(channel -> peers.lastHop(channel).stream()).toList());
    }

    /** The route's last hop as it is: to the payee, who may be ourselves. */
    public static Route real(Route route, PublicKey payee) {
        List<Hop> hops = new ArrayList<>(route.hops());
        Hop last = hops.removeLast();
        hops.add(new Hop(payee, last.shortChannelId(), last.amountMsat(), last.feeMsat(), last.cltvExpiryDelta()));
        return new Route(hops);
    }
}
