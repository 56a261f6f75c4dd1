package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A child that needs one coin more must pay more for its own weight, or its step comes a block late. */
class ChildWithOneCoinMoreTest {
    private static final int EXPIRY = TestNode.HEIGHT + ChannelPolicy.DEFAULT.fulfillSafetyBlocks();
    private static final long RESERVE_SAT = 300_000;

    @ParameterizedTest
    @CsvSource({"3, 10000", "3, 30000", "6, 10000", "6, 20000"})
    void theMempoolTakesEachReplacement(int coins, int estimatePerKw) {
        HubWithOneWallet hub = new HubWithOneWallet();
        hub.earn(coins, RESERVE_SAT / coins);
        Pair pair = hub.closedWith(400_000, EXPIRY);
        hub.blocksAsk(1_000_000);
        hub.estimates(estimatePerKw);
        hub.learnsPreimage(pair);

        hub.mineUntil(EXPIRY - 2);

        assertThat(HubWithOneWallet.state(pair).claims().getFirst().coins()).hasSizeGreaterThan(1);
        assertThat(hub.chain.book.refused()).isEmpty();
    }
}
