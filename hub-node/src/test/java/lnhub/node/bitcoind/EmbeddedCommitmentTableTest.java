package lnhub.node.bitcoind;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import lnhub.protocol.channel.scenarios.CommitmentTable;
import lnhub.protocol.channel.scenarios.CommitmentTable.Row;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The cases of BOLT 5 on the embedded chain: a sample of each kind. */
@Tag("proof")
class EmbeddedCommitmentTableTest {
    private static final int OF_EACH_KIND = 5;

    private static EmbeddedLedger ledger;
    private final CommitmentTable table = new CommitmentTable(() -> ledger);

    @BeforeAll
    static void start() throws IOException {
        ledger = new EmbeddedLedger();
    }

    @AfterAll
    static void stop() {
        ledger.close();
    }

    static List<Row> rows() {
        return CommitmentFormat.ALL.stream().flatMap(format -> Stream.of(
                CommitmentRows.current(format), CommitmentRows.previous(format),
                CommitmentRows.grabbed(format), CommitmentRows.abandoned(format)))
                .flatMap(rows -> CommitmentRows.sample(rows, OF_EACH_KIND).stream()).toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("rows")
    void everySatoshiIsWhereItBelongs(Row row) {
        CommitmentRows.run(table, row);
    }
}
