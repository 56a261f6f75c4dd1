package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The database of the hub, Alice, is an older one, with an HTLC that was settled since. The only sign of that is the
 * close that both have agreed on afterwards: the peer does not speak of the channel any more.
 */
class ForgottenCloseTest {
    private static final int EXPIRY = 1_030;
    private final SimLedger ledger = new SimLedger(1_000);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger);

    /** @param shuttingDown whether the database knows both shutdowns */
    private Bytes closeAndForget(boolean shuttingDown) {
        End now = chained.alice.end;
        chained.pair.hold = true;
        chained.pair.pay(now, 1, 100_000_000, EXPIRY);
        chained.pair.exchange();
        if (shuttingDown) {
            now.tell(new Command.Close());
            chained.pair.exchange();
        }
        Journal older = now.journal.copy(now.node);
        chained.pair.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        chained.pair.exchange();
        now.tell(new Command.Close());
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.bob.react();
        now.node.feeratePerKw = 12_000;
        chained.alice = new ChainEnd(new End(now.node, older, chained.pair.bob.node), ledger, chained.book);
        chained.alice.earn(5);
        chained.alice.restart();
        return ((Closing) chained.bob.end.state()).transaction();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whoHasSeenItInTheMempoolDoesNotOutbidItWithARevokedCommitment(boolean shuttingDown) {
        ledger.fullBelowPerKw = 10_000;
        Bytes close = closeAndForget(shuttingDown);
        chained.alice.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding, close));
        chained.alice.restart();
        chained.mine(EXPIRY + 20 - ledger.height());
        ledger.fullBelowPerKw = 0;
        requireThatItEndsWith(close);
    }

    @Test
    void norDoesWhoHasSeenItInABlockThatIsUndone() {
        Bytes close = closeAndForget(false);
        chained.mine(1);
        ledger.fullBelowPerKw = 10_000;
        chained.undo(1);
        chained.mine(EXPIRY + 20 - ledger.height());
        ledger.fullBelowPerKw = 0;
        requireThatItEndsWith(close);
    }

    private void requireThatItEndsWith(Bytes close) {
        chained.mine(30);
        assertThat(chained.spender().orElseThrow().txid()).as("what has ended it; the peer has %d sat",
                chained.gainedSat(chained.bob)).isEqualTo(ChainTransaction.parse(close).txid());
        assertThat(chained.alice.end.state()).isInstanceOf(Closed.class);
    }
}
