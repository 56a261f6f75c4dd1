package lnhub.actors.rpc;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import lnhub.actors.api.AddInvoice;
import lnhub.actors.api.DecodedInvoice;
import lnhub.actors.api.HoldInvoiceApi;
import lnhub.actors.api.Invoice;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.NodeFacts;
import lnhub.actors.services.Refusals;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Live;
import lnhub.protocol.invoice.FallbackAddress;
import lnhub.protocol.invoice.InvoiceCodec;
import lnhub.protocol.invoice.InvoiceNetwork;
import lnhub.protocol.invoice.InvoiceText;
import lnhub.protocol.invoice.MalformedInvoice;
import lnhub.protocol.invoice.RoutingHint;
import lnhub.protocol.offer.Bolt12Invoice;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.WrittenText;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.MalformedMessage;

/** Invoices: ours, and those we are shown (BOLT 11). */
public final class InvoiceCalls implements HoldInvoiceApi {
    private static final int MAX_TEXT = 7_089;
    private static final int MIN_FINAL_DELTA = 18;
    private static final int DEFAULT_FINAL_DELTA = 80;
    private static final int MAX_FINAL_DELTA = 2_016;
    private static final long MAX_EXPIRY_SECONDS = 366L * 24 * 3600;

    private final ApiServices services;

    public InvoiceCalls(ApiServices services) {
        this.services = services;
    }

    public CompletionStage<Invoice> add(AddInvoice request) {
        return add(request, Optional.empty());
    }

    @Override
    public CompletionStage<Invoice> add(AddInvoice request, Bytes32 paymentHash) {
        Refusals.check(request.preimage().isEmpty(), "a hold invoice is made without its preimage");
        return add(request, Optional.of(paymentHash));
    }

    private CompletionStage<Invoice> add(AddInvoice request, Optional<Bytes32> held) {
        Refusals.within("the amount in millisatoshi", request.amountMsat(), 0,
                lnhub.protocol.invoice.Invoice.MAX_AMOUNT_MSAT);
        Refusals.within("the expiry in seconds", request.expiry().toSeconds(), 1, MAX_EXPIRY_SECONDS);
        // Beside a description hash the memo is not written into the invoice.
        if (request.descriptionHash().isEmpty()) {
            Refusals.read("the memo", request.description(),
                    memo -> WrittenText.checked(memo, lnhub.protocol.invoice.Invoice.MAX_FIELD_SIZE));
        }
        int delta = request.finalCltvExpiryDelta().orElse(DEFAULT_FINAL_DELTA);
        Refusals.within("the final cltv_expiry_delta", delta, MIN_FINAL_DELTA, MAX_FINAL_DELTA);
        List<FallbackAddress> fallback = request.fallbackAddress().stream().map(address -> Refusals.read(
                "fallback address", address,
                text -> FallbackAddress.ofScript(services.chain().wallet().scriptOf(text)))).toList();
        return hints(request).thenCompose(hints -> Refusals.read("invoice", request,
                wanted -> services.invoices().add(wanted, held, delta, hints, fallback)));
    }

    /** The caller's, and if asked for the ways in over channels that the network does not know. */
    private CompletionStage<List<RoutingHint>> hints(AddInvoice request) {
        List<RoutingHint> given = RouteHints.given(request.givenHints());
        List<NodeChannel> unannounced = !request.routeHints() ? List.of() : services.channels().all().all().stream()
                .filter(channel -> channel.usable() && !channel.params().announced()).toList();
        if (unannounced.isEmpty()) {
            return CompletableFuture.completedFuture(given);
        }
        return services.channels().members().channels().thenApply(shown -> {
            Map<ChannelRef, ChannelState> states = new HashMap<>();
            shown.forEach(channel -> states.put(channel.ref(), channel.state()));
            List<RouteHints.Candidate> candidates = unannounced.stream().flatMap(channel -> hint(channel)
                    .filter(hint -> !given.contains(hint)).map(hint -> new RouteHints.Candidate(hint,
                            states.get(channel.ref()) instanceof Live live ? RouteHints.inboundMsat(live) : 0)))
                    .toList();
            return Stream.concat(given.stream(),
                    RouteHints.choose(candidates, request.amountMsat(), RouteHints.MAX - given.size()).stream())
                    .toList();
        });
    }

    private Stream<RoutingHint> hint(NodeChannel channel) {
        Optional<ChannelUpdate> update = services.network().peerUpdates().apply(channel.shortChannelId());
        return update.stream().map(peer -> new RoutingHint(List.of(new RoutingHint.Hop(channel.peer(),
                channel.remoteAlias().orElse(channel.shortChannelId()), peer.feeBaseMsat(),
                peer.feeProportionalMillionths(), peer.cltvExpiryDelta()))));
    }

    public CompletionStage<Invoice> lookup(Bytes32 paymentHash) {
        return services.invoices().lookup(paymentHash);
    }

    @Override
    public CompletionStage<Invoice> settle(Bytes32 preimage) {
        return services.invoices().settle(preimage);
    }

    @Override
    public CompletionStage<Invoice> cancel(Bytes32 paymentHash) {
        return services.invoices().cancel(paymentHash);
    }

    // --- others' ---

    static lnhub.protocol.invoice.Invoice read(String pasted, NodeFacts node) {
        String text = InvoiceText.bare(pasted);
        InvoiceNetwork network = node.network();
        if (Bolt12Invoice.isPrefixOf(text)) {
            return ofOffer(text, node).payable(network);
        }
        Refusals.check(text.length() <= MAX_TEXT, "an invoice has at most " + MAX_TEXT + " characters, got "
                + text.length());
        try {
            var invoice = InvoiceCodec.decode(text);
            Refusals.check(invoice.network() == network, "the invoice is for " + invoice.network()
                    + ", this node is on " + network);
            return invoice;
        } catch (MalformedInvoice malformed) {
            throw Refusals.invalid("not an invoice: "
                    + InvoiceText.otherKind(text).map(kind -> "it is " + kind).orElse(malformed.getMessage()));
        }
    }

    private static Bolt12Invoice ofOffer(String text, NodeFacts node) {
        try {
            Bolt12Invoice invoice = Bolt12Invoice.decode(text);
            Refusals.check(invoice.request().chain().equals(node.chainHash()),
                    "the invoice is for another network, this node is on " + node.network());
            return invoice;
        } catch (MalformedMessage malformed) {
            throw Refusals.invalid("not an invoice: " + malformed.getMessage());
        }
    }

    public DecodedInvoice decode(String text) {
        var invoice = read(text, services.facts());
        return new DecodedInvoice(invoice.payee(), invoice.paymentHash(), invoice.amountMsat().orElse(0),
                Instant.ofEpochSecond(invoice.timestamp()), Duration.ofSeconds(invoice.expirySeconds()),
                invoice.description().orElse(""), invoice.descriptionHash(),
                InvoiceFields.fallbackAddress(invoice),
                (int) Math.min(invoice.minFinalCltvExpiryDelta(), Integer.MAX_VALUE),
                InvoiceFields.routeHints(invoice),
                Optional.of(invoice.paymentSecret()).filter(_ -> invoice.blindedPaths().isEmpty()), invoice.features(),
                invoice.blindedPaths());
    }

    public Subscription invoices(long added, long settled, Updates<Invoice> updates) {
        return InvoicesStream.start(services, added, settled, updates);
    }

    public Subscription invoice(Bytes32 paymentHash, Updates<Invoice> updates) {
        return InvoiceStream.start(services, paymentHash, updates);
    }
}
