package lnhub.actors.services;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.actors.api.Payment;
import lnhub.actors.api.RoutingApi.RoutedHtlc;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.protocol.blinding.PaymentPath;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.invoice.RoutingHint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/** The node's payments, as {@link lnhub.actors.rpc.PaymentCalls} needs them. */
public interface PaymentApi {

    Subscription pay(Order order, Updates<Payment> updates);

    /**
     * Tries this route; others only as far as the order's limits allow.
     *
     * @param channel ours, the first of the route
     * @param route from the HTLC that we offer to the one that the destination gets
     */
    Subscription payOver(Order order, ChannelRef channel, List<RoutedHtlc> route, Updates<Payment> updates);

    Subscription track(Bytes32 paymentHash, Updates<Payment> updates);

    /**
     * A payment in full: nothing of it is looked up any more.
     *
     * @param amountMsat what the destination gets
     * @param paymentMetadata of the invoice, sent along
     * @param paymentRequest the invoice, if there was one
     * @param maxCltvExpiryDelta blocks from now until the first HTLC expires
     * @param timeoutMs from now; no attempt is begun after it
     * @param outgoingChannels empty: any
     * @param maxParts into how many it may be split
     * @param lastHop with whom a payment to ourselves comes back; empty: with anybody
     * @param records for applications of the payee, by type
     * @param maxPartMsat the most that one part may bring
     * @param blindedPaths of the invoice, over which alone it is paid
     */
    record Order(Bytes32 paymentHash, PublicKey destination, long amountMsat, int finalCltvExpiryDelta,
            Optional<Bytes32> paymentSecret, Optional<Bytes> paymentMetadata, List<RoutingHint> hints,
            Optional<String> paymentRequest, long maxFeeMsat, int maxCltvExpiryDelta, long timeoutMs,
            List<ShortChannelId> outgoingChannels, int maxParts, Optional<PublicKey> lastHop,
            Map<Long, Bytes> records, long maxPartMsat, List<PaymentPath> blindedPaths) {

        public Order {
            hints = List.copyOf(hints);
            outgoingChannels = List.copyOf(outgoingChannels);
        }

        /** Without the payment secret. */
        @Override
        public String toString() {
            return "Order(" + paymentHash + ", " + amountMsat + " msat to " + destination + ")";
        }
    }
}
