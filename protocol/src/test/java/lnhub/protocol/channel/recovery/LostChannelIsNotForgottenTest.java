package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.UnaryOperator;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The database is of the hour in which a peer's channel waited for its funding, and a pruned bitcoind cannot tell where
 * that is. The peer closes as it was asked to: whatever becomes of that block, the channel was funded.
 */
class LostChannelIsNotForgottenTest {
    private static final int TWO_WEEKS = 2016;
    private static final long PAID_SAT = 500_000;
    private static final int SOON = 300;

    private final SimLedger ledger = new SimLedger(1_000);
    private Journal older;

    private void open(Pair pair) {
        pair.negotiate(CommitmentFormat.ANCHORS, ChainedPair.CAPACITY_SAT, 0, UnaryOperator.identity());
        pair.exchange();
        pair.fund();
        pair.exchange();
        older = pair.bob.journal.copy(pair.bob.node);
        pair.alice.tell(new Command.FundingDeep(pair.scid));
        pair.bob.tell(new Command.FundingDeep(pair.scid));
        pair.exchange();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatThePeersCommitmentPaysUsIsTaken(boolean reorganised) {
        ChainedPair chained = ChainedPair.open(ledger, TestWallet.AMPLE, TestNode.shortDelay(), this::open);
        chained.pair.pay(chained.pair.alice, 1, PAID_SAT * 1000, 1_100);
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.mine(TWO_WEEKS);
        chained.bob = new ChainEnd(new End(chained.pair.bob.node, older, chained.pair.alice.node), ledger,
                chained.book);
        chained.bob.tell(new Command.DeclareLost("an older backup"));
        chained.bob.restart();
        chained.alice.tell(new Command.ForceClose("the peer asks for it"));
        chained.mine(1);
        if (reorganised) {
            closeOneBlockLater(chained);
        }
        chained.mineUntilClosed(chained.bob, SOON);
        chained.mine(10);
        assertThat(chained.spender()).isPresent();
        assertThat(chained.gainedSat(chained.bob)).isEqualTo(PAID_SAT);
    }

    private void closeOneBlockLater(ChainedPair chained) {
        Bytes32 close = chained.spender().orElseThrow().txid();
        chained.alice.mute = true;
        chained.undo(1);
        ledger.forget(close);
        chained.mine(1);
        assertThat(chained.spender()).isEmpty();
        chained.alice.mute = false;
    }
}
