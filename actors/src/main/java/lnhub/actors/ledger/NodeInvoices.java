package lnhub.actors.ledger;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import lnhub.actors.api.AddInvoice;
import lnhub.actors.api.InvoiceState;
import lnhub.actors.api.LedgerApi;
import lnhub.actors.api.Refused;
import lnhub.actors.invoice.Arrival;
import lnhub.actors.invoice.InvoiceAnswer;
import lnhub.actors.invoice.InvoiceStatus;
import lnhub.actors.invoice.InvoiceView;
import lnhub.actors.invoice.Invoices;
import lnhub.actors.invoice.NewInvoice;
import lnhub.actors.invoice.PayingHtlc;
import lnhub.actors.invoice.StoredInvoice;
import lnhub.actors.rpc.InvoiceFields;
import lnhub.actors.services.InvoiceApi;
import lnhub.protocol.invoice.FallbackAddress;
import lnhub.protocol.invoice.Invoice;
import lnhub.protocol.invoice.InvoiceCodec;
import lnhub.protocol.invoice.MalformedInvoice;
import lnhub.protocol.invoice.RoutingHint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.Features;

/** The node's invoices in the words of its API. @param blockHeight that the chain may have reached */
public record NodeInvoices(Invoices invoices, LedgerList<InvoiceView> list, Clock clock, IntSupplier blockHeight)
        implements InvoiceApi {
    /** In lnd's words, by which its clients know what to do. */
    private static final String NONE = "unable to locate invoice";
    private static final Arrival UNKNOWN = new Arrival(new ShortChannelId(0), 0, 0, 0, 0);

    @Override
    public CompletionStage<lnhub.actors.api.Invoice> add(AddInvoice request, Optional<Bytes32> held,
            int finalCltvExpiryDelta, List<RoutingHint> hints, List<FallbackAddress> fallbacks) {
        OptionalLong amount = request.amountMsat() == 0 ? OptionalLong.empty() : OptionalLong.of(request.amountMsat());
        NewInvoice wanted = new NewInvoice(amount, request.description(), request.descriptionHash(),
                request.preimage(), request.expiry().toSeconds(), finalCltvExpiryDelta, hints, fallbacks);
        return ask(() -> held.map(hash -> invoices.hold(hash, wanted)).orElseGet(() -> invoices.add(wanted)));
    }

    @Override
    public CompletionStage<lnhub.actors.api.Invoice> lookup(Bytes32 paymentHash) {
        return ask(() -> invoices.lookup(paymentHash));
    }

    @Override
    public CompletionStage<lnhub.actors.api.Invoice> settle(Bytes32 preimage) {
        return ask(() -> invoices.settle(preimage, blockHeight.getAsInt()));
    }

    @Override
    public CompletionStage<lnhub.actors.api.Invoice> cancel(Bytes32 paymentHash) {
        return ask(() -> invoices.cancel(paymentHash));
    }

    /** Its age counts as it was before the question: what was open at the answer may have been paid since. */
    private CompletionStage<lnhub.actors.api.Invoice> ask(Supplier<CompletionStage<InvoiceAnswer>> question) {
        Clock asked = Clock.fixed(clock.instant(), clock.getZone());
        return question.get().thenCompose(answer -> found(answer, asked));
    }

    /** Listed before anybody is told of it. */
    private CompletionStage<lnhub.actors.api.Invoice> found(InvoiceAnswer answer, Clock asked) {
        return switch (answer) {
            case InvoiceAnswer.Found found -> certain(found.view(), asked, invoices::expire).thenCompose(list::find)
                    .thenApply(listed -> invoice(listed, asked));
            case InvoiceAnswer.AlreadyExists exists -> throw new Refused(
                    Refused.Code.ALREADY_EXISTS, "invoice with payment hash already exists");
            case InvoiceAnswer.Refused refused -> certain(refused.view(), asked, invoices::expire).thenApply(view -> {
                throw refusal(view.isPendingSettle() ? InvoiceState.SETTLED : state(view, asked));
            });
            case InvoiceAnswer.Unknown unknown -> throw new Refused(Refused.Code.NOT_FOUND, NONE);
        };
    }

    /** Cancelled is final, and its host may have a slower clock: so it is recorded before anybody is told. */
    static CompletionStage<InvoiceView> certain(InvoiceView view, Clock asked,
            Function<Bytes32, CompletionStage<InvoiceAnswer>> expire) {
        return isCertain(view, asked) ? CompletableFuture.completedStage(view)
                : expire.apply(view.invoice().paymentHash())
                        .thenApply(answer -> answer instanceof InvoiceAnswer.Found found ? found.view() : view);
    }

    static boolean isCertain(InvoiceView view, Clock asked) {
        return state(view, asked) == state(view.status());
    }

    /**
     * In lnd's words what is final. A payment that still waits is refused only while the chain is not heard of, as
     * after every start, or until the next look cancels it: whoever took that for final would lose it.
     */
    static Refused refusal(InvoiceState state) {
        return switch (state) {
            case OPEN -> precondition("invoice still open");
            case SETTLED -> precondition("invoice already settled");
            case CANCELED -> precondition("invoice already canceled");
            case ACCEPTED -> new Refused(Refused.Code.UNAVAILABLE, "too few blocks may be left to claim"
                    + " the payment, or the chain was not heard of for a while: try again in some seconds");
        };
    }

    private static Refused precondition(String why) {
        return new Refused(Refused.Code.FAILED_PRECONDITION, why);
    }

    /** One that is too old to be paid counts as cancelled, as lnd has it. */
    private static InvoiceState state(InvoiceView view, Clock clock) {
        StoredInvoice invoice = view.invoice();
        boolean tooOld = clock.instant().getEpochSecond() >= invoice.createdAt() + invoice.expirySeconds();
        return view.status() == InvoiceStatus.OPEN && tooOld ? InvoiceState.CANCELED : state(view.status());
    }

    static lnhub.actors.api.Invoice invoice(LedgerList.Listed<InvoiceView> listed, Clock clock) {
        return invoice(listed, state(listed.view(), clock));
    }

    /** For news, whose age says nothing: what was open when it was told may have been paid since. */
    public static lnhub.actors.api.Invoice asRecorded(LedgerList.Listed<InvoiceView> listed) {
        return invoice(listed, state(listed.view().status()));
    }

    private static lnhub.actors.api.Invoice invoice(LedgerList.Listed<InvoiceView> listed, InvoiceState state) {
        InvoiceView view = listed.view();
        StoredInvoice stored = view.invoice();
        Optional<Invoice> written = stored.isKeysend() ? Optional.empty()
                : Optional.of(decoded(stored.paymentRequest()));
        return new lnhub.actors.api.Invoice(stored.paymentHash(), stored.preimage(), stored.paymentSecret(),
                stored.amountMsat().orElse(0), written.flatMap(Invoice::description).orElse(stored.memo()),
                written.flatMap(Invoice::descriptionHash),
                stored.paymentRequest(), Instant.ofEpochSecond(stored.createdAt()),
                Duration.ofSeconds(stored.expirySeconds()), stored.minFinalCltvExpiryDelta(), state,
                view.paidMsat(), view.settledAtMs().map(Instant::ofEpochMilli), listed.number(), listed.success(),
                written.map(Invoice::features).orElse(Features.EMPTY),
                view.htlcs().stream().map(NodeInvoices::htlc).toList(),
                written.map(InvoiceFields::routeHints).orElse(List.of()),
                written.flatMap(InvoiceFields::fallbackAddress));
    }

    private static LedgerApi.InvoiceHtlc htlc(PayingHtlc htlc) {
        Optional<Instant> ended = htlc.endedMs().map(Instant::ofEpochMilli);
        Arrival arrival = htlc.arrival().orElse(UNKNOWN);
        return new LedgerApi.InvoiceHtlc(arrival.channel(), htlc.htlcId(), htlc.amountMsat(), arrival.totalMsat(),
                state(htlc.status()), arrival.blockHeight(), htlc.arrival().map(Arrival::atMs)
                        .map(Instant::ofEpochMilli).or(() -> ended).orElse(Instant.EPOCH), ended,
                arrival.cltvExpiry(), htlc.records());
    }

    private static InvoiceState state(InvoiceStatus status) {
        return switch (status) {
            case OPEN -> InvoiceState.OPEN;
            case ACCEPTED -> InvoiceState.ACCEPTED;
            case SETTLED -> InvoiceState.SETTLED;
            case CANCELED -> InvoiceState.CANCELED;
        };
    }

    /** The text is our own, so it can be read. */
    private static Invoice decoded(String paymentRequest) {
        try {
            return InvoiceCodec.decode(paymentRequest);
        } catch (MalformedInvoice impossible) {
            throw new IllegalStateException("an invoice of ours cannot be read", impossible);
        }
    }
}
