package lnhub.actors.api;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;

/** Whom a payment pays. */
public sealed interface PaymentTarget {
    /** @param amountMsat only for an invoice without an amount, else 0 */
    record ToInvoice(String paymentRequest, long amountMsat) implements PaymentTarget {
    }

    record ToNode(PublicKey destination, Bytes32 paymentHash, long amountMsat, int finalCltvExpiryDelta,
            Optional<Bytes32> paymentSecret, List<List<RouteHint>> routeHints) implements PaymentTarget {
    }
}
