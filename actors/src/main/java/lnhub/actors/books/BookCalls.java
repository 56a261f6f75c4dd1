package lnhub.actors.books;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import lnhub.actors.Questions;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.persistence.tables.BookChannels;
import lnhub.persistence.tables.BookSums;
import lnhub.persistence.tables.BookSums.Day;
import lnhub.persistence.tables.BookSums.Figures;
import lnhub.persistence.tables.BookTables;
import lnhub.persistence.tables.ForwardingHistory;
import lnhub.protocol.books.Account;
import lnhub.protocol.books.ChannelLabel;
import lnhub.protocol.books.Entry;
import lnhub.protocol.books.Totals;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.VisibleText;

/** Reads the books, after bringing them up to date. Days are in UTC, and a period includes its first and last day. */
public final class BookCalls {
    static final Duration CATCH_UP_WITHIN = Duration.ofSeconds(2);
    static final String BEHIND = "the books are still catching up with the history: ask again in a few minutes";
    /** As in lnd. The fee engine reads the last hour's forwards. */
    public static final Duration LEAST_KEPT = Duration.ofHours(1);
    /** The pages of an export come one after the other, and need not each read all names. */
    private static final Duration NAMES_KEPT = Duration.ofSeconds(10);

    private final ApiServices services;
    private final BookTables books;
    private final Bookkeeper keeper;
    private final Questions blocking;
    private final BookExport export;
    private volatile Names names = new Names(Map.of(), Instant.EPOCH);
    private CompletableFuture<Audit.Result> audit = CompletableFuture.completedFuture(null);

    /** What people know a channel's account by. */
    public record Name(ChannelLabel label, String peerAlias, boolean closed) {
    }

    /**
     * @param accounts those with a balance or a change in the period, and {@link Account#NODE} for all together
     * @param names of all channels that there ever were
     * @param warnings what the figures lack
     */
    public record Report(LocalDate from, LocalDate to, Map<Account, Figures> accounts, Map<Account, Name> names,
            List<String> warnings) {
        public long days() {
            return to.toEpochDay() - from.toEpochDay() + 1;
        }

        public Figures of(Account account) {
            return accounts.getOrDefault(account, Figures.ZERO);
        }
    }

    /**
     * @param nextMs where the next page begins; empty after the last
     * @param summed whether that is inside a day whose forwards were given as sums
     */
    public record Page<T>(List<T> lines, Map<Account, Name> names, OptionalLong nextMs, boolean summed) {
    }

    /** @param busy whether it changed all the time, so that the difference may be of HTLCs in flight */
    public record Difference(Account account, long booksMsat, long realMsat, boolean busy) {
    }

    /** @param differences empty if all accounts agree */
    public record Check(int accounts, List<Difference> differences, Map<Account, Name> names, List<String> warnings) {
    }

    private record Names(Map<Account, Name> byAccount, Instant read) {
    }

    /** @param blocking not the threads of other calls, which would wait for seconds */
    public BookCalls(ApiServices services, Bookkeeper keeper, Questions blocking) {
        this.services = services;
        this.books = services.tables().books();
        this.keeper = keeper;
        this.blocking = blocking;
        this.export = new BookExport(services.tables());
    }

    /** A transaction has its block's time, which may be up to two hours ahead of ours. */
    private LocalDate lastDay() throws SQLException {
        LocalDate today = BookSums.date(keeper.now().ms());
        return books.sums().firstDay(today.plusDays(1)).filter(today.plusDays(1)::equals).orElse(today);
    }

    /** @param from empty: since the first entry. Likewise {@code to}: until today */
    public CompletionStage<Report> report(Optional<LocalDate> from, Optional<LocalDate> to) {
        Refusals.check(from.isEmpty() || to.isEmpty() || !to.get().isBefore(from.get()),
                "the period ends before it begins");
        return blocking.ask(() -> {
            boolean complete = keeper.catchUp(CATCH_UP_WITHIN);
            LocalDate lastDay = lastDay();
            LocalDate last = to.filter(lastDay::isAfter).orElse(lastDay);
            Refusals.check(from.filter(lastDay::isBefore).isEmpty(), "the period begins in the future");
            LocalDate first = from.isPresent() ? from.get()
                    : books.sums().firstDay(LocalDate.EPOCH).filter(last::isAfter).orElse(last);
            Map<Account, Figures> accounts = books.sums().figures(first, last.plusDays(1), Optional.empty());
            return new Report(first, last, accounts, readNames(), warnings(complete));
        });
    }

    private List<String> warnings(boolean complete) throws SQLException {
        List<String> warnings = new ArrayList<>();
        if (!complete) {
            warnings.add(BEHIND);
        }
        if (!services.tables().transactions().areListed()) {
            warnings.add("the wallet is bitcoind's: the books lack its account, and the chain fees that it has paid");
        }
        int unopened = books.backlog().unopened().size();
        if (unopened > 0) {
            warnings.add(unopened + " accounts from an earlier release have no opening balance yet: "
                    + "run hub books check");
        }
        return warnings;
    }

