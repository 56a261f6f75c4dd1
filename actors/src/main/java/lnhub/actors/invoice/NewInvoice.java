package lnhub.actors.invoice;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import lnhub.protocol.invoice.FallbackAddress;
import lnhub.protocol.invoice.RoutingHint;
import lnhub.protocol.units.Bytes32;

/**
 * An invoice that the operator wants made.
 *
 * @param amountMsat empty: the payer chooses
 * @param description at most 639 bytes of UTF-8; not in the invoice if there is a {@code descriptionHash}
 * @param preimage empty: a random one. Whoever else knows it can take the payment
 * @param minFinalCltvExpiryDelta blocks; the invoice asks for a few more when this is too few to be safe
 */
public record NewInvoice(OptionalLong amountMsat, String description, Optional<Bytes32> descriptionHash,
        Optional<Bytes32> preimage, long expirySeconds, int minFinalCltvExpiryDelta, List<RoutingHint> hints,
        List<FallbackAddress> fallbacks) {
    /** As in lnd. */
    public static final int DEFAULT_FINAL_DELTA = 80;

    public NewInvoice {
        hints = List.copyOf(hints);
        fallbacks = List.copyOf(fallbacks);
    }

    public NewInvoice withHints(List<RoutingHint> others) {
        return new NewInvoice(amountMsat, description, descriptionHash, preimage, expirySeconds,
                minFinalCltvExpiryDelta, others, fallbacks);
    }

    /** Without the preimage. */
    @Override
    public String toString() {
        return "NewInvoice(amountMsat=" + amountMsat + ")";
    }
}
