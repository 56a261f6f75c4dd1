package lnhub.ops.command;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.ops.access.ServerAccess;
import lnhub.ops.api.Rpcs;
import lnhub.ops.hubrpc.BooksDay;
import lnhub.ops.hubrpc.BooksEntry;
import lnhub.ops.hubrpc.BooksGrpc;
import lnhub.ops.hubrpc.ExportBooksResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BookVerbsTest extends VerbsFixture {
    /** The entries have two pages, and the days one. */
    @Override
    void register(Rpcs rpcs, ServerAccess access) {
        rpcs.immediate(BooksGrpc.getExportBooksMethod(), request -> request.getDaily()
                ? ExportBooksResponse.newBuilder().addDays(BooksDay.getDefaultInstance()).build()
                : ExportBooksResponse.newBuilder().addEntries(BooksEntry.newBuilder().setMemo("tea, \"green\""))
                        .setNextPage(request.getPage() == 0 ? 7 : 0).build());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            books --from 1-March-2025 --to 2025-04  | BooksReport from: '2025-03-01' to: '2025-04-30'
            deletefwdhistory -f --age -30d          | DeleteForwardingHistory delete_before_duration: '-30d'
            deletefwdhistory -f --before 2025-12-31 | DeleteForwardingHistory delete_before_time: 1767139200
            """)
    void sends(String line, String requests) {
        assertSends(line, requests);
    }

    @Test
    void anExportHasAllPagesUnderOneHead() throws Exception {
        assertThat(run("books", "export", "--csv")).isZero();
        assertThat(out.toString().lines()).hasSize(3).startsWith(BookCsv.ENTRIES).last().asString()
                .endsWith(",\"tea, \"\"green\"\"\"");
        assertThat(json("books", "export", "--json").path("entries")).hasSize(2);
        assertThat(run("books", "export", "--daily")).isZero();
        assertThat(out.toString().lines()).hasSize(2).startsWith(BookCsv.DAYS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            alice       | "alice"
            =1+1        | "'=1+1"
            @SUM(A1)    | "'@SUM(A1)"
            007         | "'007"
            March 5     | "'March 5"
            a;=1        | "a;'=1"
            """)
    void textStaysTextInASpreadsheet(String text, String cell) {
        assertThat(BookCsv.text(text)).isEqualTo(cell);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            books check        | CheckBooks balanced: true accounts: 2                 | 0 | all 2 accounts agree
            books check        | CheckBooks differences { account { name: 'wallet' } } | 1 | wallet: the books have
            books check --json | CheckBooks                                            | 1 | "balanced": false
            """)
    void prints(String line, String responses, int status, String printed) {
        assertPrints(line, responses, status, printed);
    }

    @ParameterizedTest
    @CsvSource({"books --by color, channel or peer", "books --from 3/4/2026, two days",
        "books --to 2026-01-08T09:30, in UTC", "books export --csv --json, either",
        "deletefwdhistory -f, either --age or --before", "deletefwdhistory -f --before 20251231, no plausible"})
    void refuses(String line, String cause) {
        assertUsageError(line, cause);
    }
}
