package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The first child of a heavy commitment spends most of the wallet's largest coin, and then fees rise by half and stay.
 * The other coins would pay for that many times over, but a mempool wants more for the child's own weight too.
 */
@Tag("proof")
class ChildThatSmallCoinsDoNotReplaceTest {
    private static final int FORWARDS = 55;
    private static final int CALM_PER_KW = 3_000;
    private static final int SMALL_COINS = 48;

    private final HubWithOneWallet node = new HubWithOneWallet();
    private final int expiry = node.hub.height + 10;

    @ParameterizedTest
    @CsvSource({"4600, 50000, 25000", "8500, 100000, 50000"})
    void largerOnesReplaceIt(int perKw, long largeSat, long coinSat) {
        assertConfirms(perKw, largeSat, coinSat);
    }

    @ParameterizedTest
    @CsvSource({"4600, 50000, 12500", "8500, 100000, 25000"})
    @Tag("found")
    void soDoSmallerOnes(int perKw, long largeSat, long coinSat) {
        assertConfirms(perKw, largeSat, coinSat);
    }

    private void assertConfirms(int perKw, long largeSat, long coinSat) {
        node.hub.policy = Records.with(ChannelPolicy.DEFAULT, "claimReserveSat", 50_000L);
        node.earn(1, largeSat);
        node.earn(SMALL_COINS, coinSat);
        node.blocksAsk(CALM_PER_KW);
        node.readsBlocks = true;
        node.countsCoins = true;
        Pair pair = node.open(8_000_000);
        node.mineUntil(node.hub.height + 1);
        for (int id = 1; id <= FORWARDS; id++) {
            pair.forward(pair.bob, id, 100_000_000, expiry);
        }
        pair.exchange();
        assertThat(pair.bob.commitments().offered().htlcs()).as("paid on").hasSize(FORWARDS);
        node.blocksAsk(perKw);
        node.close(pair);
        node.blocksAsk(perKw * 3 / 2);

        node.mineUntil(expiry + Context.USUAL_CLTV_EXPIRY_DELTA);

        assertThat(HubWithOneWallet.state(pair).facts().spend()).as("the commitment, when the forwards expire"
                + " upstream and the wallet has %d sat", node.hub.walletSat).isPresent();
    }
}
