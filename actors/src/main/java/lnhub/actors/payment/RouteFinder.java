package lnhub.actors.payment;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.path.DirectedChannel;

/** Finds ways for a payment, in the graph of the network and this node's own channels as they are now. */
@FunctionalInterface
public interface RouteFinder {

    /** Must not block, and must complete: a long search does so later, on a thread of its own. */
    CompletionStage<Answer> find(Wanted wanted);

    /** The first answer for the order with this request id. Who finds none of his own need not remember it. */
    default void given(Bytes32 requestId, Path path) {
    }

    /**
     * What is to be found a way for.
     *
     * @param amountMsat of the order's amount, what no attempt brings yet
     * @param maxFeeMsat for all paths together
     * @param maxPaths 1: no splitting
     * @param avoided what this payment's earlier attempts ran into
     * @param untilMs since the epoch: what is found later is of no use
     */
    record Wanted(PaymentOrder order, long amountMsat, long maxFeeMsat, int maxPaths, Avoided avoided, long untilMs) {
        static Wanted all(PaymentEvent.PaymentStarted run) {
            PaymentOrder order = run.order();
            return new Wanted(order, order.amountMsat(), order.limits().maxFeeMsat(), order.limits().maxParts(),
                    Avoided.NOTHING, run.untilMs());
        }

        /** Whether parts of the payment are under way already. */
        public boolean isRest() {
            return amountMsat < order.amountMsat();
        }
    }

    sealed interface Answer {

        /** @param paths which together bring what is wanted */
        record Found(List<Path> paths) implements Answer {
            public Found {
                paths = List.copyOf(paths);
            }
        }

        record None(PaymentFailure reason) implements Answer {
        }
    }

    /**
     * @param channel ours, the first of the path
     * @param hops from the first HTLC, in that channel, to the one that the destination gets; the expiries are as of
     *     the best block
     */
    record Path(ChannelRef channel, List<RouteHop> hops) {
        public Path {
            hops = List.copyOf(hops);
        }
    }

    record Avoided(Set<PublicKey> nodes, Set<AvoidedChannel> channels, Set<Underpaid> underpaid,
            Set<ShortDelta> shortDeltas, FailureUpdates updates) {
        public static final Avoided NOTHING = new Avoided(Set.of(), Set.of());

        public Avoided {
            nodes = Set.copyOf(nodes);
            channels = Set.copyOf(channels);
            underpaid = Set.copyOf(underpaid);
            shortDeltas = Set.copyOf(shortDeltas);
        }

        public Avoided(Set<PublicKey> nodes, Set<AvoidedChannel> channels) {
            this(nodes, channels, Set.of(), Set.of(), FailureUpdates.NONE);
        }
    }

    /** A node has answered fee_insufficient when it was offered {@code feeMsat} to forward {@code amountMsat}. */
    record Underpaid(DirectedChannel channel, long amountMsat, long feeMsat) {
    }

    /** A node has answered incorrect_cltv_expiry when it was offered a cltv_expiry_delta of {@code blocks}. */
    record ShortDelta(DirectedChannel channel, long blocks) {
    }

    /**
     * A channel in one direction.
     *
     * @param from who would forward over it; our own node for our own channels
     * @param fromMsat for smaller HTLCs it may do
     */
    record AvoidedChannel(ShortChannelId shortChannelId, PublicKey from, long fromMsat) {
    }
}
