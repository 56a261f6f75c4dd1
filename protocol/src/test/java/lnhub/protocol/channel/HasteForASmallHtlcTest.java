package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/**
 * The hub, Bob, learns a preimage in the last blocks of its HTLC, and one block asks for a little more than the
 * estimate. To save that HTLC is not worth half of others, which have a day or more.
 */
class HasteForASmallHtlcTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int ESTIMATE_PER_KW = 2_500;
    private static final long DUE_SAT = 60_000;
    private static final int OTHERS = 20;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(5, 500_000, true), ChannelPolicy.DEFAULT);
    private final ChainEnd hub = chained.bob;

    @Test
    void aCommitmentPaysNoMoreThanIsDue() {
        chained.pair.hold = true;
        chained.pair.pay(hub.end, 2, 4_000_000_000L, EXPIRY + 500);
        chained.payAndPart(1, DUE_SAT * 1000, EXPIRY);
        chained.alice.mute = true;
        chained.mine(EXPIRY - 4 - ledger.height());
        hub.end.node.feeratePerKw = ESTIMATE_PER_KW;
        learnsPreimage(0);
        chained.mine(1);
        oneBlockIsDearer();
        assertThat(chained.spender()).isPresent();
        assertThat(chained.book.feesSat(hub.end.node)).as("fees at 10 sat/vB").isLessThan(DUE_SAT);
    }

    @Test
    void htlcTransactionsPayNoMoreThanIsDue() {
        chained.pair.hold = true;
        for (int payment = 1; payment <= OTHERS; payment++) {
            chained.pair.pay(chained.alice.end, payment, 100_000_000, EXPIRY + 140);
        }
        chained.pair.pay(chained.alice.end, OTHERS + 1, DUE_SAT * 1000, EXPIRY);
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.mute = true;
        chained.mine(EXPIRY - 4 - ledger.height());
        hub.end.node.feeratePerKw = ESTIMATE_PER_KW;
        for (int id = 0; id <= OTHERS; id++) {
            learnsPreimage(id);
        }
        chained.mine(2);
        assertThat(chained.spender()).isPresent();
        long beforeSat = chained.book.feesSat(hub.end.node);
        oneBlockIsDearer();
        assertThat(((OnChain) hub.end.state()).facts().taken().values()).anyMatch(ChainFacts.Taken::preimage);
        assertThat(chained.book.feesSat(hub.end.node) - beforeSat).as("fees at 10 sat/vB").isLessThan(2 * DUE_SAT);
    }

    private void learnsPreimage(int id) {
        hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
    }

    private void oneBlockIsDearer() {
        ledger.fullBelowPerKw = ESTIMATE_PER_KW * 5 / 4;
        assertThat(chained.mine(1)).isEmpty();
        ledger.fullBelowPerKw = 0;
        chained.mine(1);
    }
}
