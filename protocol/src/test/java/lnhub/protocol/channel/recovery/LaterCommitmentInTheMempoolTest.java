package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.OnChain;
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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The database of the hub, Alice, is an older one. The only sign of it is the commitment with which the peer has
 * closed, and that waits in the mempool while blocks are full. An HTLC that was settled long ago seems to expire.
 */
class LaterCommitmentInTheMempoolTest {
    private static final int EXPIRY = 1_030;

    private final SimLedger ledger = new SimLedger(1_000);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger);
    private Bytes later;

    @BeforeEach
    void thePeerClosesWithWhatTheHubHasForgotten() {
        End now = chained.alice.end;
        chained.pair.hold = true;
        chained.pair.pay(now, 1, 100_000_000, EXPIRY);
        chained.pair.exchange();
        Journal older = now.journal.copy(now.node);
        chained.pair.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        chained.pair.exchange();
        chained.pair.disconnect();
        ledger.fullBelowPerKw = 10_000;
        chained.bob.tell(new Command.ForceClose("test"));
        later = ((OnChain) chained.bob.end.state()).transaction().orElseThrow();
        now.node.feeratePerKw = 12_000;
        chained.alice = new ChainEnd(new End(now.node, older, chained.pair.bob.node), ledger, chained.book);
        chained.alice.earn(5);
        chained.alice.restart();
    }

    @Test
    void whoHasSeenItDoesNotOutbidItWithARevokedOne() {
        chained.alice.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding, later));
        chained.alice.restart();
        requireThatTheBalanceComesBack();
    }

    @Test
    void whoSeesItAfterClosingPublishesNoMore() {
        chained.alice.mute = true;
        chained.alice.tell(new Command.ForceClose("test"));
        chained.alice.mute = false;
        chained.alice.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding, later));
        chained.alice.restart();
        requireThatTheBalanceComesBack();
    }

    private void requireThatTheBalanceComesBack() {
        long coinsSat = chained.gainedSat(chained.alice);
        chained.mine(EXPIRY + 20 - ledger.height());
        ledger.fullBelowPerKw = 0;
        chained.mine(30);
        assertThat(chained.gainedSat(chained.alice) - coinsSat).as("what the hub has got; the peer has %d sat",
                chained.gainedSat(chained.bob)).isGreaterThan(4_800_000);
        assertThat(chained.spender().orElseThrow().txid()).isEqualTo(ChainTransaction.parse(later).txid());
    }
}
