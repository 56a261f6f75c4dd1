package lnhub.actors.offer;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import lnhub.actors.api.OfferApi;
import lnhub.actors.news.Feed;
import lnhub.actors.peer.Allowance;
import lnhub.actors.services.Refusals;
import lnhub.protocol.blinding.BlindedPath;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.invoice.Invoice;
import lnhub.protocol.offer.Bolt12Invoice;
import lnhub.protocol.offer.Bolt12Offer;
import lnhub.protocol.offer.Bolt12Text;
import lnhub.protocol.offer.InvoiceError;
import lnhub.protocol.offer.InvoiceRequest;
import lnhub.protocol.onionmessage.MessageOnion;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.TlvStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node's offers and those of others, for the API and for the onion messages that end here. For all threads. */
public final class Offers implements OfferApi {
    private static final Logger LOG = LoggerFactory.getLogger(Offers.class);
    private static final int MAX_TEXT_BYTES = Invoice.MAX_FIELD_SIZE;
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(10);
    private static final long LONGEST_EXPIRY_SECONDS = Duration.ofDays(36_500).toSeconds();

    private final Bytes32 chain;
    private final Bytes32 key;
    private final OfferInvoices invoices;
    private final Messenger messenger;
    private final InvoiceFetcher fetcher;
    private final InstantSource clock;
    private final Executor executor;
    /** Each answer may cost a search of the graph. */
    private final Allowance answers = new Allowance(50, 10);

    /** @param key that seals offers; the same in all processes, and not that of the invoices */
    public Offers(Bytes32 chain, Bytes32 key, OfferInvoices invoices, Messenger messenger, InstantSource clock,
            Executor executor) {
        this.chain = chain;
        this.key = key;
        this.invoices = invoices;
        this.messenger = messenger;
        this.fetcher = new InvoiceFetcher(messenger);
        this.clock = clock;
        this.executor = executor;
    }

    /** Takes the messages that end at this node. @param replies between all processes */
    public Offers listening(Feed<IssuerReply> replies) {
        replies.listen(fetcher::replied);
        messenger.relay().onArrival(arrived -> arrived.content().ifPresent(content -> {
            if (content.type() != MessageOnion.INVOICE_REQUEST) {
                arrived.pathId().ifPresent(id -> replies.tell(new IssuerReply(id, content)));
            } else if (arrived.pathId().isEmpty() && arrived.replyPath().isPresent()) {
                forOwnOffer(content.value()).filter(_ -> answers.take())
                        .ifPresent(request -> executor.execute(() -> answer(request, arrived.replyPath().get())));
            }
        }));
        return this;
    }

    private long now() {
        return clock.instant().getEpochSecond();
    }

    /** Anything else gets no answer, and so uses up nothing of what payers need. */
    private Optional<InvoiceRequest> forOwnOffer(Bytes signed) {
        try {
            return Optional.of(InvoiceRequest.decode(signed)).filter(request -> request.offer().isSealedWith(key));
        } catch (MalformedMessage unreadable) {
            return Optional.empty();
        }
    }

    private void answer(InvoiceRequest request, BlindedPath replyPath) {
        try {
            messenger.entrances().resolve(replyPath)
                    .ifPresent(path -> messenger.send(path, invoiceOrError(request), Optional.empty()));
        } catch (IllegalArgumentException tooLong) {
            LOG.debug("an invoice request is not answered: {}", tooLong.getMessage());
        }
    }

    private TlvStream.Tlv invoiceOrError(InvoiceRequest request) {
        try {
            long amountMsat = request.amountMsat(chain, now());
            return amountMsat < OfferInvoices.LEAST_MSAT ? error("the amount must be at least 1000 msat")
                    : new TlvStream.Tlv(MessageOnion.INVOICE,
                            invoices.write(request, amountMsat, now(), messenger.freshKey()));
        } catch (MalformedMessage wrong) {
            return error(wrong.getMessage());
        }
    }

    private static TlvStream.Tlv error(String cause) {
        return new TlvStream.Tlv(MessageOnion.INVOICE_ERROR, InvoiceError.encode(cause));
    }

    @Override
    public String add(NewOffer wanted) {
        wanted.amountMsat().ifPresent(amount -> Refusals.within("the amount in millisatoshi", amount,
                OfferInvoices.LEAST_MSAT, Invoice.MAX_AMOUNT_MSAT));
        wanted.expirySeconds().ifPresent(it -> Refusals.within("the expiry in seconds", it, 1, LONGEST_EXPIRY_SECONDS));
        checkText("the description", wanted.description());
        wanted.issuer().ifPresent(issuer -> checkText("the issuer", issuer));
        return Bolt12Offer.write(key, chain, messenger.entrances().nodeId(), wanted.amountMsat(), wanted.description(),
                wanted.issuer(), wanted.expirySeconds().map(seconds -> now() + seconds));
    }

    private static void checkText(String what, String text) {
        Refusals.within("the length of " + what + " in bytes", text.getBytes(StandardCharsets.UTF_8).length, 0,
                MAX_TEXT_BYTES);
    }

    @Override
    public Decoded decode(String pasted) {
        String text = Bolt12Text.bare(pasted);
        try {
            Bolt12Offer offer = Bolt12Offer.decode(text);
            return new Decoded(offer, offer.isExpired(now()), offer.isSealedWith(key));
        } catch (MalformedMessage malformed) {
            boolean invoice = text.toLowerCase(Locale.ROOT).matches("(?s)ln(bc|tb|i1).*");
            throw Refusals.invalid("not an offer: "
                    + (invoice ? "it is an invoice: pay it with payinvoice" : malformed.getMessage()));
        }
    }

    @Override
    public CompletionStage<Bolt12Invoice> fetchInvoice(String text, InvoiceRequest.Wanted wanted, Duration timeout) {
        Decoded decoded = decode(text);
        Refusals.check(!decoded.own(), "the offer is this node's own");
        Refusals.within("the timeout in seconds", timeout.toSeconds(), 1, LONGEST_WAIT.toSeconds());
        wanted.note().ifPresent(note -> checkText("the payer's note", note));
        PrivateKey payerKey = messenger.freshKey();
        try {
            return fetcher.fetch(InvoiceRequest.of(decoded.offer(), wanted, chain, payerKey, now()), payerKey, timeout);
        } catch (MalformedMessage | IllegalArgumentException unusable) {
            throw Refusals.invalid(unusable.getMessage());
        }
    }
}
