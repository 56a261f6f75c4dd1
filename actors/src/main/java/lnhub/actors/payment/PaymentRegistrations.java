package lnhub.actors.payment;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import lnhub.actors.invoice.Arrival;
import lnhub.actors.invoice.HtlcKey;
import lnhub.actors.invoice.InvoiceAnswer;
import lnhub.actors.invoice.InvoiceCommand;
import lnhub.actors.invoice.InvoiceEvent;
import lnhub.actors.invoice.InvoiceStatus;
import lnhub.actors.invoice.InvoiceView;
import lnhub.actors.invoice.PayingHtlc;
import lnhub.actors.invoice.StoredInvoice;
import lnhub.actors.offer.IssuerReply;
import lnhub.persistence.kryo.Capability;
import lnhub.persistence.kryo.KryoRegistry;
import lnhub.protocol.blinding.BlindedTail;
import lnhub.protocol.blinding.PaymentPath;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.invoice.RoutingHint;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.onion.RouteBlinding;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/**
 * 500 to 599, 830 and 831: events of invoices and payments, and what is sent to their entities from other cluster
 * nodes. Needs the tables of the protocol and of channels, too. What an entity tells itself never leaves its JVM and
 * has no number.
 */
public final class PaymentRegistrations {

    private static final int RECEIPTS = Capability.INVOICE_RECEIPTS.clusterVersion();
    private record LimitsV1(long maxFeeMsat, int maxCltvExpiryDelta, long timeoutMs,
            List<ShortChannelId> outgoingChannels) {
        PaymentOrder.Limits now() {
            return new PaymentOrder.Limits(maxFeeMsat, maxCltvExpiryDelta, timeoutMs, outgoingChannels);
        }
    }

    private record LimitsV2(long maxFeeMsat, int maxCltvExpiryDelta, long timeoutMs,
            List<ShortChannelId> outgoingChannels, int maxParts, Optional<PublicKey> lastHop) {
        PaymentOrder.Limits now() {
            return new PaymentOrder.Limits(maxFeeMsat, maxCltvExpiryDelta, timeoutMs, outgoingChannels, maxParts,
                    lastHop, Long.MAX_VALUE);
        }
    }

    private record OrderV1(Bytes32 requestId, Bytes32 paymentHash, PublicKey destination, long amountMsat,
            int minFinalCltvExpiryDelta, Optional<Bytes32> paymentSecret, Optional<Bytes> paymentMetadata,
            List<RoutingHint> hints, Optional<String> paymentRequest, PaymentOrder.Limits limits) {
        PaymentOrder now() {
            return new PaymentOrder(requestId, paymentHash, destination, amountMsat, minFinalCltvExpiryDelta,
                    paymentSecret, paymentMetadata, hints, paymentRequest, limits);
        }
    }

    private record OrderV2(Bytes32 requestId, Bytes32 paymentHash, PublicKey destination, long amountMsat,
            int minFinalCltvExpiryDelta, Optional<Bytes32> paymentSecret, Optional<Bytes> paymentMetadata,
            List<RoutingHint> hints, Optional<String> paymentRequest, PaymentOrder.Limits limits,
            Map<Long, Bytes> records) {
        PaymentOrder now() {
            return new PaymentOrder(requestId, paymentHash, destination, amountMsat, minFinalCltvExpiryDelta,
                    paymentSecret, paymentMetadata, hints, paymentRequest, limits, records);
        }
    }

    private record InvoiceV1(Bytes32 paymentHash, Bytes32 preimage, Bytes32 paymentSecret, OptionalLong amountMsat,
            long createdAt, long expirySeconds, int minFinalCltvExpiryDelta, String paymentRequest) {
        StoredInvoice now() {
            return new StoredInvoice(paymentHash, Optional.of(preimage), paymentSecret, amountMsat, createdAt,
                    expirySeconds, minFinalCltvExpiryDelta, paymentRequest, "");
        }
    }

