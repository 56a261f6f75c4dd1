package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.CommitmentTransactions;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;

/**
 * The wallet's only coin pays for the peer's commitment, which is in the mempool. While the hub is stopped bitcoind
 * loses its mempool, and the peer is gone too: now the hub's own commitment needs that coin. The hub is Bob.
 */
class StrandedCoinTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 60;
    private static final int DEAR_PER_KW = 3_000;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(1, 200_000, true), ChannelPolicy.DEFAULT);

    @Test
    void aCoinForACommitmentThatNobodyHasAnyMorePaysForOurs() {
        payForThePeers();
        ledger.crash();
        chained.bob.restart();
        assertClaimedInTime();
    }

    /** Too late for the wallet, which frees by itself what nobody has asked for in six blocks. */
    @Test
    void alsoWhenFeesHaveRisenDuringAnOutage() {
        payForThePeers();
        chained.bob.asleepUntil = Integer.MAX_VALUE;
        ledger.fullBelowPerKw = 2 * DEAR_PER_KW;
        chained.bob.end.node.feeratePerKw = 2 * DEAR_PER_KW;
        chained.mine(EXPIRY - 5 - ledger.height());
        ledger.crash();
        chained.bob.startAfterOutage();
        assertClaimedInTime();
    }

    private void payForThePeers() {
        chained.payAndPart(1, 4_000_000_000L, EXPIRY);
        ledger.fullBelowPerKw = DEAR_PER_KW;
        chained.bob.end.node.feeratePerKw = DEAR_PER_KW;
        Bytes peers = CommitmentTransactions.signedLocal(chained.pair.alice.commitments(),
                chained.pair.alice.node.signer(chained.pair.alice.ref));
        assertThat(ledger.publish(List.of(peers))).isEmpty();
        chained.alice.mute = true;
        chained.bob.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding, peers));
        chained.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        chained.bob.tell(new Command.ForceClose("test"));
        assertThat(chained.bob.keptForFees()).hasSize(1);
    }

    private void assertClaimedInTime() {
        chained.mine(EXPIRY - ledger.height());
        assertThat(((OnChain) chained.bob.end.state()).facts().taken()).as("when the HTLC expires").isNotEmpty();
    }
}
