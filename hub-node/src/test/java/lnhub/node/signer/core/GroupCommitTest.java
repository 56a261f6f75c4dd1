package lnhub.node.signer.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.signer.rules.Row;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.Test;

/** An answer waits for a commit that begins after its decision, and shares it. */
class GroupCommitTest {
    private static final ChannelRef CHANNEL = new ChannelRef(Bytes32.ZEROES);

    private final GroupCommit commits = new GroupCommit();

    @Test
    void whatIsDecidedDuringACommitSharesTheNextOne() throws InterruptedException {
        decide(new Row.Tip(1, Bytes32.ZEROES));
        GroupCommit.Batch first = commits.next().orElseThrow();
        decide();
        decide(new Row.Tip(2, Bytes32.ZEROES), new Row.WalletIndexes(1, 1));

        GroupCommit.Batch second = commits.next().orElseThrow();

        assertThat(first.rows()).containsExactly(new Row.Tip(1, Bytes32.ZEROES));
        assertThat(first.waiting()).hasSize(1);
        assertThat(second.rows()).containsExactly(new Row.Tip(2, Bytes32.ZEROES), new Row.WalletIndexes(1, 1));
        assertThat(second.waiting()).hasSize(2);
    }

    @Test
    void revokedHtlcsAreFoundWhileTheyWaitAndWhileTheyAreWritten() throws InterruptedException {
        decide(new Row.RevokedHtlcs(CHANNEL, List.of(htlc(1, 2), htlc(1, 5))));
        commits.next();
        decide(new Row.RevokedHtlcs(CHANNEL, List.of(htlc(5, 6))),
                new Row.RevokedHtlcs(new ChannelRef(Bytes32.fromHex("01".repeat(32))), List.of(htlc(0, 9))));

        assertThat(commits.revokedHtlcs(CHANNEL, 5)).containsExactly(htlc(1, 5), htlc(5, 6));
    }

    @Test
    void nothingIsWrittenAfterTheEnd() throws InterruptedException {
        decide(new Row.Tip(1, Bytes32.ZEROES));

        commits.end();

        assertThat(commits.next()).isEmpty();
    }

    private void decide(Row... rows) {
        commits.stage(List.of(rows));
        commits.afterCommit(() -> { });
    }

    private static RevokedHtlc htlc(long first, long last) {
        return new RevokedHtlc(Bytes.wrap(new byte[20]), 500, true, first, last);
    }
}
