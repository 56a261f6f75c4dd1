package lnhub.actors.books;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import lnhub.actors.directory.Tables;
import lnhub.actors.services.Refusals;
import lnhub.persistence.tables.BookSums;
import lnhub.persistence.tables.BookTables;
import lnhub.persistence.tables.ForwardingHistory;
import lnhub.protocol.books.Account;
import lnhub.protocol.books.Entry;
import lnhub.protocol.books.EntryKind;
import lnhub.protocol.books.Totals;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/** Reads the books in pages of a bounded size, by time. Blocks. */
record BookExport(Tables tables) {
    private static final int ROWS = 2_000;

    /**
     * @param nextMs where the next page begins
     * @param summed whether that is inside a day whose forwards were given as sums
     */
    record Slice<T>(List<T> lines, long nextMs, boolean summed) {
    }

    /**
     * All that has one time is on one page.
     *
     * @param summed as the page before has said
     */
    Slice<Entry> entries(long fromMs, long toMs, boolean summed) throws SQLException {
        BookTables books = tables.books();
        long keptFromMs = books.retention().keptFromMs();
        // A day of which any forward is deleted stands as its sums, unless its first forwards were given singly.
        long singleFromMs = BookSums.midnightMs(BookSums.date(keptFromMs - 1).plusDays(1));
        boolean folded = fromMs < singleFromMs && (summed || isMidnight(fromMs));
        if (!folded && keptFromMs > fromMs) {
            throw Refusals.precondition("the export is incomplete, since forwards of " + BookSums.date(fromMs)
                    + " were deleted meanwhile: export again");
        }
        long endMs = Math.min(toMs, books.entries().timeAfter(fromMs, ROWS).orElse(toMs));
        List<Entry> entries = new ArrayList<>();
        if (folded) {
            Optional<LocalDate> day = books.sums().firstDay(BookSums.date(fromMs - 1).plusDays(1));
            long dayMs = day.map(BookSums::midnightMs).orElse(singleFromMs);
            endMs = Math.max(fromMs + 1, Math.min(Math.min(endMs, singleFromMs), dayMs + BookSums.DAY_MS));
            if (day.isPresent() && dayMs < endMs) {
                books.sums().of(day.get()).forEach(sums -> entries.addAll(ofDay(sums)));
            }
        } else {
            endMs = Math.max(fromMs + 1, Math.min(endMs, tables.history().timeAfter(fromMs, ROWS).orElse(toMs)));
            tables.history().between(fromMs, endMs).forEach(forward -> entries.addAll(ofForward(forward)));
            if (books.retention().keptFromMs() > fromMs) {
                return entries(fromMs, toMs, false);
            }
        }
        entries.addAll(labelled(books.entries().between(fromMs, endMs)));
        entries.removeIf(entry -> entry.msat() == 0);
        entries.sort(Comparator.comparingLong(Entry::atMs));
        return new Slice<>(entries, endMs, folded && !isMidnight(endMs));
    }

    private static boolean isMidnight(long ms) {
        return ms % BookSums.DAY_MS == 0;
    }

    private static List<Entry> ofForward(ForwardingHistory.Forward forward) {
        Account incoming = Account.of(new ChannelRef(forward.incomingChannel()));
        Account outgoing = Account.of(new ChannelRef(forward.outgoingChannel()));
        return List.of(
                Entry.of(forward.resolvedMs(), EntryKind.FORWARD, outgoing, incoming, forward.amountOutMsat(), outgoing,
                        ""),
                Entry.of(forward.resolvedMs(), EntryKind.FORWARD_FEE, Account.INCOME, incoming, forward.feeMsat(),
                        outgoing, ""));
    }

    /** Which channel paid which is not known any more, so they go through the outside and add up to nothing there. */
    private static List<Entry> ofDay(BookSums.Day day) {
        long atMs = BookSums.midnightMs(day.date());
        Account channel = day.account();
        Totals.Flow in = day.totals().in();
        Totals.Flow out = day.totals().out();
        return List.of(
                Entry.of(atMs, EntryKind.FORWARD, channel, Account.OUTSIDE, out.amountMsat(), channel, "")
                        .withMemo("sum of " + out.forwards() + " forwards"),
                Entry.of(atMs, EntryKind.FORWARD_FEE, Account.INCOME, Account.OUTSIDE, out.feeMsat(), channel, "")
                        .withMemo("sum of " + out.forwards() + " forwards"),
                Entry.of(atMs, EntryKind.FORWARD, Account.OUTSIDE, channel, in.amountMsat(), channel, "")
                        .withMemo("sum of " + in.forwards() + " forwards"));
    }

    /** A transaction's label can change, so it is not stored with the entry. */
    private List<Entry> labelled(List<Entry> entries) throws SQLException {
        Map<String, String> labels = new HashMap<>();
        tables.labels().of(entries.stream().filter(entry -> entry.htlc().isEmpty() && !entry.reference().isEmpty())
                        .map(entry -> Bytes32.fromHex(entry.reference()).reversed()).collect(Collectors.toSet()))
                .forEach((txid, label) -> labels.put(txid.reversed().toHex(), label));
        return entries.stream().map(entry -> entry.withMemo(labels.getOrDefault(entry.reference(), entry.memo())))
                .toList();
    }

    Slice<BookSums.Day> days(long fromMs, long toMs) throws SQLException {
        List<BookSums.Day> days = new ArrayList<>();
        LocalDate next = BookSums.date(fromMs);
        while (days.size() < ROWS) {
            Optional<LocalDate> day = tables.books().sums().firstDay(next)
                    .filter(first -> BookSums.midnightMs(first) < toMs);
            if (day.isEmpty()) {
                return new Slice<>(days, toMs, false);
            }
            tables.books().sums().of(day.get()).stream().filter(sums -> !sums.totals().equals(Totals.ZERO))
                    .forEach(days::add);
            next = day.get().plusDays(1);
        }
        return new Slice<>(days, BookSums.midnightMs(next), false);
    }
}
