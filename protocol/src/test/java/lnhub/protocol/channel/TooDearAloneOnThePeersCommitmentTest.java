package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/**
 * The hub, Bob, knows the preimages of many HTLCs on the peer's commitment. Blocks ask for 500 sat/vB, and the estimate
 * says so. Half of their worth pays for that in one transaction, but not in one for each. The peer chooses when he
 * closes.
 */
class TooDearAloneOnThePeersCommitmentTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int HTLCS = 30;
    private static final long HTLC_SAT = 130_000;
    private static final int STORM_PER_KW = 125_000;

    @Test
    void theyAreTakenTogetherWhileThereIsTime() {
        assertThat(lostSat(25)).isZero();
    }

    @Test
    void andSoTheyAreWhenTheyAreDue() {
        assertThat(lostSat(19)).as("what the peer can take back").isZero();
    }

    private static long lostSat(int blocksLeft) {
        SimLedger ledger = new SimLedger(TestNode.HEIGHT);
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, TestWallet.AMPLE,
                ChannelPolicy.DEFAULT);
        ChainEnd hub = chained.bob;
        chained.payAndPart(HTLCS, HTLC_SAT * 1000, EXPIRY);
        for (int id = 0; id < HTLCS; id++) {
            hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
        }
        chained.mine(EXPIRY - blocksLeft - ledger.height());
        chained.alice.tell(new Command.ForceClose("test"));
        chained.alice.mute = true;
        hub.end.node.feeratePerKw = STORM_PER_KW;
        chained.mine(1);
        ledger.fullBelowPerKw = STORM_PER_KW;
        chained.mine(EXPIRY - ledger.height());
        return !(hub.end.state() instanceof OnChain state) ? 0
                : ChainClaims.of(state, hub.end.node.signer(hub.end.ref)).orElseThrow().open().stream()
                        .filter(claim -> claim.kind() == Claim.Kind.HTLC_PREIMAGE).mapToLong(Claim::amountSat).sum();
    }
}
