package lnhub.actors.api;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.protocol.units.Bytes32;

/**
 * @param amountMsat 0: the payer chooses
 * @param finalCltvExpiryDelta empty: the node's default
 * @param routeHints whether the node adds hints for its unannounced channels to the {@code givenHints}
 */
public record AddInvoice(long amountMsat, String description, Optional<Bytes32> descriptionHash,
        Optional<Bytes32> preimage, Duration expiry, OptionalInt finalCltvExpiryDelta, boolean routeHints,
        List<List<RouteHint>> givenHints, Optional<String> fallbackAddress) {
}
