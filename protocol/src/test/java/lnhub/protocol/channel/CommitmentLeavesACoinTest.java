package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Fees are beyond the wallet for an hour, and fall to 50 satoshi per virtual byte long before the HTLC expires. A
 * commitment of ours that was paid for with all there is confirms in vain then: its HTLC transaction needs a coin, too.
 */
class CommitmentLeavesACoinTest {
    private static final int EXPIRY = TestNode.HEIGHT + ChannelPolicy.DEFAULT.fulfillSafetyBlocks() + 1;
    private static final long RESERVE_SAT = 300_000;
    private static final int AFTERWARDS_PER_KW = 12_500;

    @ParameterizedTest
    @CsvSource({"6, 500", "3, 500", "1, 700"})
    void theHtlcIsClaimedWhenTheStormIsOver(int coins, int satPerVbyte) {
        HubWithOneWallet hub = new HubWithOneWallet();
        hub.earn(coins, RESERVE_SAT / coins);
        hub.blocksAsk(satPerVbyte * 250);
        Pair pair = hub.closedWith(2_000_000, EXPIRY);
        hub.learnsPreimage(pair);
        hub.mineUntil(TestNode.HEIGHT + 6);
        hub.blocksAsk(AFTERWARDS_PER_KW);
        hub.mineUntil(EXPIRY);
        assertThat(HubWithOneWallet.state(pair).spentBy()).isPresent();
        assertThat(HubWithOneWallet.isClaimed(pair))
                .as("claimed, after fees of %d sat", hub.chain.book.feesSat(pair.bob.node)).isTrue();
    }
}
