package lnhub.actors.books;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import lnhub.actors.Questions;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.AwakeChannels;
import lnhub.actors.services.Refusals;
import lnhub.persistence.tables.BookBacklog;
import lnhub.persistence.tables.BookChannels;
import lnhub.persistence.tables.BookEntries;
import lnhub.persistence.tables.BookSource;
import lnhub.persistence.tables.BookTables;
import lnhub.persistence.tables.ForwardingHistory;
import lnhub.protocol.books.Account;
import lnhub.protocol.books.ChannelAccount;
import lnhub.protocol.books.Entry;
import lnhub.protocol.books.EntryKind;
import lnhub.protocol.channel.Live;
import lnhub.protocol.units.ChannelRef;

/**
 * One comparison of the books with the real balances. The two cannot be read at one moment, so an account that differs
 * is read again each second, until it agrees or has stood still for a while. Such a difference is the opening balance
 * of an account from an earlier release, once; any other is reported and never booked.
 */
final class Audit {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final int STILL_SAMPLES = 5;
    private static final int MOST_SAMPLES = 20;
    private static final int OPENED_AT_ONCE = 200;

    private final ApiServices services;
    private final BookTables books;
    private final Bookkeeper keeper;
    private final Questions blocking;
    private final Set<Account> agreed = new HashSet<>();
    private final Map<Account, Differing> differing = new HashMap<>();

    /** @param revision of its channel's state; 0 for another account */
    private record Sample(BookEntries.Balance books, long realMsat, long revision) {
        boolean agrees() {
            return books.byEntriesMsat() == realMsat && books.bySumsMsat() == realMsat;
        }
    }

    /** @param times in a row that it was the same */
    private record Differing(Sample sample, int times) {
        boolean isStill() {
            return times >= STILL_SAMPLES;
        }
    }

    /** @param accounts how many were compared */
    record Result(int accounts, List<BookCalls.Difference> differences) {
    }

    Audit(ApiServices services, Bookkeeper keeper, Questions blocking) {
        this.services = services;
        this.books = services.tables().books();
        this.keeper = keeper;
        this.blocking = blocking;
    }

    /** Fails with UNAVAILABLE while channels are loading, or the books are far behind. */
    CompletionStage<Result> run() {
        return run(1);
    }

    private CompletionStage<Result> run(int number) {
        return AwakeChannels.inEveryProcess(services).thenCompose(channels -> walletMsat()
                .thenCompose(wallet -> blocking.ask(() -> compare(channels, wallet)))).thenCompose(done -> {
                    if (done || number == MOST_SAMPLES) {
                        return CompletableFuture.completedFuture(result());
                    }
                    return CompletableFuture.supplyAsync(() -> number + 1, CompletableFuture.delayedExecutor(
                            PAUSE.toMillis(), TimeUnit.MILLISECONDS)).thenCompose(this::run);
                });
    }

    /** Empty for bitcoind's wallet, whose transactions the node does not have. */
    private CompletionStage<Optional<Long>> walletMsat() {
        return blocking.ask(services.tables().transactions()::areListed).thenCompose(listed -> listed
                ? ConfirmedCoins.msat(services).thenApply(Optional::of)
                : CompletableFuture.completedFuture(Optional.empty()));
    }

    /** @return whether another sample would tell nothing new */
    private boolean compare(List<ShownChannel> shown, Optional<Long> walletMsat) throws SQLException {
        List<RealBalances.Channel> channels = stored(shown);
        if (!keeper.catchUp(BookCalls.CATCH_UP_WITHIN)) {
            throw Refusals.unavailable(BookCalls.BEHIND);
        }
        Map<Account, Long> real = new HashMap<>(RealBalances.of(channels, books, keeper.chain()));
        walletMsat.ifPresent(msat -> real.put(Account.WALLET, msat));
        Map<Account, BookEntries.Balance> booked = books.entries().balances();
        Set<Account> unopened = books.backlog().unopened();
        Map<Account, Long> revisions = new HashMap<>();
        channels.forEach(channel -> revisions.put(Account.of(channel.account().ref()), channel.revision()));
        for (Account account : Stream.of(real.keySet(), booked.keySet()).flatMap(Set::stream).distinct().toList()) {
            if (!agreed.contains(account) && (walletMsat.isPresent() || !account.equals(Account.WALLET))) {
                note(account, new Sample(booked.getOrDefault(account, BookEntries.Balance.ZERO),
                        real.getOrDefault(account, 0L), revisions.getOrDefault(account, 0L)));
            }
        }
        open(unopened);
        return differing.values().stream().allMatch(Differing::isStill);
    }

    private void note(Account account, Sample sample) {
        if (sample.agrees()) {
            agreed.add(account);
            differing.remove(account);
        } else {
            differing.merge(account, new Differing(sample, 1),
                    (last, next) -> last.sample().equals(sample) ? new Differing(sample, last.times() + 1) : next);
        }
    }

    /** Stores what the channels are about to store themselves, so that it is no difference. */
    private List<RealBalances.Channel> stored(List<ShownChannel> shown) throws SQLException {
        Map<ChannelRef, BookChannels.Summary> known = books.channels().all();
        List<RealBalances.Channel> channels = new ArrayList<>();
        List<ForwardingHistory.Forward> forwards = new ArrayList<>();
        for (ShownChannel each : shown) {
            if (each.state() instanceof Live live && !live.funded().awaitsFunding()) {
                ChannelAccount account = ChannelAccount.of(live, services.channels().keys().apply(each.ref()));
                if (!known.containsKey(each.ref()) || !known.get(each.ref()).has(account)) {
                    books.channels().put(account, each.revision(), false, keeper.now());
                }
                live.funded().debts().history().values().stream().map(ForwardingHistory.Forward::of)
                        .forEach(forwards::add);
                channels.add(new RealBalances.Channel(live, account, each.revision()));
            }
        }
        services.tables().history().insert(forwards);
        return channels;
    }

    /** An account that agrees gets no entry, and can get none later. One that was opened is compared again. */
    private void open(Set<Account> unopened) throws SQLException {
        List<BookEntries.Posting> postings = new ArrayList<>();
        for (Account account : unopened) {
            Optional<Differing> difference = Optional.ofNullable(differing.get(account));
            if (difference.map(Differing::isStill).orElse(true)) {
                differing.computeIfPresent(account, (_, still) -> new Differing(still.sample(), 0));
                postings.add(new BookEntries.Posting(new BookSource(BookSource.Kind.OPENING_BALANCE, account.id()),
                        difference.map(Differing::sample).map(sample -> Entry.of(keeper.now().ms(),
                                EntryKind.OPENING_BALANCE, Account.OPENING_BALANCE, account,
                                sample.realMsat() - sample.books().byEntriesMsat(), account, "")).stream().toList(),
                        BookBacklog.opening(account)));
            }
        }
        for (int from = 0; from < postings.size(); from += OPENED_AT_ONCE) {
            books.entries().post(postings.subList(from, Math.min(postings.size(), from + OPENED_AT_ONCE)));
        }
    }

    private Result result() {
        return new Result(agreed.size() + differing.size(), differing.entrySet().stream().map(each -> {
            Sample sample = each.getValue().sample();
            long booksMsat = sample.books().byEntriesMsat() != sample.realMsat() ? sample.books().byEntriesMsat()
                    : sample.books().bySumsMsat();
            return new BookCalls.Difference(each.getKey(), booksMsat, sample.realMsat(), !each.getValue().isStill());
        }).sorted(Comparator.comparing(difference -> difference.account().toString())).toList());
    }
}
