package lnhub.ops;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.BooksApi;
import lnhub.actors.api.FiguresApi.Figures;
import lnhub.actors.api.NodeApi;
import lnhub.protocol.books.Account;
import lnhub.protocol.books.ChannelLabel;
import lnhub.protocol.books.Entry;
import lnhub.protocol.books.EntryKind;
import lnhub.protocol.books.Totals;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.ChannelRef;

/** Books in which each channel has forwarded once a day, and the higher its number, the more it has paid on chain. */
record FakeBooks(FakeNode node) implements BooksApi {
    static final int CLOSED_CHANNELS = 3;
    private static final long FEE_MSAT = 1_100;

    private static Account account(int number) {
        return Account.of(new ChannelRef(Hashes.sha256(Integer.toString(number).getBytes(StandardCharsets.US_ASCII))));
    }

    private static Totals totals(long days, long chainFeeMsat) {
        return new Totals(0, Totals.Flow.NONE, new Totals.Flow(days, days * 1_000_000, days * FEE_MSAT), 0,
                chainFeeMsat, 0, 0);
    }

    @Override
    public CompletionStage<Report> report(Optional<LocalDate> from, Optional<LocalDate> to) {
        LocalDate last = to.orElse(LocalDate.now(ZoneOffset.UTC));
        LocalDate first = from.orElse(last.minusDays(999));
        long days = last.toEpochDay() - first.toEpochDay() + 1;
        return node.channels().thenApply(open -> {
            Map<Account, Figures> figures = new HashMap<>();
            Map<Account, Name> names = new HashMap<>();
            for (int number = 0; number < open.size() + CLOSED_CHANNELS; number++) {
                boolean closed = number >= open.size();
                NodeApi.Channel channel = closed ? FakeNode.channel(number) : open.get(number);
                figures.put(account(number), new Figures(totals(days, 1_000L * number), 1e9 * days));
                names.put(account(number), new Name(new ChannelLabel(channel.remoteNodeId(), channel.shortChannelId(),
                        channel.channelPoint(), channel.capacitySat()), closed ? "gone" : node.peerAlias, closed));
            }
            figures.put(Account.NODE, figures.values().stream().reduce(Figures.ZERO, Figures::plus));
            return new Report(first, last, figures, names, List.of());
        });
    }

    @Override
    public CompletionStage<List<Totals>> totalsSince(List<LocalDate> days) {
        long today = LocalDate.now(ZoneOffset.UTC).toEpochDay();
        return CompletableFuture.completedFuture(
                days.stream().map(day -> totals(Math.min(1_000, today - day.toEpochDay() + 1), 5_000)).toList());
    }

    @Override
    public CompletionStage<List<Day>> days(Set<Account> accounts, LocalDate from, LocalDate to) {
        return CompletableFuture.completedFuture(from.datesUntil(to.plusDays(1))
                .flatMap(date -> accounts.stream().map(account -> new Day(date, account, totals(1, 0)))).toList());
    }

    /** Two pages of one entry each. */
    @Override
    public CompletionStage<Page<Entry>> entries(long fromMs, long toMs, boolean summed) {
        long atMs = FakeNode.TIME.toEpochMilli();
        Entry entry = Entry.of(Math.max(fromMs, atMs), EntryKind.INVOICE, Account.OUTSIDE, account(0), 7_000,
                account(0), FakeNode.HASH.toHex()).withMemo("tea, \"green\"");
        return report(Optional.empty(), Optional.empty()).thenCompose(all -> node.answer(fromMs + " to " + toMs,
                new Page<>(List.of(entry), all.names(),
                        fromMs > atMs ? OptionalLong.empty() : OptionalLong.of(atMs + 1), true)));
    }

    @Override
    public CompletionStage<Page<Day>> dailySums(long fromMs, long toMs) {
        Day day = new Day(LocalDate.ofInstant(FakeNode.TIME, ZoneOffset.UTC), account(0), totals(1, 300));
        return report(Optional.empty(), Optional.empty())
                .thenApply(all -> new Page<>(List.of(day), all.names(), OptionalLong.empty(), false));
    }

    @Override
    public CompletionStage<Check> check() {
        return node.answer("check", new Check(2, List.of(new Difference(Account.WALLET, 5, 7, true)), Map.of(),
                List.of()));
    }

    @Override
    public CompletionStage<Deleted> deleteForwards(Instant before) {
        return node.answer(before, new Deleted(3, 3 * FEE_MSAT));
    }
}
