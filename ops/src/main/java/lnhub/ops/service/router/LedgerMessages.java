package lnhub.ops.service.router;

import java.util.Set;
import lnhub.actors.ledger.NodeLedger;
import lnhub.actors.services.Refusals;
import lnhub.ops.lnrpc.ListInvoiceRequest;
import lnhub.ops.lnrpc.ListPaymentsRequest;
import lnhub.persistence.tables.Ledger;

/** Reads which page of payments or invoices a request asks for. */
public final class LedgerMessages {
    private static final long DEFAULT_PAGE = 100;

    private LedgerMessages() {
    }

    static Ledger.Query query(ListPaymentsRequest request) {
        return query(request.getIncludeIncomplete() ? NodeLedger.ANY_STATE : Set.of(Ledger.State.SUCCEEDED),
                request.getIndexOffset(), request.getReversed(), request.getCreationDateStart(),
                request.getCreationDateEnd(), request.getMaxPayments());
    }

    public static Ledger.Query query(ListInvoiceRequest request) {
        return query(request.getPendingOnly() ? Set.of(Ledger.State.OPEN) : NodeLedger.ANY_STATE,
                request.getIndexOffset(), request.getReversed(), request.getCreationDateStart(),
                request.getCreationDateEnd(), request.getNumMaxInvoices());
    }

    /** Who asks for more than a page gets a page, and goes on from its last index. The end date is inclusive. */
    private static Ledger.Query query(Set<Ledger.State> states, long offset, boolean reversed, long start, long end,
            long limit) {
        if (start != 0 && end != 0 && Long.compareUnsigned(start, end) >= 0) {
            throw Refusals.invalid("creation_date_start (" + Long.toUnsignedString(start)
                    + ") must be before creation_date_end (" + Long.toUnsignedString(end) + ")");
        }
        long most = limit == 0 ? DEFAULT_PAGE : limit;
        return new Ledger.Query(states, offset < 0 ? Long.MAX_VALUE - 1 : offset, reversed,
                millis("creation_date_start", start),
                end == 0 ? Long.MAX_VALUE : millis("creation_date_end", end) + 1000,
                most < 0 || most > NodeLedger.MAX_PAGE ? NodeLedger.MAX_PAGE : (int) most);
    }

    private static long millis(String name, long seconds) {
        if (seconds < 0 || seconds > 0xFFFF_FFFFL) {
            throw Refusals.invalid(name + " must be seconds since 1970, got " + Long.toUnsignedString(seconds));
        }
        return seconds * 1000;
    }
}
