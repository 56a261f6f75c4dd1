package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/**
 * A claim of the hub's, Bob's, was refused and has given its coin back, which something else has spent. The coin that
 * is left pays for half of the HTLCs. No mempool can have the old claim any more: it need not be outbid.
 */
class SmallerCoinAfterASpentOneTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int HTLCS = 20;
    private static final int PER_KW = 2_200;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(1, 40_000, true), ChannelPolicy.DEFAULT);

    @Test
    void itSavesWhatItPaysFor() {
        PublishedClaim claim = closeAndClaim();
        ledger.crash();
        chained.bob.tell(new Command.ClaimRefused(claim.txid()));
        chained.bob.pay(claim.coins().getFirst());
        chained.mine(() -> leavesOneCoinOf(18_000));
        chained.mine(EXPIRY - ledger.height());

        assertThat(state().facts().taken().values().stream().filter(ChainFacts.Taken::preimage).count())
                .as("HTLCs that were saved").isGreaterThanOrEqualTo(8);
    }

    private void leavesOneCoinOf(long coinSat) {
        chained.bob.earn(1, coinSat);
        chained.bob.end.node.mempoolMinimum = 1_500;
        ledger.fullBelowPerKw = PER_KW * 3 / 4;
    }

    private PublishedClaim closeAndClaim() {
        chained.payAndPart(HTLCS, 50_000_000, EXPIRY);
        chained.alice.mute = true;
        for (int id = 0; id < HTLCS; id++) {
            chained.bob.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)),
                    Optional.empty()));
        }
        chained.bob.tell(new Command.ForceClose("the peer is silent"));
        chained.mine(() -> chained.bob.end.node.feeratePerKw = PER_KW);
        return state().claims().getFirst();
    }

    private OnChain state() {
        return (OnChain) chained.bob.end.state();
    }
}
