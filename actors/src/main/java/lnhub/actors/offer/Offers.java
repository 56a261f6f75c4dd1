package lnhub.actors.offer;

import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import lnhub.actors.Questions;
import lnhub.actors.news.Feed;
import lnhub.actors.peer.Allowance;
import lnhub.actors.services.Refusals;
import lnhub.persistence.tables.OwnOffers;
import lnhub.persistence.tables.OwnOffers.Row;
import lnhub.protocol.blinding.BlindedPath;
import lnhub.protocol.blinding.PaymentPath;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.invoice.Invoice;
import lnhub.protocol.invoice.InvoiceText;
import lnhub.protocol.offer.Bolt12Invoice;
import lnhub.protocol.offer.Bolt12Offer;
import lnhub.protocol.offer.Bolt12Text;
import lnhub.protocol.offer.InvoiceError;
import lnhub.protocol.offer.InvoiceRequest;
import lnhub.protocol.onion.RouteBlinding;
import lnhub.protocol.onionmessage.MessageOnion;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.WrittenText;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.TlvStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node's offers and those of others, for the API and for the onion messages that end here. For all threads. */
public final class Offers {
    public static final int MAX_PAGE = OwnOffers.MAX_LIMIT;

    private static final Logger LOG = LoggerFactory.getLogger(Offers.class);
    private static final int MAX_TEXT_BYTES = Invoice.MAX_FIELD_SIZE;
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(10);
    private static final long LONGEST_EXPIRY_SECONDS = Duration.ofDays(36_500).toSeconds();

    private final Bytes32 chain;
    private final Bytes32 key;
    private final OfferInvoices invoices;
    private final OwnPaths paths;
    private final Messenger messenger;
    private final InvoiceFetcher fetcher;
    private final InstantSource clock;
    private final Executor executor;
    private final Store store;
    /** Each answer may cost a search of the graph. */
    private final Allowance answers = new Allowance(50, 10);

    public record Store(OwnOffers table, Questions blocking) {
    }

