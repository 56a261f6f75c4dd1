package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Channels close in one block, each with an HTLC that is due. The wallet has a coin for each, and enough for all fees.
 * Blocks ask for half as much again as the estimate. Where nearly all of it is in one coin, they take turns with that
 * and its change, and there is no time for each to find out anew that the estimate is too low: the blocks say so.
 */
@Tag("proof")
class UnevenCoinsForManyChannelsTest {
    private static final int EXPIRY = TestNode.HEIGHT + 19;
    private static final long HTLC_SAT = 1_000_000;

    @ParameterizedTest
    @CsvSource({"14, 12500, 100000", "20, 12500, 100000", "20, 25000, 200000"})
    void coinsOfOneSizeSaveAll(int channels, int perKw, long meanSat) {
        assertAllAreClaimed(channels, perKw, meanSat, meanSat, false);
        assertAllAreClaimed(channels, perKw, meanSat, meanSat, true);
    }

    @ParameterizedTest
    @CsvSource({"14, 12500, 100000, 10000", "20, 12500, 100000, 10000", "20, 25000, 200000, 20000"})
    void soDoesTheSameSumInOneLargeCoinAndSmallOnes(int channels, int perKw, long meanSat, long smallSat) {
        assertAllAreClaimed(channels, perKw, meanSat, smallSat, true);
    }

    private static void assertAllAreClaimed(int channels, int perKw, long meanSat, long smallSat,
            boolean readsBlocks) {
        HubWithOneWallet hub = new HubWithOneWallet();
        hub.readsBlocks = readsBlocks;
        hub.earn(channels - 1, smallSat);
        hub.earn(1, channels * meanSat - (channels - 1) * smallSat);
        hub.blocksAsk(perKw);
        hub.chain.ledger.fullBelowPerKw = perKw * 3L / 2;
        List<Pair> pairs = new ArrayList<>();
        for (int channel = 1; channel <= channels; channel++) {
            hub.estimates(1_000);
            Pair pair = hub.open(5_000_000);
            pair.pay(pair.alice, channel, HTLC_SAT * 1000, EXPIRY);
            pair.exchange();
            pairs.add(pair);
        }
        hub.estimates(perKw);
        for (Pair pair : pairs) {
            hub.close(pair);
            hub.learnsPreimage(pair);
        }

        hub.mineUntil(EXPIRY - 1);

        assertThat(pairs.stream().filter(pair -> !HubWithOneWallet.isClaimed(pair)).count() * HTLC_SAT)
                .as("what peers can take back; fees were %d sat, and the wallet has %s",
                        hub.chain.book.feesSat(hub.hub), hub.chain.book.unspentSat(hub.hub.coinScript()).values())
                .isZero();
    }
}
