package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Two commitments are in a block when fees rise. The claim of a large HTLC has time, and has the only coin, when the
 * preimage of a smaller one comes that is due. Every 18th block takes 10 satoshi per virtual byte, the others ask for
 * far more, and the estimates say so.
 */
@Tag("ci")
class LargeClaimThatGaveWayTest {
    private static final int CHEAP_PER_KW = 2_500;
    private static final int CHEAP_EVERY = 18;
    private static final int START = TestNode.HEIGHT + 1;

    private final HubWithOneWallet node = new HubWithOneWallet();
    private Pair large;
    private Pair small;

    /** Half of 2,000,000 satoshi pays for the next block, and 18 blocks are due from the beginning. */
    @ParameterizedTest
    @CsvSource({"2000000, 21", "250000, 18", "250000, 21"})
    void asksAgainOnceItIsDue(long largeSat, int largeIn) {
        begin(3_000_000, largeSat, largeIn, 20_000, 19, 125_000);

        mine(largeIn, 125_000);

        assertThat(HubWithOneWallet.isClaimed(large)).as("claimed in time").isTrue();
    }

    /** The next block costs 200 satoshi per virtual byte: 60,000 satoshi for a claim. */
    @ParameterizedTest
    @CsvSource({"300000, 4", "60000, 4", "100000, 4", "60000, 12"})
    void isLeftItsFee(long coinSat, int smallIn) {
        begin(coinSat, 4_000_000, 60, 200_000, smallIn, 50_000);

        mine(60, 50_000);

        assertThat(HubWithOneWallet.isClaimed(large)).as("claimed in time").isTrue();
    }

    private void begin(long coinSat, long largeSat, int largeIn, long smallSat, int smallIn, int perKw) {
        large = withHtlc(largeSat, largeIn);
        small = withHtlc(smallSat, smallIn);
        node.earn(1, coinSat);
        node.close(large);
        node.close(small);
        node.mineUntil(START);
        assertThat(HubWithOneWallet.state(large).facts().spend()).isPresent();
        assertThat(HubWithOneWallet.state(small).facts().spend()).isPresent();
        node.blocksAsk(perKw);
        node.hub.laterPerKw = CHEAP_PER_KW;
        node.hub.laterFrom = CHEAP_EVERY;
        node.learnsPreimage(large);
        node.learnsPreimage(small);
    }

    private Pair withHtlc(long sat, int expiresIn) {
        Pair pair = node.open(0);
        pair.pay(pair.alice, (int) sat, sat * 1000, START + expiresIn);
        pair.exchange();
        return pair;
    }

    private void mine(int blocks, int perKw) {
        for (int block = 1; block <= blocks; block++) {
            node.chain.ledger.fullBelowPerKw = (block % CHEAP_EVERY == 0 ? CHEAP_PER_KW : perKw) * 19L / 20;
            node.mineUntil(START + block);
        }
    }
}
