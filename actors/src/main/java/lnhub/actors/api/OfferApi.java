package lnhub.actors.api;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import lnhub.protocol.blinding.PaymentPath;
import lnhub.protocol.offer.Bolt12Invoice;
import lnhub.protocol.offer.Bolt12Offer;
import lnhub.protocol.offer.InvoiceRequest;
import lnhub.protocol.units.Bytes;

/** BOLT 12 offers. The invoice of one is paid like any other. A caller's mistake is thrown as a refusal. */
public interface OfferApi {
    /** A new offer of this node. It is answered until it expires or is disabled. */
    CompletionStage<Own> add(NewOffer wanted);

    /** The oldest first. @param after the number of the last one of the page before; 0 for the first page */
    CompletionStage<List<Own>> list(long after, int limit);

    /** For good. @param offer its id in hexadecimal, or its text */
    CompletionStage<Own> disable(String offer);

    /** Also one that has expired, or is for another network. */
    Decoded decode(String text);

    CompletionStage<Bolt12Invoice> fetchInvoice(String offer, InvoiceRequest.Wanted wanted, Duration timeout);

    /** The path_id of a path of this node alone, as the invoice has that it fetches for an offer of its own. */
    Optional<Bytes> ownPathId(PaymentPath path);

    /** @param amountMsat empty: the payer chooses */
    record NewOffer(Optional<Long> amountMsat, String description, Optional<String> issuer,
            Optional<Long> expirySeconds) {
    }

    /** @param created or when it was disabled, for one from a release that stored none */
    record Own(long number, String text, Decoded decoded, Instant created, boolean disabled) {
    }

    /** @param own whether this node has made it */
    record Decoded(Bolt12Offer offer, boolean expired, boolean own) {
    }
}
