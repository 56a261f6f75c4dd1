package lnhub.actors.api;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.blinding.PaymentPath;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;

/** What an invoice says. */
public record DecodedInvoice(PublicKey destination, Bytes32 paymentHash, long amountMsat, Instant created,
        Duration expiry, String description, Optional<Bytes32> descriptionHash, Optional<String> fallbackAddress,
        int finalCltvExpiryDelta, List<List<RouteHint>> routeHints, Optional<Bytes32> paymentSecret,
        Features features, List<PaymentPath> blindedPaths) {

    /** One without blinded paths. */
    public DecodedInvoice(PublicKey destination, Bytes32 paymentHash, long amountMsat, Instant created,
            Duration expiry, String description, Optional<Bytes32> descriptionHash,
            Optional<String> fallbackAddress, int finalCltvExpiryDelta, List<List<RouteHint>> routeHints,
            Optional<Bytes32> paymentSecret, Features features) {
        this(destination, paymentHash, amountMsat, created, expiry, description, descriptionHash, fallbackAddress,
                finalCltvExpiryDelta, routeHints, paymentSecret, features, List.of());
    }
}
