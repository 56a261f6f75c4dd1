package lnhub.ops.page;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.actors.books.BookCalls;
import lnhub.actors.rpc.ChannelView;
import lnhub.persistence.tables.BookSums;
import lnhub.protocol.books.Account;
import lnhub.protocol.transactions.OutPoint;

/**
 * What the books say of the channels in a period that ends today.
 *
 * @param accounts by each channel's latest funding
 */
public record Earned(BookCalls.Report report, Map<OutPoint, Account> accounts) {
    /** Of the charts, and of the channels in an overview. */
    public static final int DAYS = 14;
    public static final Earned NOTHING =
            of(new BookCalls.Report(LocalDate.EPOCH, LocalDate.EPOCH, Map.of(), Map.of(), List.of()));

    public static Earned of(BookCalls.Report report) {
        Map<OutPoint, Account> accounts = new HashMap<>();
        // An opening that was given up may have named the output of an open channel.
        report.names().forEach((account, name) -> accounts.merge(name.label().funding(), account,
                (first, second) -> name.closed() ? first : second));
        return new Earned(report, accounts);
    }

    public Optional<Account> account(ChannelView channel) {
        return Optional.ofNullable(accounts.get(channel.channelPoint()));
    }

    public BookSums.Figures of(ChannelView channel) {
        return account(channel).map(report::of).orElse(BookSums.Figures.ZERO);
    }
}
