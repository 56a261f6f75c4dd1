package lnhub.actors.api;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;

/** Both indexes count from 1; settleIndex is 0 until then. @param preimage empty while only the operator has it */
public record Invoice(Bytes32 paymentHash, Optional<Bytes32> preimage, Bytes32 paymentSecret, long amountMsat,
        String description, Optional<Bytes32> descriptionHash, String paymentRequest, Instant created,
        Duration expiry, int finalCltvExpiryDelta, InvoiceState state, long paidMsat, Optional<Instant> settled,
        long addIndex, long settleIndex, Features features, List<LedgerApi.InvoiceHtlc> htlcs,
        List<List<RouteHint>> routeHints, Optional<String> fallbackAddress) {
}
