package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * A claim that has waited asks for enough to replace itself, and may get into a block without what it got for that. The
 * wallet frees such coins by itself only after six blocks: the HTLC of another channel has fewer left.
 */
class CoinThatAClaimDidNotSpendTest {
    private static final int EXPIRY = TestNode.HEIGHT + 40;
    private static final int STORM_PER_KW = 38_000;

    private final HubWithOneWallet hub = new HubWithOneWallet();

    @Test
    void isFreeOnceABlockHasTheClaim() {
        hub.earn(1, 50_000);
        hub.earn(1, 250_000);
        Pair first = hub.closedWith(1_000_000, EXPIRY + 40);
        Pair due = hub.closedWith(4_000_000, EXPIRY);
        hub.mineUntil(EXPIRY - 7);
        hub.blocksAsk(STORM_PER_KW);
        hub.learnsPreimage(first);
        hub.chain.ledger.fullBelowPerKw = 2 * STORM_PER_KW;
        hub.mineUntil(EXPIRY - 6);
        hub.blocksAsk(STORM_PER_KW);
        hub.mineUntil(EXPIRY - 5);
        assertThat(HubWithOneWallet.isClaimed(first)).isTrue();
        hub.learnsPreimage(due);
        hub.mineUntil(EXPIRY);
        assertThat(HubWithOneWallet.isClaimed(due)).as("claimed before the peer can take it back").isTrue();
    }
}
