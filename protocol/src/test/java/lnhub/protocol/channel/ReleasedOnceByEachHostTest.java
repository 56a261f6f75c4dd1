package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The watcher says that a channel has caught up after each look-up, and each HTLC transaction leads to one. */
class ReleasedOnceByEachHostTest {
    private static final int EXPIRY = TestNode.HEIGHT + 30;

    private final HubWithOneWallet node = new HubWithOneWallet();

    @Test
    void aLaterLookUpGivesNothingBackAgain() {
        Pair pair = node.open(5_000_000);
        pair.pay(pair.alice, 1, 2_000_000_000L, EXPIRY);
        pair.exchange();
        node.earn(1, 3_000_000);
        node.blocksAsk(12_000);
        node.comesBackToSilentPeers(EXPIRY - 7, () -> { });
        node.mineUntil(EXPIRY - 3);
        assertThat(HubWithOneWallet.isClaimed(pair)).isTrue();
        node.tell(pair, new Command.CaughtUp(node.hub.height));

        pair.bob.tell(new Command.CaughtUp(node.hub.height));

        assertThat(pair.bob.effects).noneMatch(Effect.ReleaseCoins.class::isInstance);
    }
}
