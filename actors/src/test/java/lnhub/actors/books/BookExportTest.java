package lnhub.actors.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.IntStream;
import lnhub.actors.api.Refused;
import lnhub.actors.directory.Tables;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.BookEntries;
import lnhub.persistence.tables.BookSource;
import lnhub.persistence.tables.BookSums;
import lnhub.persistence.tables.ForwardingHistory;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.books.Account;
import lnhub.protocol.books.Entry;
import lnhub.protocol.books.EntryKind;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One day has a forward and a deposit in each of its first 2,500 milliseconds, which is more than one page. */
class BookExportTest {
    private static final Bytes32 IN = Bytes32.fromHex("11".repeat(32));
    private static final Bytes32 OUT = Bytes32.fromHex("22".repeat(32));
    private static final long DAY_MS = BookSums.midnightMs(LocalDate.of(2026, 1, 20));
    private static final long END_MS = DAY_MS + 2 * BookSums.DAY_MS;
    private static final int COUNT = 2_500;
    private static final long FEE_MSAT = 7;

    @TempDir
    private Path folder;
    private HikariDataSource database;
    private Tables tables;

    @BeforeEach
    void fill() throws SQLException {
        database = JournalConfig.dataSource(JournalConfig.h2(folder), 2);
        Schema.migrate(database);
        tables = Tables.of(database, Runnable::run);
        tables.history().insert(IntStream.range(0, COUNT).mapToObj(n ->
                new ForwardingHistory.Forward(IN, n, OUT, 1_000 + FEE_MSAT, 1_000, DAY_MS + n)).toList());
        tables.books().sums().addForwards(0, DAY_MS + COUNT, tables.history().flows(DAY_MS, DAY_MS + COUNT));
        tables.books().entries().post(List.of(new BookEntries.Posting(BookSource.of(BookSource.Kind.TRANSACTION, IN),
                IntStream.range(0, COUNT).mapToObj(n -> Entry.of(DAY_MS + n, EntryKind.DEPOSIT, Account.OUTSIDE,
                        Account.WALLET, 1, Account.WALLET, "")).toList(), _ -> true)));
    }

    @AfterEach
    void close() {
        database.close();
    }

    @ParameterizedTest
    @CsvSource({"0, 2400", "1, 1000"})
    void isCompleteIfTheDeletionComesFirstOrStaysBehindIt(int afterPages, int deleted) throws SQLException {
        assertThat(exportedMsat(afterPages, deleted)).isEqualTo(COUNT * (FEE_MSAT + 1));
    }

    @Test
    void failsIfTheDeletionOvertakesIt() {
        assertThatThrownBy(() -> exportedMsat(1, 2_400)).isInstanceOf(Refused.class)
                .hasMessageContaining("forwards of 2026-01-20 were deleted meanwhile");
    }

    /** Of fees and deposits. */
    private long exportedMsat(int afterPages, int deleted) throws SQLException {
        long msat = 0;
        BookExport.Slice<Entry> slice = new BookExport.Slice<>(List.of(), DAY_MS, false);
        for (int page = 0; slice.nextMs() < END_MS; page++) {
            if (page == afterPages) {
                tables.books().retention().keepFrom(DAY_MS + deleted);
            }
            slice = new BookExport(tables).entries(slice.nextMs(), END_MS, slice.summed());
            msat += slice.lines().stream().filter(entry -> entry.kind() != EntryKind.FORWARD).mapToLong(Entry::msat)
                    .sum();
        }
        return msat;
    }
}
