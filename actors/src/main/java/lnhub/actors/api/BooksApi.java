package lnhub.actors.api;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import lnhub.protocol.books.Account;
import lnhub.protocol.books.ChannelLabel;
import lnhub.protocol.books.Entry;
import lnhub.protocol.books.Totals;

/** The node's books. Days are in UTC, and a period includes both its first and its last day. */
public interface BooksApi {
    /** @param from empty: since the first entry. Likewise {@code to}: until today */
    CompletionStage<Report> report(Optional<LocalDate> from, Optional<LocalDate> to);

    /** The node's totals from each of these days until today. */
    CompletionStage<List<Totals>> totalsSince(List<LocalDate> days);

    /** The days of a short period on which these accounts have changed; {@link Account#NODE} is one too. */
    CompletionStage<List<Day>> days(Set<Account> accounts, LocalDate from, LocalDate to);

    /**
     * Some thousand entries in the order of their time. Fails if forwards of a day that was begun have been deleted.
     *
     * @param fromMs a midnight, or where the page before has ended
     * @param toMs exclusive
     * @param summed as the page before has said
     */
    CompletionStage<Page<Entry>> entries(long fromMs, long toMs, boolean summed);

    /** The same with one line for each day and account. */
    CompletionStage<Page<Day>> dailySums(long fromMs, long toMs);

    /** Takes some seconds if accounts differ, since they may only be changing. */
    CompletionStage<Check> check();

    /** Takes forwards out of the history, and leaves the books as they are. */
    CompletionStage<Deleted> deleteForwards(Instant before);

    /** What people know a channel's account by. */
    record Name(ChannelLabel label, String peerAlias, boolean closed) {
    }

    /** @param msatDays the sum of the balances at the end of each day */
    record Figures(Totals totals, double msatDays) {
        public static final Figures ZERO = new Figures(Totals.ZERO, 0);
        private static final int YEAR_DAYS = 365;

        public Figures plus(Figures other) {
            return new Figures(totals.plus(other.totals), msatDays + other.msatDays);
        }

        /** Profit over the average balance, for a year; empty if we had no balance. */
        public OptionalDouble yearlyReturn() {
            return msatDays < 1 ? OptionalDouble.empty()
                    : OptionalDouble.of(totals.profitMsat() / msatDays * YEAR_DAYS);
        }
    }

    /**
     * @param accounts those with a balance or a change in the period, and {@link Account#NODE} for all together
     * @param names of all channels that there ever were
     * @param warnings what the figures lack
     */
    record Report(LocalDate from, LocalDate to, Map<Account, Figures> accounts, Map<Account, Name> names,
            List<String> warnings) {
        public long days() {
            return to.toEpochDay() - from.toEpochDay() + 1;
        }

        public Figures of(Account account) {
            return accounts.getOrDefault(account, Figures.ZERO);
        }
    }

    /** One account on one day. */
    record Day(LocalDate date, Account account, Totals totals) {
    }

    /**
     * @param nextMs where the next page begins; empty after the last
     * @param summed whether that is inside a day whose forwards were given as sums
     */
    record Page<T>(List<T> lines, Map<Account, Name> names, OptionalLong nextMs, boolean summed) {
    }

    /** @param busy whether it changed all the time, so that the difference may be of HTLCs in flight */
    record Difference(Account account, long booksMsat, long realMsat, boolean busy) {
    }

    /** @param differences empty if all accounts agree */
    record Check(int accounts, List<Difference> differences, Map<Account, Name> names, List<String> warnings) {
    }

    /** The forwards that the history has lost, and their fees. */
    record Deleted(long forwards, long feeMsat) {
    }
}