    private record InvoiceV2(Bytes32 paymentHash, Optional<Bytes32> preimage, Bytes32 paymentSecret,
            OptionalLong amountMsat, long createdAt, long expirySeconds, int minFinalCltvExpiryDelta,
            String paymentRequest) {
        StoredInvoice now() {
            return new StoredInvoice(paymentHash, preimage, paymentSecret, amountMsat, createdAt, expirySeconds,
                    minFinalCltvExpiryDelta, paymentRequest, "");
        }
    }

    private record InvoiceViewV1(StoredInvoice invoice, long paidMsat, Optional<Long> settledAtMs) {
        InvoiceView now() {
            return new InvoiceView(invoice, paidMsat, settledAtMs);
        }
    }

    private record SettledV1(HtlcKey htlc, long amountMsat, long atMs) {
        InvoiceEvent.InvoiceSettled now() {
            return new InvoiceEvent.InvoiceSettled(htlc, amountMsat, atMs, Map.of(), Optional.empty());
        }
    }

    private record SettledV2(HtlcKey htlc, long amountMsat, long atMs, Map<Long, Bytes> records) {
        InvoiceEvent.InvoiceSettled now() {
            return new InvoiceEvent.InvoiceSettled(htlc, amountMsat, atMs, records, Optional.empty());
        }
    }

    private PaymentRegistrations() {
    }

    public static void register(KryoRegistry.Builder table) {
        table.with(PaymentRegistrations::invoices).with(PaymentRegistrations::invoiceMessages)
                .with(PaymentRegistrations::payments).with(PaymentRegistrations::paymentMessages)
                .with(PaymentRegistrations::protocol);
    }

    private static void invoices(KryoRegistry.Builder table) {
        table.register(500, StoredInvoice.class, 3);
        table.former(StoredInvoice.class, 1, InvoiceV1.class, InvoiceV1::now);
        table.former(StoredInvoice.class, 2, InvoiceV2.class, InvoiceV2::now);
        table.register(501, HtlcKey.class, 1);
        table.register(502, InvoiceEvent.InvoiceAdded.class, 1);
        table.register(503, InvoiceEvent.HtlcRefused.class, 1);
        table.register(504, InvoiceEvent.InvoiceSettled.class, 3);
        table.former(InvoiceEvent.InvoiceSettled.class, 1, SettledV1.class, SettledV1::now);
        table.former(InvoiceEvent.InvoiceSettled.class, 2, SettledV2.class, SettledV2::now);
        table.register(505, InvoiceEvent.HtlcHeld.class, 1);
        table.register(506, InvoiceEvent.PreimageGiven.class, 1);
        table.register(507, InvoiceEvent.InvoiceCanceled.class, 1);
        table.register(930, InvoiceEvent.InvoiceExpired.class, 1);
        table.register(1233, InvoiceEvent.HtlcLost.class, 1).since(RECEIPTS, InvoiceEvent.HtlcLost.class);
        table.register(830, Arrival.class, 1);
        table.register(831, PayingHtlc.class, 1);
    }

    private static void invoiceMessages(KryoRegistry.Builder table) {
        table.register(510, InvoiceView.class, 2);
        table.former(InvoiceView.class, 1, InvoiceViewV1.class, InvoiceViewV1::now);
        table.register(511, InvoiceAnswer.Found.class, 1);
        table.register(512, InvoiceAnswer.AlreadyExists.class, 1);
        table.register(513, InvoiceAnswer.Unknown.class, 1);
        table.register(514, InvoiceCommand.Add.class, 1);
        table.register(515, InvoiceCommand.Lookup.class, 1);
        table.message(516, InvoiceCommand.Receive.class, 2);
        table.register(517, InvoiceCommand.Stop.class, 1);
        table.register(518, InvoiceCommand.Wake.class, 1);
        table.enumeration(519, InvoiceStatus.class, PaymentRegistrations::number);
        table.register(520, InvoiceAnswer.Refused.class, 1);
        table.register(521, InvoiceCommand.Settle.class, 1);
        table.register(522, InvoiceCommand.Cancel.class, 1);
        table.register(523, InvoiceCommand.ReceiveUnstored.class, 1);
        table.register(931, InvoiceCommand.Expire.class, 1);
        table.register(1234, InvoiceCommand.Resolve.class, 1).since(RECEIPTS, InvoiceCommand.Resolve.class);
    }