    /** @param key that seals offers; the same in all processes, and not that of the invoices */
    public Offers(Bytes32 chain, Bytes32 key, OfferInvoices invoices, OwnPaths paths, Store store, InstantSource clock,
            Executor executor) {
        this.store = store;
        this.chain = chain;
        this.key = key;
        this.invoices = invoices;
        this.paths = paths;
        this.messenger = paths.messenger();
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
                forOwnOffer(content.value()).filter(request -> cameByItsPath(request.offer(), arrived.pathKey()))
                        .filter(_ -> answers.take())
                        .ifPresent(request -> isDisabled(request.offer()).thenAcceptAsync(disabled ->
                                answer(request, disabled, arrived.replyPath().get()), executor));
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

    /** BOLT 12, "Requirements for Invoice Requests": a request for an offer with paths must arrive by one of them. */
    private boolean cameByItsPath(Bolt12Offer offer, PublicKey pathKey) {
        if (offer.paths().isEmpty()) {
            return true;
        }
        PublicKey blindedId = RouteBlinding.blindedNodeId(invoices.issuer().signer(), pathKey);
        return offer.paths().stream().anyMatch(path -> path.hops().getLast().blindedNodeId().equals(blindedId));
    }

    private CompletionStage<Boolean> isDisabled(Bolt12Offer offer) {
        return store.blocking.ask(() -> store.table.find(offer.id()).filter(Row::disabled).isPresent());
    }

    private void answer(InvoiceRequest request, boolean disabled, BlindedPath replyPath) {
        try {
            messenger.entrances().resolve(replyPath)
                    .ifPresent(path -> messenger.send(path, invoiceOrError(request, disabled), Optional.empty()));
        } catch (IllegalArgumentException tooLong) {
            LOG.debug("an invoice request is not answered: {}", tooLong.getMessage());
        }
    }

    private TlvStream.Tlv invoiceOrError(InvoiceRequest request, boolean disabled) {
        try {
            return new TlvStream.Tlv(MessageOnion.INVOICE, invoice(request, disabled, paths::forPayments));
        } catch (MalformedMessage wrong) {
            return new TlvStream.Tlv(MessageOnion.INVOICE_ERROR, InvoiceError.encode(wrong.getMessage()));
        }
    }

    private Bytes invoice(InvoiceRequest request, boolean disabled, BiFunction<Bytes, Integer, List<PaymentPath>> over)
            throws MalformedMessage {
        if (disabled) {
            throw new MalformedMessage(MalformedMessage.NO_TYPE, "the offer is disabled");
        }
        long amountMsat = request.amountMsat(chain, now());
        if (amountMsat < OfferInvoices.LEAST_MSAT) {
            throw new MalformedMessage(MalformedMessage.NO_TYPE, "the amount must be at least 1000 msat");
        }
        return invoices.write(request, amountMsat, now(), over);
    }

    /** The absolute expiry of an offer that lasts so long from now. */
    public long expiryIn(long seconds) {
        Refusals.within("the expiry in seconds", seconds, 1, LONGEST_EXPIRY_SECONDS);
        return now() + seconds;
    }

    /** Refuses an absolute expiry that is not in the future, or more than a century ahead. */
    public long expiryAt(long epochSeconds) {
        Refusals.within("absolute_expiry", epochSeconds, now() + 1, now() + LONGEST_EXPIRY_SECONDS);
        return epochSeconds;
    }

    /** It is answered until it expires or is disabled. */
    public CompletionStage<Row> add(Bolt12Offer.Terms wanted) {
        wanted.amountMsat().ifPresent(amount -> Refusals.within("the amount in millisatoshi", amount,
                OfferInvoices.LEAST_MSAT, Invoice.MAX_AMOUNT_MSAT));
        checkText("the description", wanted.description());
        wanted.issuer().ifPresent(issuer -> checkText("the issuer", issuer));
        String text = Bolt12Offer.write(key, chain, messenger.entrances().nodeId(), paths.forRequests(), wanted);
        return store.blocking.ask(() -> {
            Row offer = stored(text);
            if (offer.disabled()) {
                throw Refusals.precondition("this very offer was disabled: give it another description or an expiry");
            }
            return offer;
        });
    }

    private Row stored(String text) throws SQLException {
        Bytes32 id = decode(text).id();
        store.table.add(id, text, clock.millis());
        return store.table.find(id).orElseThrow();
    }

    /** The oldest first. @param after the number of the last one of the page before; 0 for the first page */
    public CompletionStage<List<Row>> list(long after, int limit) {
        Refusals.within("the number of offers", limit, 1, MAX_PAGE);
        return store.blocking.ask(() -> store.table.page(after, limit));
    }

    /** An offer from a release that stored none gets its row now. @param offer its id in hexadecimal, or its text */
    public CompletionStage<Row> disable(String offer) {
        boolean byId = offer.strip().matches("[0-9a-fA-F]{64}");
        Refusals.check(byId || isOwn(decode(offer)), "another node has made this offer");
        return byId ? setDisabled(Bytes32.fromHex(offer.strip()), true)
                : store.blocking.ask(() -> stored(Bolt12Text.bare(offer)))
                        .thenCompose(row -> setDisabled(row.id(), true));
    }

    /** A disabled offer gets no new invoices, and those that it has are not paid. Refuses with NOT_FOUND. */
    public CompletionStage<Row> setDisabled(Bytes32 id, boolean disabled) {
        return store.blocking.ask(() -> {
            store.table.setDisabled(id, disabled);
            return store.table.find(id).orElseThrow(() -> Refusals.notFound("no offer has the id " + id));
        });
    }

    private static void checkText(String what, String text) {
        Refusals.read(what, text, typed -> WrittenText.checked(typed, MAX_TEXT_BYTES));
    }

    public boolean isOwn(Bolt12Offer offer) {
        return offer.isSealedWith(key);
    }

    public boolean isExpired(Bolt12Offer offer) {
        return offer.isExpired(now());
    }

    /** Refuses an offer that has expired, or is for another network. */
    public Bolt12Offer decodeUsable(String pasted) {
        Bolt12Offer offer = decode(pasted);
        try {
            offer.checkUsable(chain, now());
            return offer;
        } catch (MalformedMessage unusable) {
            throw Refusals.invalid(unusable.getMessage());
        }
    }

    /** Also one that has expired, or is for another network. */
    public Bolt12Offer decode(String pasted) {
        String text = Bolt12Text.bare(pasted);
        try {
            return Bolt12Offer.decode(text);
        } catch (MalformedMessage malformed) {
            throw Refusals.invalid("not an offer: "
                    + otherKind(InvoiceText.bare(text)).map(kind -> "it is " + kind).orElse(malformed.getMessage()));
        }
    }

    private static Optional<String> otherKind(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        return lower.matches("ln(bc|tb|i1)[^@]*") ? Optional.of("an invoice: pay it with payinvoice")
                : InvoiceText.otherKind(text).filter(_ -> !lower.startsWith("lno1"));
    }

    /** The invoice is paid like any other. */
    public CompletionStage<Bolt12Invoice> fetchInvoice(String text, InvoiceRequest.Wanted wanted, Duration timeout) {
        Bolt12Offer offer = decode(text);
        Refusals.within("the timeout in seconds", timeout.toSeconds(), 1, LONGEST_WAIT.toSeconds());
        wanted.note().ifPresent(note -> checkText("the payer's note", note));
        PrivateKey payerKey = messenger.freshKey();
        try {
            InvoiceRequest request = InvoiceRequest.of(offer, wanted, chain, payerKey, now());
            return !isOwn(offer) ? fetcher.fetch(request, payerKey, timeout)
                    : isDisabled(offer).thenApply(disabled -> ownInvoice(request, disabled));
        } catch (MalformedMessage | IllegalArgumentException unusable) {
            throw Refusals.invalid(unusable.getMessage());
        }
    }

    private Bolt12Invoice ownInvoice(InvoiceRequest request, boolean disabled) {
        try {
            return Bolt12Invoice.answering(request, Optional.empty(), invoice(request, disabled, paths::direct));
        } catch (MalformedMessage | IllegalArgumentException unusable) {
            throw Refusals.invalid(unusable.getMessage());
        }
    }
}
