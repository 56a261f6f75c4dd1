package lnhub.actors.offer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.protocol.blinding.BlindedPath;
import lnhub.protocol.blinding.BlindedTail;
import lnhub.protocol.blinding.PaymentPath;
import lnhub.protocol.blinding.RecipientData;
import lnhub.protocol.blinding.Unblinder;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onion.RouteBlinding;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;

/** Finds the first node of a blinded path, and the way to it for an onion message. For all threads. */
public record PathEntrances(PublicKey nodeId, Unblinder key, Supplier<Graph> graph, NodeChannels channels,
        Predicate<PublicKey> connectedHere) {
    /** Each node more is a chance that the message is dropped. */
    private static final int MAX_BETWEEN = 6;

    Optional<RouteBlinding.BlindedRoute> resolve(BlindedPath path) {
        return path.resolve(end -> graph.get().channel(end.channel()).map(channel -> channel.nodeId(end.end())));
    }

    /** The path as this node pays over it: where that begins here, from our peer on. */
    public Optional<BlindedTail> tail(PaymentPath path) {
        return resolve(path.path()).map(route -> new BlindedTail(route, path.terms())).flatMap(tail ->
                tail.route().firstNodeId().equals(nodeId) ? tail.behindFirst(key, this::peer) : Optional.of(tail));
    }

    /** What a path of this node alone says to it. */
    public Optional<Bytes> pathId(BlindedPath path) {
        Optional<RouteBlinding.Unblinded> opened =
                key.unblind(path.firstPathKey(), path.hops().getFirst().encryptedRecipientData());
        try {
            return opened.isEmpty() ? Optional.empty() : RecipientData.decode(opened.get().recipientData()).pathId();
        } catch (MalformedMessage unusable) {
            return Optional.empty();
        }
    }

    private Optional<PublicKey> peer(RecipientData.NextNode next) {
        return switch (next) {
            case RecipientData.NextNode.Id(PublicKey peer) -> Optional.of(peer).filter(id -> !id.equals(nodeId));
            case RecipientData.NextNode.Channel(ShortChannelId id) -> channels.get(id).map(NodeChannel::peer);
        };
    }

    /**
     * The fewest nodes that relay onion messages from us to the target, our peer first. None if it is a peer, and also
     * if no way is known: it may be connected to another process.
     */
    List<PublicKey> between(PublicKey target) {
        if (target.equals(nodeId) || isPeer(target)) {
            return List.of();
        }
        Graph known = graph.get();
        Map<PublicKey, PublicKey> towardsTarget = new HashMap<>(Map.of(target, target));
        List<PublicKey> ring = List.of(target);
        for (int distance = 0; distance < MAX_BETWEEN; distance++) {
            ring = around(ring, known, towardsTarget);
            Optional<PublicKey> peer = ring.stream().filter(this::isPeer).findFirst();
            if (peer.isPresent()) {
                return Stream.iterate(peer.get(), node -> !node.equals(target), towardsTarget::get).toList();
            }
        }
        return List.of();
    }

    private List<PublicKey> around(List<PublicKey> ring, Graph known, Map<PublicKey, PublicKey> towardsTarget) {
        List<PublicKey> next = new ArrayList<>();
        for (PublicKey node : ring) {
            known.node(node).stream().flatMap(it -> it.channels().stream()).flatMap(id -> known.channel(id).stream())
                    .filter(PathEntrances::isUp).map(channel -> channel.nodeId(channel.nodeId(0).equals(node) ? 1 : 0))
                    .filter(other -> !other.equals(nodeId) && relays(other, known))
                    .filter(other -> towardsTarget.putIfAbsent(other, node) == null).forEach(next::add);
        }
        return next;
    }

    /** Two nodes that have a channel enabled are connected. */
    private static boolean isUp(Channel channel) {
        return !channel.isSpent() && IntStream.of(0, 1)
                .allMatch(end -> channel.direction(end).filter(Direction::enabled).isPresent());
    }

    private static boolean relays(PublicKey node, Graph known) {
        return known.node(node).flatMap(Node::announcement)
                .filter(announced -> announced.features().supports(Features.ONION_MESSAGES)).isPresent();
    }

    boolean isPeer(PublicKey node) {
        return connectedHere.test(node) || channels.with(node).stream().anyMatch(NodeChannel::usable);
    }
}
