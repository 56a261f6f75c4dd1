package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Two claims give their coins back in a spike, and stay in the mempool. When it is over the first gets its small coin
 * again and the large one, and is replaced with the large one alone. Nothing spends the small one then. The other,
 * which it pays for, cannot wait until a block has the first.
 */
class CoinThatAReplacementLeftTest {
    private static final int EXPIRY = TestNode.HEIGHT + 20;
    private static final int FIRST_PER_KW = 32_000;
    private static final int SPIKE_PER_KW = 380_000;
    private static final int LATER_PER_KW = 40_000;

    private final HubWithOneWallet hub = new HubWithOneWallet();

    @Test
    void paysForTheHtlcOfAnotherChannel() {
        hub.earn(2, 40_000);
        hub.earn(1, 300_000);
        Pair first = hub.closedWith(170_000, EXPIRY + 3);
        Pair due = hub.closedWith(290_000, EXPIRY);
        hub.mineUntil(EXPIRY - 5);
        hub.blocksAsk(FIRST_PER_KW);
        hub.learnsPreimage(first);
        hub.learnsPreimage(due);
        hub.blocksAsk(SPIKE_PER_KW);
        hub.mineUntil(EXPIRY - 2);
        hub.estimates(LATER_PER_KW);
        hub.mineUntil(EXPIRY - 1);
        hub.blocksAsk(LATER_PER_KW);
        hub.mineUntil(EXPIRY);

        assertThat(HubWithOneWallet.isClaimed(first)).isTrue();
        assertThat(HubWithOneWallet.isClaimed(due)).as("claimed before the peer can take it back").isTrue();
    }
}
