package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Fees leap, and estimates follow some blocks later. The child of a commitment has climbed from the old estimate
 * meanwhile: to take the same steps once more from the new one would leave nothing for the HTLC transaction.
 */
class EstimateThatCatchesUpTest {
    private static final int EXPIRY = TestNode.HEIGHT + ChannelPolicy.DEFAULT.fulfillSafetyBlocks();
    private static final long LEAST_RESERVE_SAT = 300_000;
    /** 160 satoshi per virtual byte, at which less than half of the reserve pays for everything. */
    private static final int PER_KW = 40_000;

    @ParameterizedTest
    @ValueSource(ints = {25_000, PER_KW})
    void theBlocksThatAChildHasWaitedAreNotPaidForTwice(int estimatePerKw) {
        HubWithOneWallet hub = new HubWithOneWallet();
        hub.earn(1, LEAST_RESERVE_SAT);
        Pair pair = hub.closedWith(4_000_000, EXPIRY);
        hub.blocksAsk(PER_KW);
        hub.estimates(1_000);
        hub.learnsPreimage(pair);
        hub.mineUntil(TestNode.HEIGHT + 7);
        hub.estimates(estimatePerKw);
        hub.mineUntil(EXPIRY);
        assertThat(HubWithOneWallet.isClaimed(pair)).isTrue();
        assertThat(hub.chain.book.feesSat(pair.bob.node)).isLessThan(LEAST_RESERVE_SAT * 2 / 3);
    }
}
