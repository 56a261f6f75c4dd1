package lnhub.protocol.channel.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import lnhub.protocol.channel.kit.ChainFault;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.scenarios.CommitmentTable;
import lnhub.protocol.channel.scenarios.CommitmentTable.Row;
import lnhub.protocol.channel.scenarios.CommitmentTable.Then;
import lnhub.protocol.channel.scenarios.OnChainCases;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.EachFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** Rows of {@link CommitmentTable} fail when a node does not do what it must on chain. */
@Tag("ci")
class PlantedChainFaultTest {
    private static List<Row> rows(CommitmentFormat format, Then then) {
        List<Row> rows = new ArrayList<>(CommitmentTable.everyCommitment(format, then));
        // The later ones have HTLCs in them.
        rows.removeIf(row -> row.back() == 0 || row.back() % 3 != 0);
        return rows;
    }

    private static long noticed(ChainFault fault, List<Row> rows) {
        CommitmentTable table = new CommitmentTable(() -> new SimLedger(TestNode.HEIGHT), fault);
        return rows.parallelStream().filter(row -> isNoticed(table, row)).count();
    }

    private static boolean isNoticed(CommitmentTable table, Row row) {
        try {
            table.run(row);
            return false;
        } catch (AssertionError seen) {
            return true;
        }
    }

    /** The rows below fail for their fault only. */
    @ParameterizedTest
    @EachFormat
    void nothingIsNoticedWhereNothingIsWrong(CommitmentFormat format) {
        assertThat(noticed(ChainFault.NONE, rows(format, Then.GRABS))).isZero();
    }

    @ParameterizedTest
    @EachFormat
    void secondStagesThatGoUnpunished(CommitmentFormat format) {
        assertThat(noticed(ChainFault.DEAF_TO_SECOND_STAGES, rows(format, Then.GRABS))).isPositive();
    }

    @ParameterizedTest
    @EachFormat
    void penaltiesThatComeTooLate(CommitmentFormat format) {
        assertThat(noticed(ChainFault.LATE, rows(format, Then.GRABS))).isPositive();
    }

    @ParameterizedTest
    @EachFormat
    void preimagesThatAreNotUsed(CommitmentFormat format) {
        List<Row> rows = CommitmentTable.everyStep(format, 60, 20, 0, Then.ENFORCED);
        assertThat(noticed(ChainFault.NO_PREIMAGES, rows)).isPositive();
    }

    private static OnChainCases cases(ChainFault fault) {
        return new OnChainCases(new SimLedger(TestNode.HEIGHT), fault);
    }

    @ParameterizedTest
    @EachFormat
    void revokedHtlcsThatAreLost(CommitmentFormat format) {
        assertThatThrownBy(() -> cases(ChainFault.NO_REVOKED_HTLCS)
                .aCheatersCommitmentHasHtlcsThatAreInTheStore(format)).isInstanceOf(AssertionError.class);
    }

    /** With anchors its next child would take the commitment along. */
    @Test
    void whatIsForgottenAndNotPublishedAgain() {
        assertThatThrownBy(() -> cases(ChainFault.NEVER_AGAIN)
                .aChainThatForgetsWhatWasPublishedIsToldAgain(CommitmentFormat.STATIC_REMOTE_KEY))
                .isInstanceOf(AssertionError.class).hasMessageContaining("has not ended");
    }
}
