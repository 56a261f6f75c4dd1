package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The peer's shutdown has crossed a fee rate of the hub, Alice. Her database has both shutdowns, but has lost that she
 * revoked her commitment for that rate, and the negotiation. She finds the close in the mempool, where it waits. To the
 * peer the channel is over: he proves nothing any more.
 */
class CloseBehindAForgottenFeeRateTest {
    private final SimLedger ledger = new SimLedger(1_000);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger);
    private Bytes close;

    @BeforeEach
    void closeAndForget() {
        Pair pair = chained.pair;
        End now = pair.alice;
        now.propose(new Update.Fee(2_000));
        now.sign();
        pair.bob.tell(new Command.Close());
        pair.deliver(pair.bob);
        Journal older = now.journal.copy(now.node);
        pair.exchange();
        pair.disconnect();
        ledger.fullBelowPerKw = 10_000;
        chained.bob.react();
        close = ((Closing) pair.bob.state()).transaction();
        now.node.feeratePerKw = 12_000;
        End old = new End(now.node, older, pair.bob.node);
        assertThat(old.state()).isInstanceOf(Normal.class);
        assertThat(old.commitments().localNumber()).isLessThan(now.commitments().localNumber());
        chained.alice = new ChainEnd(old, ledger, chained.book);
        chained.alice.earn(5);
        chained.alice.restart();
        chained.alice.tell(new Command.OutputSpentUnconfirmed(pair.funding, close));
        chained.alice.tell(new Command.Connected(TestNode.FEATURES));
    }

    @Test
    void hisErrorsForADayDoNotHaveTheRevokedCommitmentPublished() {
        chained.alice.tell(new Command.PeerError("unknown channel"));
        chained.alice.end.node.nowMs += Duration.ofDays(1).toMillis();
        chained.alice.tell(new Command.PeerError("unknown channel"));

        requireThatItEndsWithTheClose();
    }

    @Test
    void norDoHisZerosAtOnce() {
        chained.alice.tell(new Command.FromPeer(new ChannelReestablish(
                chained.alice.end.commitments().params().channelId(), 0, 0, Bytes32.ZEROES,
                chained.alice.end.commitments().remote().point(), TlvStream.EMPTY)));

        requireThatItEndsWithTheClose();
    }

    /** He is connected, and has answered. The close pays less than mempools ask for, so her operator ends it. */
    @Test
    void norDoesForceOnceHeWasConnectedAgain() {
        chained.alice.tell(new Command.PeerError("unknown channel"));
        chained.mine(3);
        assertThat(chained.spender()).as("while mempools are full").isEmpty();

        chained.alice.tell(new Command.ForceClose("the close does not confirm"));

        chained.mine(20);
        ledger.fullBelowPerKw = 0;
        chained.mine(300);
        assertThat(chained.gainedSat(chained.bob)).as("what he has got; she has %d sat",
                chained.gainedSat(chained.alice)).isLessThanOrEqualTo(ChainedPair.CAPACITY_SAT / 2);
    }

    @Test
    void norDoesForceAfterAReorganisationAndARestart() {
        ledger.fullBelowPerKw = 0;
        chained.mine(1);
        assertThat(chained.spender()).isPresent();
        chained.bob.mute = true;
        ledger.spike(50_000);
        chained.undo(1);
        chained.alice.restart();

        chained.alice.tell(new Command.ForceClose("the close does not confirm"));

        ledger.spike(0);
        requireThatItEndsWithTheClose();
    }

    /** Her records are those of a hub that has lost nothing and has just restarted: only the close shows the loss. */
    @Test
    void norDoesForceBeforeHeIsConnected() {
        chained.alice.restart();
        chained.alice.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding, close));

        chained.alice.tell(new Command.ForceClose("the close does not confirm"));

        assertThat(chained.alice.end.journal.has(Event.ForceCloseStarted.class)).isFalse();
        requireThatItEndsWithTheClose();
    }

    /** He keeps a close that she has signed, and goes on with a feerate that is not settled. She has lost nothing. */
    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true", "true, true"})
    void aCloseThatHeHasHeldBackIsNoSignOfLoss(boolean restart, boolean inABlock) {
        Pair pair = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(1_000)).pair;
        pair.alice.propose(new Update.Fee(2_000));
        pair.alice.sign();
        pair.bob.tell(new Command.Close());
        pair.deliver(pair.bob);
        // She stops waiting for his revocation, and signs a close. Then it comes.
        for (int minute = 0; minute < 10 && pair.alice.state() instanceof Normal; minute++) {
            pair.alice.node.nowMs += 60_000;
            pair.alice.tell(new Command.PayDebts());
        }
        assertThat(pair.alice.journal.has(Event.ClosingSignedSent.class)).isTrue();
        pair.deliver(pair.alice);
        pair.deliver(pair.alice);
        pair.deliver(pair.bob);
        if (restart) {
            pair.alice.crash();
        }
        assertThat(pair.alice.journal.has(Event.RevocationReceived.class)).isTrue();
        pair.alice.tell(inABlock ? new Command.OutputSpent(pair.funding, close, 1_001, Bytes32.ZEROES)
                : new Command.OutputSpentUnconfirmed(pair.funding, close));
        assertThat(((Live) pair.alice.state()).isLost()).isFalse();

        pair.alice.tell(new Command.ForceClose("the close does not confirm"));

        assertThat(pair.alice.journal.has(Event.ForceCloseStarted.class)).isEqualTo(!inABlock);
    }

    private void requireThatItEndsWithTheClose() {
        chained.mine(20);
        ledger.fullBelowPerKw = 0;
        chained.mine(30);
        assertThat(chained.spender().orElseThrow().txid()).as("what has ended it; the peer has %d sat",
                chained.gainedSat(chained.bob)).isEqualTo(ChainTransaction.parse(close).txid());
    }
}
