package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.EachFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ErrorMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only a backup is left of a channel: the peer is asked to close, and what is ours is taken. Nothing is published. */
class RestoredChannelTest {
    private static final long HALF_SAT = ChainedPair.CAPACITY_SAT / 2;
    private static final int SOON = 300;

    /** Bob has paid alice 500,000 sat so many times. */
    private static ChainedPair open(CommitmentFormat format, int payments) {
        ChainedPair chained = ChainedPair.open(format, new SimLedger(1_000));
        for (int payment = 1; payment <= payments; payment++) {
            chained.pair.pay(chained.pair.bob, payment, 500_000_000, 1_100);
            chained.pair.exchange();
        }
        return chained;
    }

    /** Alice's node begins anew with an empty database and the backup. */
    private static End restore(ChainedPair chained) {
        End before = chained.alice.end;
        ChannelParams params = ((Live) before.state()).funded().params();
        End restored = new End(before.node, new Journal(before.ref, before.node), chained.pair.bob.node);
        chained.alice = new ChainEnd(restored, chained.ledger, chained.book);
        chained.alice.tell(new Command.Restore(params, before.commitments().funding().output(), Optional.empty(), 1));
        return restored;
    }

    private static void requireAllTaken(ChainedPair chained, int payments) {
        chained.mineUntilClosed(chained.alice, SOON);
        assertThat(chained.gainedSat(chained.alice)).as("after %s payments", payments)
                .isEqualTo(HALF_SAT + payments * 500_000L - chained.commitmentFeeSat());
        assertThat(chained.alice.end.journal.has(Event.ForceCloseStarted.class))
                .as("a commitment of ours was published").isFalse();
    }

    @ParameterizedTest
    @EachFormat
    void whatThePeerClosesPaysUs(CommitmentFormat format) {
        for (int payments : new int[] {0, 3}) {
            ChainedPair chained = open(format, payments);
            End alice = restore(chained);
            assertThat(alice.state()).isInstanceOf(DataLost.class);
            alice.tell(new Command.Connected(TestNode.FEATURES));
            assertThat(alice.sent(ChannelReestablish.class)).singleElement()
                    .satisfies(numbers -> assertThat(numbers.nextCommitmentNumber()).isZero());
            alice.tell(new Command.FromPeer(alice.sent(ChannelReestablish.class).getFirst()));
            assertThat(alice.sent(ErrorMessage.class)).hasSize(1);
            chained.alice.restart();
            chained.bob.tell(new Command.ForceClose("the peer asks for it"));
            chained.mine(1);
            assertThat(((OnChain) alice.state()).spend()).hasValueSatisfying(spend ->
                    assertThat(spend).isInstanceOf(FundingSpend.PeersFuture.class));
            requireAllTaken(chained, payments);
        }
    }

    /** The data were lost while our own commitment waited for its delay: its keys follow from the backup. */
    @ParameterizedTest
    @EachFormat
    void whatWeHadClosedPaysUsToo(CommitmentFormat format) {
        for (int payments : new int[] {0, 2}) {
            ChainedPair chained = open(format, payments);
            chained.alice.tell(new Command.ForceClose("test"));
            chained.mine(1);
            restore(chained);
            requireAllTaken(chained, payments);
        }
    }

    /** The HTLC is taken already, and waits for the same delay as the balance, under the same key. */
    @ParameterizedTest
    @CsvSource({"ANCHORS, false", "ANCHORS, true", "STATIC_REMOTE_KEY, false", "STATIC_REMOTE_KEY, true"})
    void whatWeHadTakenBackOnChainPaysUsToo(CommitmentFormat format, boolean lost) {
        ChainedPair chained = ChainedPair.open(format, new SimLedger(1_000), TestWallet.AMPLE, ChannelPolicy.DEFAULT);
        chained.payAndPart(1, 1_000_000_000, 1_060);
        chained.mine(80);
        assertThat(((OnChain) chained.alice.end.state()).facts().taken()).as("what a block has taken back").hasSize(1);
        if (lost) {
            restore(chained);
        }
        chained.mineUntilClosed(chained.alice, 4 * SOON);
        assertThat(chained.gainedSat(chained.alice)).isEqualTo(HALF_SAT - chained.commitmentFeeSat());
    }

    /** The balance is back long ago, and the transaction that takes the HTLCs back still waits for a block. */
    @ParameterizedTest
    @CsvSource({"ANCHORS, false", "ANCHORS, true", "STATIC_REMOTE_KEY, false", "STATIC_REMOTE_KEY, true"})
    void whatWeWereTakingBackOnChainPaysUsToo(CommitmentFormat format, boolean lost) {
        ChainedPair chained = open(format, 0);
        chained.payAndPart(2, 500_000_000, 1_200);
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(1_200 - chained.ledger.height());
        OnChain before = (OnChain) chained.alice.end.state();
        assertThat(before.facts().taken()).as("the balance").hasSize(1);
        assertThat(before.claims()).as("with HTLC transactions").hasSizeGreaterThan(1);
        if (lost) {
            restore(chained);
        }
        chained.mine(1);
        chained.mineUntilClosed(chained.alice, SOON);
        assertThat(chained.gainedSat(chained.alice)).isEqualTo(HALF_SAT - chained.commitmentFeeSat());
    }

