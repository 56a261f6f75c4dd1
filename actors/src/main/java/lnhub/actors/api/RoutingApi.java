package lnhub.actors.api;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/** What an operator can ask who finds ways himself, and helps others to find theirs. */
public interface RoutingApi {

    /** The cheapest route over these nodes, in their order; refuses with NOT_FOUND, and says where there is no way. */
    CompletionStage<Route> build(BuildRoute request);

    /**
     * Pays over this route and no other, once; completes when that has succeeded or failed. Refuses with ALREADY_EXISTS
     * as {@code sendPayment} does, and with FAILED_PRECONDITION when the first channel cannot be used.
     */
    CompletionStage<Payment> sendOver(GivenRoute route);

    /**
     * What a route should be like.
     *
     * @param ignoredPairs nothing is sent directly from the first of them to the second
     * @param lastHop who forwards to the destination; empty: anybody
     * @param outgoingChannels one of these is the first; empty: any
     * @param cltvLimit blocks from now until the first HTLC expires
     */
    record Wishes(Set<PublicKey> ignoredNodes, Set<Pair> ignoredPairs, Set<OneWay> ignoredChannels,
            Optional<PublicKey> lastHop, List<ShortChannelId> outgoingChannels, OptionalInt cltvLimit) {
        public static final Wishes NONE = new Wishes(Set.of(), Set.of(), Set.of(), Optional.empty(), List.of(),
                OptionalInt.empty());
    }

    record Pair(PublicKey from, PublicKey to) {
    }

    /** For what comes in over a channel, besides the fee for sending it on: a discount, when it is negative. */
    record InboundFee(int baseMsat, int proportionalMillionths) {
        public static final InboundFee NONE = new InboundFee(0, 0);
    }

    /** A channel in one direction. @param fromSecond from the node with the greater key to the other one */
    record OneWay(ShortChannelId shortChannelId, boolean fromSecond) {
    }

    /** @param nodes from our peer to the destination, which may be ourselves @param outgoingChannel empty: any */
    record BuildRoute(long amountMsat, int finalCltvExpiryDelta, Optional<ShortChannelId> outgoingChannel,
            List<PublicKey> nodes) {
    }

    /**
     * @param htlcs   from the one that we offer to the one that the destination gets
     * @param records for applications at the destination, by their types
     */
    record GivenRoute(Bytes32 paymentHash, Optional<Bytes32> paymentSecret, List<RoutedHtlc> htlcs,
            Map<Long, Bytes> records) {
    }

    /** @param nodeId who gets it @param cltvExpiry block height */
    record RoutedHtlc(PublicKey nodeId, ShortChannelId shortChannelId, long amountMsat, long cltvExpiry) {
    }
}
