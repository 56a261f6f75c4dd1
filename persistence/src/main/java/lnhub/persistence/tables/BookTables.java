package lnhub.persistence.tables;

import javax.sql.DataSource;

/** The tables of the books. */
public record BookTables(BookEntries entries, BookSums sums, BookChannels channels, BookMovements movements,
        BookHtlcs htlcs, BookBacklog backlog, HistoryRetention retention, BookPeers peers, BookImports imports) {

    public static BookTables of(DataSource dataSource) {
        return new BookTables(new BookEntries(dataSource), new BookSums(dataSource), new BookChannels(dataSource),
                new BookMovements(dataSource), new BookHtlcs(dataSource), new BookBacklog(dataSource),
                new HistoryRetention(dataSource), new BookPeers(dataSource), new BookImports(dataSource));
    }
}
