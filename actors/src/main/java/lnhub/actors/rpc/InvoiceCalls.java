package lnhub.actors.rpc;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.invoice.ListedInvoice;
import lnhub.actors.invoice.NewInvoice;
import lnhub.actors.ledger.NodeInvoices;
import lnhub.actors.ledger.NodeLedger;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.NodeFacts;
import lnhub.actors.services.Refusals;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Live;
import lnhub.protocol.invoice.FallbackAddress;
import lnhub.protocol.invoice.Invoice;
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
import org.bitcoinj.base.BitcoinNetwork;
import org.bitcoinj.base.LegacyAddress;
import org.bitcoinj.base.SegwitAddress;

/** Makes and follows the node's invoices, and reads those of others. */
public record InvoiceCalls(ApiServices services, NodeInvoices invoices, NodeLedger ledger) {
    private static final int MAX_TEXT = 7_089;
    private static final int MIN_FINAL_DELTA = 18;
    private static final int MAX_FINAL_DELTA = 2_016;

    /**
     * @param holdHash     the payment hash of a hold invoice
     * @param privateHints whether to add hints for the node's unannounced channels to those of the request
     */
    public CompletionStage<ListedInvoice> add(NewInvoice request, Optional<Bytes32> holdHash, boolean privateHints) {
        // Beside a description hash the memo is not written into the invoice.
        if (request.descriptionHash().isEmpty()) {
            Refusals.read("the memo", request.description(), memo -> WrittenText.checked(memo, Invoice.MAX_FIELD_SIZE));
        }
        Refusals.within("the final cltv_expiry_delta", request.minFinalCltvExpiryDelta(), MIN_FINAL_DELTA,
                MAX_FINAL_DELTA);
        return hints(request, privateHints).thenCompose(hints ->
                Refusals.read("invoice", request.withHints(hints), wanted -> invoices.add(wanted, holdHash)));
    }

    /** Refuses an address of another network. */
    public FallbackAddress parseAddress(String address) {
        return Refusals.read("fallback address", address,
                text -> FallbackAddress.ofScript(services.chain().wallet().scriptOf(text)));
    }

    /** The most preferred one, or "". */
    public static String fallbackAddress(Invoice invoice) {
        BitcoinNetwork network = NodeFacts.bitcoin(invoice.network());
        return invoice.fallbackAddresses().stream().findFirst().map(fallback -> {
            byte[] program = fallback.program().toArray();
            return switch (fallback.version()) {
                case FallbackAddress.P2PKH -> LegacyAddress.fromPubKeyHash(network, program).toBase58();
                case FallbackAddress.P2SH -> LegacyAddress.fromScriptHash(network, program).toBase58();
                default -> SegwitAddress.fromProgram(network, fallback.version(), program).toBech32();
            };
        }).orElse("");
    }

    private CompletionStage<List<RoutingHint>> hints(NewInvoice request, boolean privateHints) {
        List<RoutingHint> given = request.hints();
        List<NodeChannel> unannounced = !privateHints ? List.of() : services.channels().all().all().stream()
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
            return Stream.concat(given.stream(), RouteHints.choose(candidates, request.amountMsat().orElse(0),
                    RouteHints.MAX - given.size()).stream()).toList();
        });
    }

    private Stream<RoutingHint> hint(NodeChannel channel) {
        Optional<ChannelUpdate> update = services.gossip().peerUpdate(channel.shortChannelId());
        return update.stream().map(peer -> new RoutingHint(List.of(new RoutingHint.Hop(channel.peer(),
                channel.remoteAlias().orElse(channel.shortChannelId()), peer.feeBaseMsat(),
                peer.feeProportionalMillionths(), peer.cltvExpiryDelta()))));
    }

    /**
     * Invoices when they are added, and again when they are settled.
     *
     * @param added   the last add index that the caller knows: those after it come first; 0: only new ones
     * @param settled the same for the settle index
     */
    public Subscription subscribe(long added, long settled, Updates<ListedInvoice> updates) {
        return InvoicesStream.start(services, ledger, added, settled, updates);
    }

    /** The invoice as it is, or once it exists, then each change of its status; the end when that is final. */
    public Subscription subscribe(Bytes32 paymentHash, Updates<ListedInvoice> updates) {
        return new InvoiceStream(services, invoices::lookup, paymentHash, updates).start();
    }

    // --- others' ---

    /** A BOLT 11 or BOLT 12 invoice for the node's network, with its signature checked. */
    public Invoice decode(String pasted) {
        return read(pasted, services.facts());
    }

    static Invoice read(String pasted, NodeFacts node) {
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
}