    private Map<Account, Name> readNames() throws SQLException {
        Map<ChannelRef, BookChannels.Summary> channels = books.channels().all();
        Map<PublicKey, Bytes32> aliases = new KnownAliases(services::graph, books.peers())
                .update(channels.values().stream().map(channel -> channel.label().peer()).toList());
        Map<Account, Name> all = new HashMap<>();
        channels.forEach((ref, channel) -> all.put(Account.of(ref), new Name(channel.label(),
                Optional.ofNullable(aliases.get(channel.label().peer())).map(VisibleText::alias).orElse(""),
                channel.ended())));
        names = new Names(all, Instant.now());
        return all;
    }

    /** The node's totals from each of these days until today. */
    public CompletionStage<List<Totals>> totalsSince(List<LocalDate> days) {
        return blocking.ask(() -> {
            keeper.catchUp(Duration.ZERO);
            LocalDate end = lastDay().plusDays(1);
            LocalDate first = books.sums().firstDay(LocalDate.EPOCH).orElse(end).withDayOfMonth(1);
            List<Totals> totals = new ArrayList<>();
            for (LocalDate day : days) {
                totals.add(books.sums().figures(day.isBefore(first) ? first : day, end, Optional.of(Account.NODE))
                        .values().stream().map(Figures::totals).findFirst().orElse(Totals.ZERO));
            }
            return totals;
        });
    }

    /** The days of a short period on which these accounts have changed; {@link Account#NODE} is one too. */
    public CompletionStage<List<Day>> days(Set<Account> accounts, LocalDate from, LocalDate to) {
        return blocking.ask(() -> books.sums().of(accounts, from, to.plusDays(1)));
    }

    /**
     * Some thousand entries in the order of their time. Fails if forwards of a day that was begun have been deleted.
     *
     * @param fromMs a midnight, or where the page before has ended
     * @param toMs exclusive
     * @param summed as the page before has said
     */
    public CompletionStage<Page<Entry>> entries(long fromMs, long toMs, boolean summed) {
        return blocking.ask(() -> {
            requireComplete();
            BookExport.Slice<Entry> slice = export.entries(fromMs, toMs, summed);
            return page(slice, toMs,
                    slice.lines().stream().flatMap(entry -> Stream.of(entry.from(), entry.to(), entry.about())));
        });
    }

    /** The same with one line for each day and account. */
    public CompletionStage<Page<Day>> dailySums(long fromMs, long toMs) {
        return blocking.ask(() -> {
            requireComplete();
            BookExport.Slice<Day> slice = export.days(fromMs, toMs);
            return page(slice, toMs, slice.lines().stream().map(Day::account));
        });
    }

    private void requireComplete() throws SQLException {
        if (!keeper.catchUp(CATCH_UP_WITHIN)) {
            throw Refusals.unavailable(BEHIND);
        }
    }

    private <T> Page<T> page(BookExport.Slice<T> slice, long toMs, Stream<Account> accounts) throws SQLException {
        Names last = names;
        boolean known = last.read().plus(NAMES_KEPT).isAfter(Instant.now())
                && accounts.filter(account -> account.channel().isPresent()).allMatch(last.byAccount()::containsKey);
        return new Page<>(slice.lines(), known ? last.byAccount() : readNames(),
                slice.nextMs() < toMs ? OptionalLong.of(slice.nextMs()) : OptionalLong.empty(), slice.summed());
    }

    /** Takes some seconds if accounts differ, since they may only be changing. */
    public CompletionStage<Check> check() {
        return blocking.ask(() -> null).thenCompose(_ -> audit()).thenCompose(result -> blocking.ask(() ->
                new Check(result.accounts(), result.differences(), readNames(), warnings(true))));
    }

    /** One at a time: each reads every channel and every entry, and a read-only macaroon may ask. */
    private synchronized CompletionStage<Audit.Result> audit() {
        if (audit.isDone()) {
            audit = new Audit(services, keeper, blocking).run().toCompletableFuture();
        }
        return audit.copy();
    }

    /** Books a transaction as the sweep of lnd's wallet, once it has confirmed. */
    public CompletionStage<Void> markImport(Bytes32 txid, long feeSat) {
        return blocking.ask(() -> {
            books.imports().put(txid, feeSat);
            return null;
        });
    }

    /** Takes forwards out of the history, and returns their totals. The books stay as they are. */
    public CompletionStage<ForwardingHistory.Totals> deleteForwards(Instant before) {
        Refusals.check(!before.isAfter(Instant.ofEpochMilli(keeper.now().ms()).minus(LEAST_KEPT).plusSeconds(1)),
                "forwards of the last hour cannot be deleted");
        return blocking.ask(() -> {
            long beforeMs = Math.max(0, before.toEpochMilli());
            ForwardingHistory.Totals gone = services.tables().history().totals(0, beforeMs);
            books.retention().keepFrom(beforeMs);
            return gone;
        });
    }
}
