package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A commitment with a large HTLC has time, and has the only coin, when another channel ends with a small one that is
 * due. Blocks ask for 50 satoshi per virtual byte, every 18th takes 20, and the estimates say so. A commitment and its
 * claim cost some 33,000 satoshi in the next block.
 */
@Tag("ci")
class LargeCommitmentThatGaveWayTest {
    private static final int PER_KW = 12_500;
    private static final int CHEAP_PER_KW = 5_000;
    private static final int CHEAP_EVERY = 18;
    private static final int LARGE_IN = 34;
    private static final int START = TestNode.HEIGHT + 1;

    private final HubWithOneWallet node = new HubWithOneWallet();

    @ParameterizedTest
    @CsvSource({"120000, 4", "40000, 4", "50000, 12", "60000, 12"})
    void isLeftItsFee(long coinSat, int smallIn) {
        Pair large = withHtlc(5_000_000, 4_000_000, LARGE_IN);
        Pair small = withHtlc(0, 60_000, smallIn);
        node.earn(1, coinSat);
        node.mineUntil(START);
        node.blocksAsk(PER_KW);
        node.hub.laterPerKw = CHEAP_PER_KW;
        node.hub.laterFrom = CHEAP_EVERY;
        node.close(large);
        node.learnsPreimage(large);
        node.close(small);
        node.learnsPreimage(small);

        mineUntil(LARGE_IN);

        assertThat(HubWithOneWallet.isClaimed(large)).as("the large one is claimed in time").isTrue();
    }

    private Pair withHtlc(long hubSat, long sat, int expiresIn) {
        Pair pair = node.open(hubSat);
        pair.pay(pair.alice, (int) sat, sat * 1000, START + expiresIn);
        pair.exchange();
        return pair;
    }

    private void mineUntil(int last) {
        for (int block = node.chain.ledger.height() + 1 - START; block <= last; block++) {
            node.chain.ledger.fullBelowPerKw = (block % CHEAP_EVERY == 0 ? CHEAP_PER_KW : PER_KW) * 19L / 20;
            node.mineUntil(START + block);
        }
    }
}
