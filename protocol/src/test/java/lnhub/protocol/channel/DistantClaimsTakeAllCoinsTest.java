package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The wallet has what reference.conf keeps, in three coins. Many HTLCs whose preimages the hub knows have a week left,
 * and fees are five times what they are within a day. At the rate for the next 18 blocks their claim wants more than
 * there is, gets all coins, pays what they give, and waits: there is none for a large HTLC that is due. At the rate for
 * a day, as before, one coin was enough. The hub is Bob.
 */
@Tag("proof")
class DistantClaimsTakeAllCoinsTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 60;
    private static final int DISTANT = 239;
    private static final long DISTANT_SAT = 16_000;
    private static final long LARGE_SAT = 800_000;
    /** Below 10 sat/vB, where FeePolicy.highestPerKw lets everything pay. */
    private static final int BLOCKS_ASK_PER_KW = 2_400;

    @Test
    void whatIsDueFindsACoin() {
        SimLedger ledger = new SimLedger(HEIGHT);
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(3, 100_000, true),
                ChannelPolicy.DEFAULT);
        chained.pair.hold = true;
        chained.pair.pay(chained.pair.alice, 1, LARGE_SAT * 1000, EXPIRY);
        for (int payment = 2; payment <= 1 + DISTANT; payment++) {
            chained.pair.pay(chained.pair.alice, payment, DISTANT_SAT * 1000, EXPIRY + 1_000);
        }
        chained.pair.exchange();
        assertThat(chained.pair.bob.commitments().received().htlcs()).hasSize(1 + DISTANT);
        chained.pair.disconnect();
        chained.alice.mute = true;
        chained.bob.end.node.feeratePerKw = BLOCKS_ASK_PER_KW;
        chained.bob.end.node.dayPerKw = 500;
        // That chain takes transactions for heavier than they are.
        ledger.fullBelowPerKw = BLOCKS_ASK_PER_KW * 3 / 4;
        for (int id = 1; id <= DISTANT; id++) {
            chained.bob.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)),
                    Optional.empty()));
        }
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(20);
        assertThat(((OnChain) chained.bob.end.state()).facts().spend()).as("our commitment in a block").isPresent();
        chained.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        chained.mine(EXPIRY - ledger.height());
        assertThat(((OnChain) chained.bob.end.state()).facts().taken().values())
                .as("what the hub has taken before the peer can; refused: %s", chained.book.refused())
                .anyMatch(taken -> taken.created().filter(output -> output.amountSat() == LARGE_SAT).isPresent());
    }
}
