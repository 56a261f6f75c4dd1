package lnhub.protocol.channel.opening;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.AwaitingSignature;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/**
 * The database of the hub, Alice, has lost funding_signed, and her peer closes the channel while she is down. Its
 * funding output is then as absent from the chain as one that was never published.
 */
class ClosedBeforeItsSignatureWasMissedTest {
    private final SimLedger ledger = new SimLedger(1_000);
    private final ChainedPair chained = ChainedPair.unconfirmed(CommitmentFormat.ANCHORS, ledger);

    @Test
    void whatThePeersCommitmentPaysUsIsClaimed() {
        End before = chained.alice.end;
        chained.alice.publish(List.of(((Live) before.state()).funded().fundingTx().orElseThrow()));
        chained.pair.disconnect();
        Journal older = before.journal.copy(before.node);
        older.forgetLast();
        chained.alice = new ChainEnd(new End(before.node, older, chained.bob.end.node), ledger, chained.book);
        chained.alice.asleepUntil = Integer.MAX_VALUE;
        chained.mine(1);
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(3);
        assertThat(chained.spender()).isPresent();
        chained.alice.startAfterOutage();
        assertThat(chained.alice.end.state()).isInstanceOf(AwaitingSignature.class);
        chained.alice.tell(new Command.FundingFound(false));
        chained.mine(30);
        assertThat(chained.gainedSat(chained.alice)).isGreaterThan(ChainedPair.CAPACITY_SAT * 99 / 100);
    }
}
