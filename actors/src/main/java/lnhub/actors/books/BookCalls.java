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
import lnhub.actors.api.BooksApi;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.persistence.tables.BookChannels;
import lnhub.persistence.tables.BookSums;
import lnhub.persistence.tables.BookTables;
import lnhub.persistence.tables.ForwardingHistory;
import lnhub.protocol.books.Account;
import lnhub.protocol.books.Entry;
import lnhub.protocol.books.Totals;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.VisibleText;

/** Answers from the books, after bringing them up to date. */
public final class BookCalls implements BooksApi {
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

    @Override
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
            Map<Account, Figures> accounts = new HashMap<>();
            books.sums().figures(first, last.plusDays(1), Optional.empty()).forEach((account, figures) ->
                    accounts.put(account, new Figures(figures.totals(), figures.msatDays())));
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
        Map<PublicKey, Bytes32> aliases = new KnownAliases(services.network().graph(), books.peers())
                .update(channels.values().stream().map(channel -> channel.label().peer()).toList());
        Map<Account, Name> all = new HashMap<>();
        channels.forEach((ref, channel) -> all.put(Account.of(ref), new Name(channel.label(),
                Optional.ofNullable(aliases.get(channel.label().peer())).map(VisibleText::alias).orElse(""),
                channel.ended())));
        names = new Names(all, Instant.now());
        return all;
    }

    @Override
    public CompletionStage<List<Totals>> totalsSince(List<LocalDate> days) {
        return blocking.ask(() -> {
            keeper.catchUp(Duration.ZERO);
            LocalDate end = lastDay().plusDays(1);
            LocalDate first = books.sums().firstDay(LocalDate.EPOCH).orElse(end).withDayOfMonth(1);
            List<Totals> totals = new ArrayList<>();
            for (LocalDate day : days) {
                totals.add(books.sums().figures(day.isBefore(first) ? first : day, end, Optional.of(Account.NODE))
                        .values().stream().map(BookSums.Figures::totals).findFirst().orElse(Totals.ZERO));
            }
            return totals;
        });
    }

    @Override
    public CompletionStage<List<Day>> days(Set<Account> accounts, LocalDate from, LocalDate to) {
        return blocking.ask(() -> days(books.sums().of(accounts, from, to.plusDays(1))));
    }

    private static List<Day> days(List<BookSums.Day> rows) {
        return rows.stream().map(row -> new Day(row.date(), row.account(), row.totals())).toList();
    }

    @Override
    public CompletionStage<Page<Entry>> entries(long fromMs, long toMs, boolean summed) {
        return blocking.ask(() -> {
            requireComplete();
            BookExport.Slice<Entry> slice = export.entries(fromMs, toMs, summed);
            return page(slice.lines(), slice, toMs,
                    slice.lines().stream().flatMap(entry -> Stream.of(entry.from(), entry.to(), entry.about())));
        });
    }

    @Override
    public CompletionStage<Page<Day>> dailySums(long fromMs, long toMs) {
        return blocking.ask(() -> {
            requireComplete();
            BookExport.Slice<BookSums.Day> slice = export.days(fromMs, toMs);
            return page(days(slice.lines()), slice, toMs, slice.lines().stream().map(BookSums.Day::account));
        });
    }

    private void requireComplete() throws SQLException {
        if (!keeper.catchUp(CATCH_UP_WITHIN)) {
            throw Refusals.unavailable(BEHIND);
        }
    }

    private <T> Page<T> page(List<T> lines, BookExport.Slice<?> slice, long toMs, Stream<Account> accounts)
            throws SQLException {
        Names last = names;
        boolean known = last.read().plus(NAMES_KEPT).isAfter(Instant.now())
                && accounts.filter(account -> account.channel().isPresent()).allMatch(last.byAccount()::containsKey);
        return new Page<>(lines, known ? last.byAccount() : readNames(),
                slice.nextMs() < toMs ? OptionalLong.of(slice.nextMs()) : OptionalLong.empty(), slice.summed());
    }

    @Override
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

    @Override
    public CompletionStage<Deleted> deleteForwards(Instant before) {
        Refusals.check(!before.isAfter(Instant.ofEpochMilli(keeper.now().ms()).minus(LEAST_KEPT).plusSeconds(1)),
                "forwards of the last hour cannot be deleted");
        return blocking.ask(() -> {
            long beforeMs = Math.max(0, before.toEpochMilli());
            ForwardingHistory.Totals gone = services.tables().history().totals(0, beforeMs);
            books.retention().keepFrom(beforeMs);
            return new Deleted(gone.forwards(), gone.feeMsat());
        });
    }
}
