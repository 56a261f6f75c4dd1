package lnhub.actors.offer;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.PeerPolicies;
import lnhub.actors.services.Refusals;
import lnhub.protocol.blinding.BlindedPath;
import lnhub.protocol.blinding.PaymentPath;
import lnhub.protocol.blinding.RecipientData;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.invoice.Invoice;
import lnhub.protocol.onion.RouteBlinding;
import lnhub.protocol.onionmessage.MessageOnion;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;
import lnhub.routing.path.HintedChannel;

/**
 * The blinded paths that lead to this node: for invoice requests in its offers, and for HTLCs in their invoices.
 *
 * @param peerUpdates the update that a peer has sent us for a channel
 * @param hasAddress whether this node announces an address
 */
public record OwnPaths(Messenger messenger, Function<ShortChannelId, Optional<ChannelUpdate>> peerUpdates,
        BooleanSupplier hasAddress, IntSupplier blockHeight) {

    /** Each makes the offer's text some 330 characters longer. */
    private static final int MAX_MESSAGE_PATHS = 2;
    private static final int MAX_PAYMENT_PATHS = 5;
    /** The longest expiry that nodes forward (BOLT 4, max_htlc_cltv), and a day for the invoice to be paid in. */
    private static final int VALID_BLOCKS = 2_016 + 144;

    /**
     * None if payers find this node by its id: they need a public channel (BOLT 12, "Requirements For Offers"), and
     * LDK an address as well. Refuses if no peer can stand in.
     */
    List<BlindedPath> forRequests() {
        Graph graph = entrances().graph().get();
        if (isPublic(graph) && hasAddress.getAsBoolean()) {
            return List.of();
        }
        List<PublicKey> relays = entrances().channels().all().stream().map(NodeChannel::peer).distinct()
                .filter(peer -> entrances().connectedHere().test(peer)
                        || announcement(peer, graph).filter(it -> it.features().supports(Features.ONION_MESSAGES))
                                .isPresent())
                .sorted(Comparator.<PublicKey, Boolean>comparing(entrances()::isPeer)
                        .thenComparing(peer -> announcement(peer, graph).map(it -> it.addresses().isEmpty() ? 1 : 2)
                                .orElse(0)).reversed())
                .limit(MAX_MESSAGE_PATHS).toList();
        if (relays.isEmpty()) {
            throw Refusals.precondition("payers could not ask for this offer's invoices: " + obstacle(graph));
        }
        return relays.stream().map(peer -> BlindedPath.of(
                MessageOnion.path(messenger.freshKey(), List.of(peer, entrances().nodeId()), Optional.empty())))
                .toList();
    }

    private String obstacle(Graph graph) {
        if (entrances().channels().all().isEmpty()) {
            return "this node has no open channel";
        }
        return (isPublic(graph) ? "this node announces no address" : "this node has no public channel")
                + ", and none of its channels' peers is known to relay onion messages";
    }

    /**
     * This node alone if it has a public channel. Else one path over each of the channels that can receive most.
     *
     * @param pathId what this node is to find in the HTLC
     */
    List<PaymentPath> forPayments(Bytes pathId, int finalDelta) {
        Graph graph = entrances().graph().get();
        PeerPolicies peers = new PeerPolicies(graph, peerUpdates);
        List<PaymentPath> paths = isPublic(graph) ? List.of() : entrances().channels().all().stream()
                .filter(channel -> channel.usable() && announcement(channel.peer(), graph)
                        .map(it -> it.features().supports(Features.ROUTE_BLINDING)).orElse(true))
                .sorted(Comparator.comparingLong(OwnPaths::receivableMsat).reversed())
                .flatMap(channel -> peers.lastHop(channel).stream())
                .filter(hop -> hop.cltvExpiryDelta() < VALID_BLOCKS).limit(MAX_PAYMENT_PATHS)
                .map(hop -> over(hop, pathId, finalDelta)).toList();
        return paths.isEmpty() ? direct(pathId, finalDelta) : paths;
    }

    /** The path of this node alone. */
    List<PaymentPath> direct(Bytes pathId, int finalDelta) {
        return List.of(new PaymentPath(BlindedPath.of(RouteBlinding.create(messenger.freshKey(),
                List.of(entrances().nodeId()), List.of(RecipientData.last(Optional.of(pathId)).encode()))),
                new PaymentPath.Terms(0, 0, finalDelta, 1, Invoice.MAX_AMOUNT_MSAT)));
    }

    private PaymentPath over(HintedChannel hop, Bytes pathId, int finalDelta) {
        long minimumMsat = Math.max(1, hop.htlcMinimumMsat());
        RecipientData ofPeer = new RecipientData(Optional.of(new RecipientData.NextNode.Channel(hop.shortChannelId())),
                Optional.empty(), Optional.empty(), Optional.of(new RecipientData.PaymentRelay(hop.cltvExpiryDelta(),
                        hop.feeProportionalMillionths(), hop.feeBaseMsat())),
                Optional.of(new RecipientData.Constraints(blockHeight.getAsInt() + VALID_BLOCKS, minimumMsat)));
        return new PaymentPath(BlindedPath.of(RouteBlinding.create(messenger.freshKey(),
                List.of(hop.from(), entrances().nodeId()),
                List.of(ofPeer.encode(), RecipientData.last(Optional.of(pathId)).encode()))),
                new PaymentPath.Terms(hop.feeBaseMsat(), hop.feeProportionalMillionths(),
                        hop.cltvExpiryDelta() + finalDelta, minimumMsat, hop.htlcMaximumMsat()));
    }

    /** An estimate that is good enough to rank channels by. */
    private static long receivableMsat(NodeChannel channel) {
        return channel.funding().capacitySat() * 1000 - channel.sendableMsat();
    }

    private boolean isPublic(Graph graph) {
        return entrances().channels().all().stream()
                .anyMatch(channel -> graph.channel(channel.shortChannelId()).isPresent());
    }

    private static Optional<NodeAnnouncement> announcement(PublicKey node, Graph graph) {
        return graph.node(node).flatMap(Node::announcement);
    }

    private PathEntrances entrances() {
        return messenger.entrances();
    }
}
