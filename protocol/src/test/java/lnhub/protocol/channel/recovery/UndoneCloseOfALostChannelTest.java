package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.EachFormat;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * The hub, Alice, has lost data, and the peer has closed and is gone for good. The block with his commitment is undone
 * while mempools are too full for it. She has nothing else that could ever end the channel.
 */
class UndoneCloseOfALostChannelTest {
    private static final long HALF_SAT = ChainedPair.CAPACITY_SAT / 2;
    private static final int FULL_MEMPOOL_PER_KW = 50_000;

    private final SimLedger ledger = new SimLedger(1_000);

    @ParameterizedTest
    @EachFormat
    void whatThePeerHadPublishedIsPublishedAgainAfterARestoration(CommitmentFormat format) {
        ChainedPair chained = ChainedPair.open(format, ledger);
        End before = chained.alice.end;
        End restored = new End(before.node, new Journal(before.ref, before.node), chained.pair.bob.node);
        chained.alice = new ChainEnd(restored, ledger, chained.book);
        chained.alice.tell(new Command.Restore(before.commitments().params(), before.commitments().funding().output(),
                Optional.empty(), 1));
        if (!format.funderPaysFee()) {
            chained.alice.earn(1);
            chained.alice.tell(new Command.FundingDeep(chained.pair.scid));
        }
        theBalanceComesBack(chained);
    }

    @ParameterizedTest
    @EachFormat
    void andAfterAnOlderDatabase(CommitmentFormat format) {
        ChainedPair chained = ChainedPair.open(format, ledger);
        chained.pair.disconnect();
        chained.alice.tell(new Command.DeclareLost("the database was restored from an older backup"));
        theBalanceComesBack(chained);
    }

    @ParameterizedTest
    @EachFormat
    void andWhereHisCommitmentIsLaterThanAllSheKnows(CommitmentFormat format) {
        ChainedPair chained = ChainedPair.open(format, ledger);
        End now = chained.alice.end;
        Journal older = now.journal.copy(now.node);
        chained.pair.pay(chained.pair.bob, 1, 100_000_000);
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice = new ChainEnd(new End(now.node, older, chained.pair.bob.node), ledger, chained.book);
        chained.alice.earn(format.funderPaysFee() ? 0 : 1);
        chained.alice.restart();
        theBalanceComesBack(chained);
    }

    private void theBalanceComesBack(ChainedPair chained) {
        long beforeSat = chained.gainedSat(chained.alice);
        chained.bob.tell(new Command.ForceClose("the peer asks for it"));
        chained.mine(1);
        assertThat(chained.spender()).as("his commitment").isPresent();
        chained.bob.mute = true;
        ledger.spike(FULL_MEMPOOL_PER_KW);
        chained.undo(1);
        chained.mine(3);
        assertThat(chained.spender()).as("while mempools are full").isEmpty();
        chained.alice.restart();
        ledger.spike(0);

        chained.mine(300);

        assertThat(chained.gainedSat(chained.alice) - beforeSat).as("what she has got of her balance")
                .isGreaterThan(HALF_SAT - 50_000);
        assertThat(chained.alice.end.journal.has(Event.ForceCloseStarted.class))
                .as("a commitment of hers was published").isFalse();
    }
}
