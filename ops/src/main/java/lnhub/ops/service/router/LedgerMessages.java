package lnhub.ops.service.router;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import lnhub.actors.api.Invoice;
import lnhub.actors.api.LedgerApi;
import lnhub.actors.api.LedgerApi.Pages;
import lnhub.actors.api.LedgerApi.PaymentPage;
import lnhub.ops.api.Requests;
import lnhub.ops.lnrpc.DeleteAllPaymentsRequest;
import lnhub.ops.lnrpc.HTLCAttempt;
import lnhub.ops.lnrpc.ListInvoiceRequest;
import lnhub.ops.lnrpc.ListInvoiceResponse;
import lnhub.ops.lnrpc.ListPaymentsRequest;
import lnhub.ops.lnrpc.ListPaymentsResponse;
import lnhub.ops.lnrpc.Payment;
import lnhub.ops.service.invoices.InvoiceMessages;

/** The node's own payments and invoices by pages, in lnd's messages. */
public final class LedgerMessages {
    private static final long DEFAULT_PAGE = 100;

    private LedgerMessages() {
    }

    public static Pages pages(ListPaymentsRequest request) {
        return pages(request.getIndexOffset(), request.getReversed(), request.getCreationDateStart(),
                request.getCreationDateEnd(), request.getMaxPayments());
    }

    public static Pages pages(ListInvoiceRequest request) {
        return pages(request.getIndexOffset(), request.getReversed(), request.getCreationDateStart(),
                request.getCreationDateEnd(), request.getNumMaxInvoices());
    }

    /** Who asks for more than a page gets a page, and goes on from its last index. */
    private static Pages pages(long offset, boolean reversed, long start, long end, long limit) {
        if (start != 0 && end != 0 && Long.compareUnsigned(start, end) >= 0) {
            throw Requests.invalid("creation_date_start (" + Long.toUnsignedString(start)
                    + ") must be before creation_date_end (" + Long.toUnsignedString(end) + ")");
        }
        long most = limit == 0 ? DEFAULT_PAGE : limit;
        return new Pages(offset < 0 ? Long.MAX_VALUE - 1 : offset, reversed, instant("creation_date_start", start, 0),
                instant("creation_date_end", end, 1),
                most < 0 || most > LedgerApi.MAX_PAGE ? LedgerApi.MAX_PAGE : (int) most);
    }

    /** @param more seconds: the end belongs to what is wanted */
    private static Optional<Instant> instant(String name, long seconds, int more) {
        if (seconds < 0 || seconds > 0xFFFF_FFFFL) {
            throw Requests.invalid(name + " must be seconds since 1970, got " + Long.toUnsignedString(seconds));
        }
        return seconds == 0 ? Optional.empty() : Optional.of(Instant.ofEpochSecond(seconds + more));
    }

    /** Nothing is deleted by a request that says nothing, or two things. */
    static void check(DeleteAllPaymentsRequest request) {
        boolean some = request.getFailedPaymentsOnly() || request.getFailedHtlcsOnly();
        if (!request.getAllPayments() && !some) {
            throw Requests.invalid("at least one of the options `all_payments`, `failed_payments_only`, or"
                    + " `failed_htlcs_only` must be set to true");
        }
        if (request.getAllPayments() && some) {
            throw Requests.invalid("`all_payments` cannot be set to true while either `failed_payments_only` or"
                    + " `failed_htlcs_only` is also set to true");
        }
    }

    static ListPaymentsResponse payments(PaymentPage page, boolean omitHops) {
        var response = ListPaymentsResponse.newBuilder();
        for (lnhub.actors.api.Payment payment : page.payments()) {
            Payment message = PaymentMessages.payment(payment);
            response.addPayments(omitHops ? withoutHops(message) : message);
        }
        if (!page.payments().isEmpty()) {
            response.setFirstIndexOffset(page.payments().getFirst().index())
                    .setLastIndexOffset(page.payments().getLast().index());
        }
        page.total().ifPresent(response::setTotalNumPayments);
        return response.build();
    }

    private static Payment withoutHops(Payment payment) {
        List<HTLCAttempt> attempts = payment.getHtlcsList().stream().map(attempt -> attempt.toBuilder()
                .setRoute(attempt.getRoute().toBuilder().clearHops()).build()).toList();
        return payment.toBuilder().clearHtlcs().addAllHtlcs(attempts).build();
    }

    public static ListInvoiceResponse invoices(List<Invoice> page) {
        var response = ListInvoiceResponse.newBuilder();
        page.forEach(invoice -> response.addInvoices(InvoiceMessages.invoice(invoice)));
        if (!page.isEmpty()) {
            response.setFirstIndexOffset(page.getFirst().addIndex()).setLastIndexOffset(page.getLast().addIndex());
        }
        return response.build();
    }
}
