package lnhub.protocol.channel.opening;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/**
 * The database of the hub, Alice, has lost funding_signed, and her bitcoind its mempool. She gives the channel up, but
 * miners still have its funding. All that is left of it is an earlier backup.
 */
class FundedAfterItsSignatureWasMissedTest {
    private final SimLedger ledger = new SimLedger(1_000);
    private final ChainedPair chained = ChainedPair.unconfirmed(CommitmentFormat.ANCHORS, ledger);

    @Test
    void itsBackupBringsItBack() {
        Funded saved = ((Live) chained.alice.end.state()).funded();
        Command.Restore backup = new Command.Restore(saved.params(), saved.funding().output(), Optional.empty(),
                saved.openedAtHeight());
        giveUpWithoutTheSignature();
        chained.bob.publish(List.of(saved.fundingTx().orElseThrow()));
        chained.mine(1);
        chained.bob.tell(new Command.ForceClose("Alice knows nothing of it"));
        chained.mine(3);
        assertThat(chained.spender()).isPresent();
        chained.alice.tell(backup);
        chained.mine(30);
        assertThat(chained.gainedSat(chained.alice)).isGreaterThan(ChainedPair.CAPACITY_SAT * 99 / 100);
        assertThat(chained.alice.end.journal.replay()).isEqualTo(chained.alice.end.state());
    }

    private void giveUpWithoutTheSignature() {
        End before = chained.alice.end;
        chained.pair.disconnect();
        Journal older = before.journal.copy(before.node);
        older.forgetLast();
        chained.alice = new ChainEnd(new End(before.node, older, chained.bob.end.node), ledger, chained.book);
        chained.alice.startAfterOutage();
        chained.alice.tell(new Command.CaughtUp(ledger.height()));
        chained.alice.tell(new Command.FundingFound(false));
        assertThat(chained.alice.end.state()).isInstanceOf(Closed.class);
    }
}
