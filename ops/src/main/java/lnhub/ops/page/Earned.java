package lnhub.ops.page;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import lnhub.actors.books.BookCalls;
import lnhub.persistence.tables.BookSums;
import lnhub.protocol.books.Account;
import lnhub.protocol.channel.Funded;

/** What the books say of the channels in a period that ends today. */
public record Earned(BookCalls.Report report) {
    /** Of the charts, and of the channels in an overview. */
    public static final int DAYS = 14;
    public static final Earned NOTHING =
            new Earned(new BookCalls.Report(LocalDate.EPOCH, LocalDate.EPOCH, Map.of(), Map.of(), List.of()));

    public BookSums.Figures of(Funded channel) {
        return report.of(Account.of(channel.params().ref()));
    }
}
