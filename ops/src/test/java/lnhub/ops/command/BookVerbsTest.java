package lnhub.ops.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BookVerbsTest extends VerbsFixture {
    @Test
    void aPeriodIncludesItsLastMonth() throws Exception {
        JsonNode report = json("books", "--json", "--from", "1 March 2025", "--to", "2025-04");
        assertThat(report.path("from").asText() + " " + report.path("to").asText()).isEqualTo("2025-03-01 2025-04-30");
        assertThat(report.at("/lines/0/totals/fee_earned_msat").asLong()).isEqualTo(61 * 1_100);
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
    @CsvSource({"books check, 1, wallet", "books check --json, 1, balanced", "books --by color, 2, channel or peer",
        "books --from 3/4/2026, 2, two days", "books export --csv --json, 2, either",
        "deletefwdhistory -f, 2, either --age or --before", "deletefwdhistory -f --age soon, 1, soon",
        "deletefwdhistory -f --age -30d, 0, events_deleted", "deletefwdhistory -f --before 20251231, 2, no plausible",
        "deletefwdhistory -f --before 2025-12-31, 0, events_deleted", "books --to 2026-01-08T09:30, 2, in UTC",
        "listinvoices --creation_date_start 20251231, 2, no plausible"})
    void theExitCodeTellsTheOutcome(String line, int status, String printed) {
        assertThat(run(line.split(" "))).as(err.toString()).isEqualTo(status);
        assertThat(out.toString() + err).contains(printed);
    }
}
