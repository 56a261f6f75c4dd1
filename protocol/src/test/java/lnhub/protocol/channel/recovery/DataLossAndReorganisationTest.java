package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.EachFormat;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * A channel that has learned from the chain that its database is an older one forgets it when a reorganisation removes
 * the peer's commitment, and publishes a revoked one.
 */
class DataLossAndReorganisationTest {
    private final SimLedger ledger = new SimLedger(1_000);

    @ParameterizedTest
    @EachFormat
    void whoKnowsThatItLostDataPublishesNothingAfterAReorganisation(CommitmentFormat format) {
        ChainedPair chained = ChainedPair.open(format, ledger);
        End now = chained.alice.end;
        Journal older = now.journal.copy(now.node);
        for (int payment = 1; payment <= 3; payment++) {
            chained.pair.pay(chained.pair.bob, payment, 500_000_000, 1_100);
            chained.pair.exchange();
        }
        chained.alice = new ChainEnd(new End(now.node, older, chained.pair.bob.node), ledger, chained.book);
        chained.alice.earn(5);
        chained.alice.restart();
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(1);
        assertThat(((OnChain) chained.alice.end.state()).spend()).hasValueSatisfying(spend ->
                assertThat(spend).isInstanceOf(FundingSpend.PeersFuture.class));
        assertThat(chained.alice.alerts).anyMatch(alert -> alert.contains("we have lost data"));
        ChainTransaction theirs = chained.spender().orElseThrow();
        chained.bob.mute = true;
        ledger.forget(theirs.txid());
        chained.undo(1);
        ledger.forget(theirs.txid());
        chained.alice.tell(new Command.NewBlock(ledger.height()));
        chained.bob.mute = false;
        chained.mine(1);
        assertThat(chained.alice.end.journal.has(Event.ForceCloseStarted.class))
                .as("a commitment that may be revoked was published").isFalse();
    }
}
