package lnhub.actors.books;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import lnhub.actors.invoice.InvoiceEvent;
import lnhub.actors.invoice.InvoiceView;
import lnhub.actors.invoice.Invoices;
import lnhub.actors.invoice.StoredInvoice;
import lnhub.actors.payment.Attempt;
import lnhub.actors.payment.PaymentEvent;
import lnhub.actors.payment.PaymentView;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.BookEntries;
import lnhub.persistence.tables.BookSource;
import lnhub.persistence.tables.Ledger;
import lnhub.persistence.tables.LedgerBacklog;
import lnhub.protocol.books.Account;
import lnhub.protocol.books.Entry;
import lnhub.protocol.books.EntryKind;
import lnhub.protocol.books.HtlcName;
import lnhub.protocol.invoice.InvoiceCodec;
import lnhub.protocol.invoice.MalformedInvoice;
import lnhub.protocol.units.Bytes32;

/** Enters the node's own payments and paid invoices. A payment of our own invoice is a rebalancing. Blocks. */
public final class PaymentBookings {
    private static final int PAGE = 100;

    private final Ledger payments;
    private final Ledger invoices;
    private final LedgerBacklog journal;
    private final BookEntries entries;
    private final KryoCodec codec;

    public PaymentBookings(DataSource database, KryoCodec codec) {
        this.payments = new Ledger(database, Ledger.Kind.PAYMENT);
        this.invoices = new Ledger(database, Ledger.Kind.INVOICE);
        this.journal = new LedgerBacklog(database);
        this.entries = new BookEntries(database);
        this.codec = codec;
    }

    /** @return false if some are left */
    boolean catchUp(BooleanSupplier hasTime) throws SQLException {
        return catchUp(payments, hasTime) && catchUp(invoices, hasTime);
    }

    private boolean catchUp(Ledger ledger, BooleanSupplier hasTime) throws SQLException {
        List<Ledger.Row> rows = ledger.unbooked(0, PAGE);
        book(ledger, rows);
        while (rows.size() == PAGE && hasTime.getAsBoolean()) {
            rows = ledger.unbooked(rows.getLast().number(), PAGE);
            book(ledger, rows);
        }
        return rows.size() < PAGE;
    }

    /** Before payments are deleted from the ledger. */
    public void bookPayments(List<Ledger.Row> rows) throws SQLException {
        book(payments, rows.stream().filter(PaymentBookings::hasSucceeded).toList());
    }

    /** Whatever its state. */
    void bookInvoice(Bytes32 paymentHash) throws SQLException {
        book(invoices, invoices.find(paymentHash).stream().toList());
    }

    private static boolean hasSucceeded(Ledger.Row row) {
        return row.success() != 0 && row.record().length > 0;
    }

    /** Whichever side of a rebalancing succeeds last enters both again. */
    private void book(Ledger ledger, List<Ledger.Row> rows) throws SQLException {
        List<BookEntries.Posting> postings = new ArrayList<>();
        for (Ledger.Row row : rows) {
            Bytes32 hash = ledger == payments ? codec.decode(row.record(), PaymentView.class).order().paymentHash()
                    : codec.decode(row.record(), InvoiceView.class).invoice().paymentHash();
            Optional<Ledger.Row> payment = ledger == payments ? Optional.of(row) : succeeded(payments, hash);
            Optional<Ledger.Row> invoice = ledger == invoices ? Optional.of(row) : invoices.find(hash);
            List<InvoiceEvent.InvoiceSettled> received = invoice.isPresent() ? received(hash) : List.of();
            payment.ifPresent(paid -> postings.add(payment(paid, received)));
            invoice.ifPresent(paid -> postings.add(invoice(paid, received, payment.isPresent())));
        }
        entries.post(postings);
    }

    private static Optional<Ledger.Row> succeeded(Ledger ledger, Bytes32 hash) throws SQLException {
        return ledger.find(hash).filter(PaymentBookings::hasSucceeded);
    }

    /** From the journal: the ledger names an HTLC's channel only by the short channel id that it had then. */
    private List<InvoiceEvent.InvoiceSettled> received(Bytes32 hash) throws SQLException {
        return journal.events(Invoices.KEY.name() + "|" + hash.toHex()).stream()
                .map(stored -> codec.decode(stored, InvoiceEvent.class))
                .flatMap(event -> event instanceof InvoiceEvent.InvoiceSettled htlc ? Stream.of(htlc) : Stream.empty())
                .toList();
    }

    /** The fee of a rebalancing is a cost of the channel that it has refilled most. */
    private BookEntries.Posting payment(Ledger.Row row, List<InvoiceEvent.InvoiceSettled> received) {
        PaymentView payment = codec.decode(row.record(), PaymentView.class);
        Bytes32 hash = payment.order().paymentHash();
        Optional<Account> refilled = received.stream().collect(Collectors.groupingBy(htlc -> htlc.htlc().channel(),
                        TreeMap::new, Collectors.summingLong(InvoiceEvent.InvoiceSettled::amountMsat)))
                .entrySet().stream().max(Map.Entry.comparingByValue()).map(most -> Account.of(most.getKey()));
        String memo = description(payment.order().paymentRequest().orElse(""));
        List<Entry> all = new ArrayList<>();
        for (Attempt attempt : payment.attempts()) {
            if (attempt.end().orElse(null) instanceof PaymentEvent.PaymentSucceeded paid) {
                Account channel = Account.of(attempt.start().channel());
                all.add(Entry.of(paid.atMs(), refilled.isPresent() ? EntryKind.REBALANCING : EntryKind.PAYMENT, channel,
                                Account.OUTSIDE, attempt.start().amountMsat(), channel, hash.toHex())
                        .with(new HtlcName(hash, attempt.start().number())).withMemo(memo));
                all.add(Entry.of(paid.atMs(), refilled.isPresent() ? EntryKind.REBALANCING_FEE : EntryKind.PAYMENT_FEE,
                        channel, Account.EXPENSES, attempt.start().feeMsat(), refilled.orElse(channel), hash.toHex()));
            }
        }
        all.removeIf(entry -> entry.msat() == 0);
        return new BookEntries.Posting(BookSource.of(BookSource.Kind.PAYMENT, hash), all,
                payments.booking(row, payment.attempts().stream().allMatch(attempt -> attempt.end().isPresent())));
    }

    private BookEntries.Posting invoice(Ledger.Row row, List<InvoiceEvent.InvoiceSettled> received, boolean ours) {
        StoredInvoice invoice = codec.decode(row.record(), InvoiceView.class).invoice();
        String memo = invoice.memo().isEmpty() ? description(invoice.paymentRequest()) : invoice.memo();
        return new BookEntries.Posting(BookSource.of(BookSource.Kind.INVOICE, invoice.paymentHash()),
                received.stream().map(htlc -> Entry.of(htlc.atMs(), ours ? EntryKind.REBALANCING : EntryKind.INVOICE,
                                Account.OUTSIDE, Account.of(htlc.htlc().channel()), htlc.amountMsat(),
                                Account.of(htlc.htlc().channel()), invoice.paymentHash().toHex())
                        .with(HtlcName.incoming(htlc.htlc().channel(), htlc.htlc().htlcId())).withMemo(memo)).toList(),
                invoices.booking(row, hasSucceeded(row)));
    }

    /** Empty for a keysend, and for the invoice of an offer. */
    private static String description(String paymentRequest) {
        try {
            return paymentRequest.isEmpty() ? "" : InvoiceCodec.decode(paymentRequest).description().orElse("");
        } catch (MalformedInvoice notBolt11) {
            return "";
        }
    }
}
