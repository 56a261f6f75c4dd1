package lnhub.protocol.channel.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.scenarios.CommitmentTable.Publisher;
import lnhub.protocol.channel.scenarios.CommitmentTable.Row;
import lnhub.protocol.channel.scenarios.CommitmentTable.Then;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.EachFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

/** {@link CommitmentTable} on the simulated chain, every row of it, each with a chain of its own. */
@Tag("proof")
class CommitmentTableTest {
    private final CommitmentTable table = new CommitmentTable(() -> new SimLedger(TestNode.HEIGHT));

    /** At every step each side closes, honestly, with what it has. */
    @ParameterizedTest
    @EachFormat
    void currentCommitments(CommitmentFormat format) {
        List<Row> rows = CommitmentTable.everyStep(format, 0, Integer.getInteger("table.stride", 3), 0, Then.ENFORCED);
        assertThat(CommitmentTable.steps(format)).isGreaterThan(100);
        rows.parallelStream().forEach(table::run);
    }

    /** Every commitment that either side ever had. */
    @ParameterizedTest
    @EachFormat
    void oldCommitments(CommitmentFormat format) {
        List<Row> rows = Stream.of(Then.NOTHING, Then.GRABS)
                .flatMap(then -> CommitmentTable.everyCommitment(format, then).stream()).toList();
        assertThat(rows).hasSizeGreaterThan(40).extracting(Row::publisher).contains(Publisher.values());
        rows.parallelStream().forEach(table::run);
    }

    /** The one before the current one, at every step: it may or may not be revoked already. */
    @ParameterizedTest
    @EachFormat
    void previousCommitments(CommitmentFormat format) {
        CommitmentTable.everyStep(format, 3, Integer.getInteger("table.stride", 5), 1, Then.GRABS).parallelStream()
                .forEach(table::run);
    }
}