    /** We have nothing to take them with, and the peer may never do so. */
    @Test
    void forgottenHtlcsThatNobodyTakesAreWaitedForFourWeeks() {
        ChainedPair chained = open(CommitmentFormat.ANCHORS, 0);
        chained.payAndPart(2, 500_000_000, 1_200);
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(10);
        int closedAt = ((OnChain) chained.alice.end.state()).facts().spend().orElseThrow().height();
        restore(chained);

        chained.mine(closedAt + 28 * 144 - 1 - chained.ledger.height());
        assertThat(chained.alice.end.state()).isInstanceOf(OnChain.class);
        chained.mine(1);
        assertThat(chained.alice.end.state()).isInstanceOf(Closed.class);
    }

    /**
     * Nobody pays for the commitment that we had published before, and mempools drop it. The peer was away and has
     * never seen it: lnd closes only for our numbers.
     */
    @ParameterizedTest
    @CsvSource({"false, 1, 1", "true, 1, 0", "true, 300, 1"})
    void thePeerIsAskedAgainWhenWhatWasSeenToCloseNeverComes(boolean seen, int blocks, int asked) {
        ChainedPair chained = open(CommitmentFormat.ANCHORS, 1);
        Live before = (Live) chained.alice.end.state();
        chained.alice.end.tell(new Command.ForceClose("test"));
        Bytes dropped = ((OnChain) chained.alice.end.state()).transaction().orElseThrow();
        End alice = restore(chained);
        if (seen) {
            chained.alice.tell(new Command.OutputSpentUnconfirmed(before.funded().funding().outPoint(), dropped));
        }
        chained.mine(blocks);
        assertThat(alice.state()).isInstanceOf(DataLost.class);

        alice.tell(new Command.Connected(TestNode.FEATURES));

        assertThat(alice.sent(ChannelReestablish.class)).hasSize(asked);
    }

    /** The peer is back within the day, and its connection lasts for months. */
    @ParameterizedTest
    @CsvSource({"false, 300, 1", "true, 1, 0", "true, 300, 1"})
    void thePeerIsAskedAlsoOverAConnectionThatBeganWhileACloseWasAwaited(boolean seen, int blocks, int asked) {
        ChainedPair chained = open(CommitmentFormat.ANCHORS, 1);
        Live before = (Live) chained.alice.end.state();
        chained.alice.end.tell(new Command.ForceClose("test"));
        Bytes dropped = ((OnChain) chained.alice.end.state()).transaction().orElseThrow();
        End alice = restore(chained);
        if (seen) {
            chained.alice.tell(new Command.OutputSpentUnconfirmed(before.funded().funding().outPoint(), dropped));
        }
        alice.tell(new Command.Connected(TestNode.FEATURES));
        chained.mine(blocks);

        alice.tell(new Command.PayDebts());
        alice.tell(new Command.PayDebts());

        assertThat(alice.state()).isInstanceOf(DataLost.class);
        assertThat(alice.sent(ChannelReestablish.class)).hasSize(asked);
    }

    /** A backup may be older than the close that both sides have agreed on. */
    @ParameterizedTest
    @EachFormat
    void whatWasClosedTogetherIsOver(CommitmentFormat format) {
        ChainedPair chained = open(format, 0);
        chained.pair.alice.tell(new Command.Close());
        chained.pair.exchange();
        chained.ends().forEach(ChainEnd::react);
        chained.mine(1);
        End alice = restore(chained);
        assertThat(((OnChain) alice.state()).spend()).contains(new FundingSpend.MutualClose());
        assertThat(chained.alice.alerts).isEmpty();
        chained.mineUntilClosed(chained.alice, SOON);
    }

    @ParameterizedTest
    @EachFormat
    void aChannelThatIsKnownStaysWhatItIs(CommitmentFormat format) {
        ChainedPair chained = open(format, 0);
        End alice = chained.alice.end;
        ChannelState before = alice.state();
        Command.Restore again = new Command.Restore(((Live) before).funded().params(),
                ((Live) before).funded().funding().output(), Optional.empty(), 1);
        alice.tell(again);
        assertThat(alice.state()).isEqualTo(before);
        End restored = restore(chained);
        ChannelState lost = restored.state();
        chained.alice.tell(again);
        assertThat(restored.state()).isEqualTo(lost);
    }
}
