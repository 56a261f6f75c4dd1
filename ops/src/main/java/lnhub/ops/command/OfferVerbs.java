package lnhub.ops.command;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import lnhub.ops.hubrpc.AddOfferRequest;
import lnhub.ops.hubrpc.DecodeOfferRequest;
import lnhub.ops.hubrpc.DisableOfferRequest;
import lnhub.ops.hubrpc.FetchInvoiceRequest;
import lnhub.ops.hubrpc.FetchInvoiceResponse;
import lnhub.ops.hubrpc.ListOffersRequest;
import lnhub.ops.invoicesrpc.CreateOfferRequest;
import lnhub.ops.invoicesrpc.EnableOfferRequest;
import lnhub.ops.routerrpc.SendPaymentRequest;
import lnhub.protocol.invoice.Invoice;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** BOLT 12 offers. */
final class OfferVerbs {
    private OfferVerbs() {
    }

    /** An amount in either unit. */
    static final class Amount {
        @Option(names = "--amt", paramLabel = "SAT", description = "the amount in satoshi")
        private long sat;

        @Option(names = "--amt_msat", paramLabel = "MSAT", description = "the same in millisatoshi")
        private long msat;

        long msat(Verb verb) {
            if (sat != 0 && msat != 0) {
                throw verb.wrong("either --amt or --amt_msat can be given, and not both");
            }
            if (sat < 0 || msat < 0 || sat > Invoice.MAX_AMOUNT_MSAT / 1000) {
                throw verb.wrong("the amount must be 0 to 21 million bitcoin");
            }
            return sat * 1000 + msat;
        }
    }

    @Command(name = "addoffer", description = "Make a BOLT 12 offer, which can be paid any number of times; without"
            + " an amount the payer chooses.")
    static final class AddOffer extends Verb {
        @Mixin
        private Amount amount;

        @Option(names = {"--description", "--memo"}, description = "what it is for",
                converter = Arguments.Verbatim.class)
        private String description = "";

        @Option(names = "--issuer", description = "who offers it", converter = Arguments.Verbatim.class)
        private String issuer = "";

        @Option(names = "--expiry", paramLabel = "SECONDS", description = "default: never")
        private long expiry;

        @Override
        int ask(NodeClient node) {
            return print(node.offers().addOffer(AddOfferRequest.newBuilder().setAmountMsat(amount.msat(this))
                    .setDescription(description).setIssuer(issuer).setExpiry(expiry).build()));
        }
    }

    @Command(name = "createoffer", description = "Make an offer with lncli's flags.")
    static final class CreateOffer extends Verb {
        @Option(names = "--description", description = "what it is for", converter = Arguments.Verbatim.class)
        private String description = "";
        @Option(names = "--amt_msat", paramLabel = "MSAT", description = "for each item; default: the payer chooses")
        private long amountMsat;
        @Option(names = "--expiry", paramLabel = "DURATION", description = "from now, such as 1h30m; default: never")
        private String expiry;
        @Option(names = "--absolute_expiry", paramLabel = "SECONDS", description = "the same since 1970")
        private long absoluteExpiry;
        @Option(names = "--quantity_max", description = "items in one invoice; 0: any number")
        private Long quantityMax;
        @Option(names = "--public_node_id", description = "required: the offer names the node's id")
        private boolean publicNodeId;

        @Override
        int ask(NodeClient node) {
            var request = CreateOfferRequest.newBuilder().setDescription(description).setAmountMsat(amountMsat)
                    .setAbsoluteExpiry(expiry == null ? absoluteExpiry : expiresAt()).setPublicNodeId(publicNodeId);
            Optional.ofNullable(quantityMax).ifPresent(request::setQuantityMax);
            return print(node.invoices().createOffer(request.build()));
        }

        private long expiresAt() {
            if (absoluteExpiry != 0) {
                throw wrong("either --expiry or --absolute_expiry can be given, and not both");
            }
            if (!expiry.matches("(?=.)(\\d{1,9}h)?(\\d{1,9}m)?(\\d{1,9}s)?")) {
                throw wrong("--expiry must be a duration such as 90s or 1h30m, got " + expiry);
            }
            return Instant.now().plus(Duration.parse("PT" + expiry)).getEpochSecond();
        }
    }

    @Command(name = "listoffers", description = "List the node's BOLT 12 offers, the oldest first.")
    static final class ListOffers extends Verb {
        @Option(names = "--index_offset", description = "last_index_offset of the page before")
        private long offset;
        @Option(names = "--max_offers", description = "at most 1000, which is the default")
        private int most;

        @Override
        int ask(NodeClient node) {
            return print(node.offers().listOffers(
                    ListOffersRequest.newBuilder().setIndexOffset(offset).setMaxOffers(most).build()));
        }
    }

    @Command(name = "disableoffer", description = "Disable an offer: it gets no invoices and no payments.")
    static final class DisableOffer extends Verb {
        @Parameters(paramLabel = "OFFER", description = "its offer_id, or its text")
        private String offer;

        @Override
        int ask(NodeClient node) {
            return print(node.offers().disableOffer(DisableOfferRequest.newBuilder().setOffer(offer).build()));
        }
    }

    @Command(name = "enableoffer", description = "Enable a disabled offer.")
    static final class EnableOffer extends Verb {
        @Parameters(paramLabel = "OFFER_HASH", description = "its offer_id")
        private String hash;

        @Override
        int ask(NodeClient node) {
            if (!hash.matches("[0-9a-fA-F]{64}")) {
                throw wrong("OFFER_HASH must be 64 hexadecimal digits, as listoffers shows the offer_id");
            }
            return print(node.invoices().enableOffer(
                    EnableOfferRequest.newBuilder().setOfferHash(ByteString.fromHex(hash)).build()));
        }
    }

    @Command(name = "decodeoffer", description = "Show what a BOLT 12 offer says.")
    static final class DecodeOffer extends Verb {
        @Parameters(paramLabel = "OFFER")
        private String offer;

        @Override
        int ask(NodeClient node) {
            return print(node.offers().decodeOffer(DecodeOfferRequest.newBuilder().setOffer(offer).build()));
        }
    }

    @Command(name = "payoffer", description = "Fetch an invoice for a BOLT 12 offer and pay it; exit status 0 once it"
            + " is paid.")
    static final class PayOffer extends PaymentVerbs.Pay {
        @Parameters(paramLabel = "OFFER")
        private String offer;

        @Mixin
        private Amount amount;

        @Option(names = "--quantity", description = "how many items, if the offer counts them (default: 1)")
        private long quantity;

        @Option(names = "--payer_note", description = "for the payee", converter = Arguments.Verbatim.class)
        private String note = "";

        private String paymentHash;

        /** Each invoice has a hash of its own, so the node would not notice a second payment. */
        @Override
        String beforeRepeating() {
            return paymentHash == null ? "repeat it: nothing was paid"
                    : "look with trackpayment " + paymentHash + " before you repeat it";
        }

        @Override
        int ask(NodeClient node) {
            FetchInvoiceResponse invoice = node.offers().fetchInvoice(FetchInvoiceRequest.newBuilder().setOffer(offer)
                    .setAmountMsat(amount.msat(this)).setQuantity(quantity).setPayerNote(note).build());
            paymentHash = invoice.getPaymentHash();
            progress("should this be interrupted, " + beforeRepeating());
            return payInvoice(node, SendPaymentRequest.newBuilder(), invoice.getInvoice(), 0);
        }
    }
}