    private static void payments(KryoRegistry.Builder table) {
        table.register(530, PaymentOrder.class, 3);
        table.former(PaymentOrder.class, 1, OrderV1.class, OrderV1::now);
        table.former(PaymentOrder.class, 2, OrderV2.class, OrderV2::now);
        table.register(531, PaymentOrder.Limits.class, 3);
        table.former(PaymentOrder.Limits.class, 1, LimitsV1.class, LimitsV1::now);
        table.former(PaymentOrder.Limits.class, 2, LimitsV2.class, LimitsV2::now);
        table.register(532, RouteHop.class, 1);
        table.enumeration(533, PaymentFailure.class, PaymentRegistrations::number);
        table.register(534, PaymentEvent.PaymentStarted.class, 1);
        table.register(535, PaymentEvent.AttemptStarted.class, 1);
        table.register(536, PaymentEvent.AttemptFailed.class, 1);
        table.register(537, PaymentEvent.PaymentSucceeded.class, 1);
        table.register(538, PaymentEvent.PaymentFailed.class, 1);
        table.register(539, PaymentEvent.Resumed.class, 1);
        table.register(953, PaymentEvent.NumberUsed.class, 1);
        table.register(954, PaymentEvent.OrderRefused.class, 1);
    }

    private static void paymentMessages(KryoRegistry.Builder table) {
        table.register(550, Attempt.class, 1);
        table.enumeration(551, PaymentStatus.class, PaymentRegistrations::number);
        table.register(552, PaymentView.class, 1);
        table.register(553, PaymentAnswer.Current.class, 1);
        table.register(554, PaymentAnswer.AlreadyExists.class, 1);
        table.register(555, PaymentAnswer.Unknown.class, 1);
        table.register(556, PaymentAnswer.AlreadyPaid.class, 1);
        table.message(560, PaymentCommand.Pay.class, 2);
        table.register(561, PaymentCommand.Track.class, 1);
        table.register(562, PaymentCommand.Taken.class, 1);
        table.message(563, PaymentCommand.Refused.class, 2);
        table.register(564, PaymentCommand.Settled.class, 1);
        table.register(565, PaymentCommand.Wake.class, 1);
        table.register(566, PaymentCommand.Stop.class, 1);
        table.register(569, PaymentCommand.PayOver.class, 1);
    }

    /** What of the protocol only invoices and payments send or store. */
    private static void protocol(KryoRegistry.Builder table) {
        table.register(590, RoutingHint.class, 1);
        table.register(591, RoutingHint.Hop.class, 1);
        table.register(592, Effect.Deliver.class, 1);
        table.message(593, HopPayload.Final.class, 2);
        table.register(594, BlindedTail.class, 1);
        table.register(595, RouteBlinding.BlindedRoute.class, 1);
        table.register(596, RouteBlinding.BlindedHop.class, 1);
        table.register(597, PaymentPath.Terms.class, 1);
        table.register(598, IssuerReply.class, 1);
    }

    private static int number(PaymentFailure failure) {
        return switch (failure) {
            case TIMEOUT -> 1;
            case NO_ROUTE -> 2;
            case ERROR -> 3;
            case INCORRECT_PAYMENT_DETAILS -> 4;
            case INSUFFICIENT_BALANCE -> 5;
        };
    }

    private static int number(InvoiceStatus status) {
        return switch (status) {
            case OPEN -> 1;
            case ACCEPTED -> 2;
            case SETTLED -> 3;
            case CANCELED -> 4;
        };
    }

    private static int number(PaymentStatus status) {
        return switch (status) {
            case IN_FLIGHT -> 1;
            case SUCCEEDED -> 2;
            case FAILED -> 3;
        };
    }
}
