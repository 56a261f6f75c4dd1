package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A channel without a balance of the hub's ends with a small HTLC, half of which does not pay for the next block.
 * Blocks ask for 25 satoshi per virtual byte, every 18th takes half of that, and the estimates say so. The wallet has
 * one coin, of many times what all costs.
 */
@Tag("proof")
class CoinBehindASmallHtlcTest {
    private static final long HTLC_SAT = 2_000_000;
    private static final int PER_KW = 6_250;
    private static final int CHEAP_PER_KW = 3_200;
    private static final int CHEAP_EVERY = 18;
    private static final int DUE_IN = 18;

    private final HubWithOneWallet node = new HubWithOneWallet();

    /** Half of 40,000 satoshi does pay for the next block, and what has days gives way. */
    @ParameterizedTest
    @CsvSource({"40000, 19", "12000, 500", "12000, 19", "14000, 19", "12000, 10"})
    void aLargeHtlcGetsTheCoinOfItsCommitment(long smallSat, int smallIn) {
        Pair small = withHtlc(0, smallSat, smallIn);
        Pair due = withHtlc(5_000_000, HTLC_SAT, DUE_IN);
        node.earn(1, 3_000_000);
        feesRise();
        node.close(small);
        node.learnsPreimage(small);

        assertClaimedInTime(due);
    }

    /** The small one's commitment is in a block before fees rise. */
    @ParameterizedTest
    @CsvSource({"40000, 20", "7000, 20", "8000, 20", "9000, 20"})
    void andThatOfItsClaim(long smallSat, int smallIn) {
        Pair small = withHtlc(0, smallSat, smallIn);
        Pair due = withHtlc(5_000_000, HTLC_SAT, DUE_IN + 1);
        node.earn(1, 3_000_000);
        node.close(small);
        node.mineUntil(TestNode.HEIGHT + 1);
        assertThat(HubWithOneWallet.state(small).facts().spend()).isPresent();
        feesRise();
        node.learnsPreimage(small);

        assertClaimedInTime(due);
    }

    /** It pays for a block within 18, whatever it is worth. */
    @ParameterizedTest
    @CsvSource({"8000, 60", "40000, 60", "40000, 500"})
    void andThatOfAClaimThatHasTime(long smallSat, int smallIn) {
        andThatOfItsClaim(smallSat, smallIn);
    }

    private Pair withHtlc(long hubSat, long sat, int expiresIn) {
        Pair pair = node.open(hubSat);
        pair.pay(pair.alice, (int) sat, sat * 1000, TestNode.HEIGHT + expiresIn);
        pair.exchange();
        return pair;
    }

    private void feesRise() {
        node.hub.policy = Records.with(node.hub.policy, "claimReserveSat", 50_000L);
        node.hub.claimSat = 1_500_000;
        node.blocksAsk(PER_KW);
        node.hub.laterPerKw = CHEAP_PER_KW;
        node.hub.laterFrom = CHEAP_EVERY;
    }

    private void assertClaimedInTime(Pair due) {
        node.close(due);
        node.learnsPreimage(due);
        Random timers = new Random(1);
        for (int block = 1; block <= DUE_IN; block++) {
            node.chain.ledger.fullBelowPerKw = (block % CHEAP_EVERY == 0 ? CHEAP_PER_KW : PER_KW) * 19L / 20;
            node.shuffle(timers);
            node.mineUntil(node.chain.ledger.height() + 1);
        }
        assertThat(HubWithOneWallet.isClaimed(due)).as("claimed in time").isTrue();
    }
}
