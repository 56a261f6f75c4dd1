package lnhub.actors.api;

import java.util.List;
import lnhub.protocol.crypto.PublicKey;

/** A search for a route. */
public record QueryRoutes(PublicKey destination, long amountMsat, int finalCltvExpiryDelta, long feeLimitMsat,
        List<List<RouteHint>> routeHints, RoutingApi.Wishes wishes) {
}
