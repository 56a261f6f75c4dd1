package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The child of a heavy commitment outgrows its coin, and gets a large one. With the rest of that in two outputs it
 * would pay less for its own weight than the child before it, and no mempool would take it.
 */
@Tag("proof")
class ChildWithALargerCoinTest {
    private static final int EXPIRY = TestNode.HEIGHT + ChannelPolicy.DEFAULT.fulfillSafetyBlocks();
    private static final int SMALL_HTLCS = 40;
    private static final int ESTIMATE_PER_KW = 5_000;
    /** Only the last step pays it. */
    private static final int SPIKE_PER_KW = 30_500;

    /** @param coinSat beside a large one: too little for the last step, or enough for all */
    @ParameterizedTest
    @ValueSource(longs = {275_000, 300_000})
    void itsLastStepSavesTheHtlc(long coinSat) {
        HubWithOneWallet hub = new HubWithOneWallet();
        hub.earn(1, coinSat);
        hub.earn(1, 3_000_000);
        Pair pair = hub.open(5_000_000);
        pair.pay(pair.alice, 0, 400_000_000, EXPIRY);
        for (int payment = 1; payment <= SMALL_HTLCS; payment++) {
            pair.pay(pair.alice, payment, 1_000_000, EXPIRY + 200);
        }
        pair.exchange();
        hub.close(pair);
        hub.blocksAsk(SPIKE_PER_KW);
        hub.estimates(ESTIMATE_PER_KW);
        hub.learnsPreimage(pair);

        hub.mineUntil(EXPIRY - 1);
        hub.blocksAsk(ESTIMATE_PER_KW);
        hub.mineUntil(EXPIRY);

        assertThat(HubWithOneWallet.isClaimed(pair)).as("in time; refused: %s", hub.chain.book.refused()).isTrue();
        assertThat(hub.chain.book.refused()).isEmpty();
    }
}
