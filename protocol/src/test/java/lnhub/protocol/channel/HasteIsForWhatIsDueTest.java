package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Fees rise for what somebody else could take, and with the blocks that have passed over it in the mempool. */
class HasteIsForWhatIsDueTest {
    private static final int EXPIRY = TestNode.HEIGHT + 30;
    private static final int CALM_PER_KW = 1_000;
    private static final int STORM_PER_KW = 125_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger);

    private void mempoolAsks(int perKw) {
        ledger.crash();
        ledger.spike(perKw);
        chained.pair.alice.node.mempoolMinimum = perKw;
        chained.pair.alice.node.feeratePerKw = Math.max(perKw, CALM_PER_KW);
    }

    private long feesSat() {
        return chained.book.feesSat(chained.pair.alice.node);
    }

    /** Half of the HTLC does not bring its claim into the mempool, for days. Then all is over within a block. */
    @Test
    void aClaimThatNoMempoolHadRoomForPaysLittleWhenThereIs() {
        chained.payAndPart(1, 50_000_000, EXPIRY);
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(EXPIRY - ledger.height());
        mempoolAsks(STORM_PER_KW);
        chained.mine(40);
        long beforeSat = feesSat();
        mempoolAsks(253);
        chained.mine(7);
        assertThat(chained.alice.outcomes).as("the HTLC is taken back").hasSize(1);
        assertThat(feesSat() - beforeSat).isLessThan(2_500);
    }

    /** Blocks ask for more than the estimates say, so the commitment waits. Only 400 satoshi are late by that. */
    @Test
    void aTinyHtlcThatIsDueDoesNotSpendTheBalanceOnHaste() {
        chained.payAndPart(1, 400_000, EXPIRY);
        chained.bob.mute = true;
        chained.pair.alice.node.feeratePerKw = 5_000;
        ledger.fullBelowPerKw = FeePolicy.HIGHEST_PER_KW;
        chained.mine(60);
        ledger.fullBelowPerKw = 0;
        chained.mine(1);
        assertThat(chained.spender()).isPresent();
        assertThat(feesSat()).as("about what the next block is said to cost").isLessThan(15_000);
    }

    /** Half of the HTLC does not pay for a commitment that is so heavy: the balance adds what the next block costs. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOperatorWhoHastensWhatIsDueDoesNotMakeItPayLess(boolean hastens) {
        chained.pair.hold = true;
        chained.pair.pay(chained.pair.alice, 100, 260_000_000, EXPIRY);
        chained.payAndPart(100, 30_000_000, EXPIRY + 100);
        chained.alice.mute = true;
        chained.mine(EXPIRY - 10 - ledger.height());
        chained.pair.bob.node.dayPerKw = CALM_PER_KW;
        chained.pair.bob.node.feeratePerKw = 5_000;
        ledger.fullBelowPerKw = 9_500;
        chained.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(100)), Optional.empty()));
        chained.bob.tell(new Command.ForceClose("test"));
        if (hastens) {
            chained.bob.tell(new Command.Hasten(10_000, 50_000));
        }
        chained.pair.bob.node.feeratePerKw = 10_000;
        chained.mine(9);
        assertThat(((OnChain) chained.bob.end.state()).facts().taken().values()).anyMatch(ChainFacts.Taken::preimage);
    }
}
