package lnhub.actors.api;

import java.util.List;
import java.util.Optional;
import lnhub.actors.api.NodeApi.Channel;
import lnhub.actors.api.NodeApi.ClosedChannel;
import lnhub.actors.api.NodeApi.GraphEdge;
import lnhub.actors.api.NodeApi.GraphNode;
import lnhub.actors.api.NodeApi.Invoice;
import lnhub.actors.api.NodeApi.Payment;
import lnhub.actors.api.NodeApi.Subscription;
import lnhub.actors.api.NodeApi.Updates;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/**
 * What an operator can follow as it happens, in whichever process of the node. A stream tells of what comes after its
 * beginning and goes on until it is cancelled, unless a method says otherwise. When a process dies, what it had not
 * told yet is not told any more.
 */
public interface NodeNews extends MoneyNews {

    /**
     * The best block at once, and then each that is connected.
     *
     * @param known the last one that the caller knows: those after it come first. Refuses with INVALID_ARGUMENT when
     *     they are too many
     */
    Subscription blocks(Optional<BestBlock> known, Updates<BestBlock> updates);

    Subscription channels(Updates<ChannelEvent> updates);

    Subscription peers(Updates<PeerEvent> updates);

    /** The invoice as it is, or once it is there, then each change of its state; the end when there is no other. */
    Subscription invoice(Bytes32 paymentHash, Updates<Invoice> updates);

    /** Every change of every payment of this node's own. */
    Subscription payments(Updates<Payment> updates);

    /** What gossip has brought, and which public channels have ended. */
    Subscription graph(Updates<GraphChange> updates);

    record BestBlock(int height, Bytes32 hash) {
    }

    record PeerEvent(PublicKey nodeId, boolean online) {
    }

    /** @param nodes that have announced themselves anew */
    record GraphChange(List<GraphNode> nodes, List<ChangedPolicy> policies, List<SpentChannel> spent) {
        /** All of them in one. */
        public static GraphChange of(List<GraphChange> changes) {
            return new GraphChange(changes.stream().flatMap(change -> change.nodes().stream()).toList(),
                    changes.stream().flatMap(change -> change.policies().stream()).toList(),
                    changes.stream().flatMap(change -> change.spent().stream()).toList());
        }
    }

    /** @param second whether it is that of the edge's second node */
    record ChangedPolicy(GraphEdge edge, boolean second) {
    }

    /** @param height of the block that has spent its funding output */
    record SpentChannel(GraphEdge edge, int height) {
    }

    /** What has happened to a channel. */
    sealed interface ChannelEvent {

        /** Its funding transaction is published, or is the peer's to publish. */
        record Pending(OutPoint funding) implements ChannelEvent {
        }

        record Opened(Channel channel) implements ChannelEvent {
        }

        /** Payments can go through it from now on, or cannot any more. */
        record Active(OutPoint funding, boolean active) implements ChannelEvent {
        }

        /** A block has the transaction that ends it. */
        record Closed(ClosedChannel channel) implements ChannelEvent {
        }

        /** Nothing of it is left to be done. @param funded false: its funding never came */
        record Resolved(OutPoint funding, boolean funded) implements ChannelEvent {
        }
    }
}
