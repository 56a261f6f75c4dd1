package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A commitment with an HTLC of 4,000,000 satoshi has time, and has the only coin. Its preimage comes when other
 * channels have ended with small HTLCs that are due. Blocks ask for 50 sat/vB, every 18th takes 20.
 */
class LatePreimageThatGaveWayTest {
    private static final int PER_KW = 12_500;
    private static final int CHEAP_PER_KW = 5_000;
    private static final int CHEAP_EVERY = 18;
    private static final int LARGE_IN = 34;
    private static final int START = TestNode.HEIGHT + 1;

    private final HubWithOneWallet node = new HubWithOneWallet();
    private int payments;

    @ParameterizedTest
    @Tag("found")
    @CsvSource({"120000, 4, 1", "120000, 3, 1", "120000, 4, 5"})
    void alsoWhereItGaveWayBeforeThePreimageCame(long coinSat, int channels, int preimageAfter) {
        itsHtlcIsClaimed(coinSat, channels, preimageAfter);
    }

    @ParameterizedTest
    @CsvSource({"120000, 4, 0", "120000, 0, 1", "600000, 4, 1"})
    void itsHtlcIsClaimed(long coinSat, int channels, int preimageAfter) {
        Pair large = withHtlc(5_000_000, 4_000_000, LARGE_IN);
        List<Pair> small = Stream.generate(() -> withHtlc(0, 60_000, 12)).limit(channels).toList();
        node.earn(1, coinSat);
        node.mineUntil(START);
        node.blocksAsk(PER_KW);
        node.hub.laterPerKw = CHEAP_PER_KW;
        node.hub.laterFrom = CHEAP_EVERY;
        node.close(large);
        small.forEach(node::close);

        for (int block = 1; block <= LARGE_IN; block++) {
            if (block == preimageAfter + 1) {
                node.learnsPreimage(large);
            }
            if (block == 1) {
                small.forEach(node::learnsPreimage);
            }
            node.chain.ledger.fullBelowPerKw = (block % CHEAP_EVERY == 0 ? CHEAP_PER_KW : PER_KW) * 19L / 20;
            node.mineUntil(START + block);
        }

        assertThat(HubWithOneWallet.isClaimed(large)).as("claimed in time").isTrue();
    }

    private Pair withHtlc(long hubSat, long sat, int expiresIn) {
        Pair pair = node.open(hubSat);
        pair.pay(pair.alice, ++payments, sat * 1000, START + expiresIn);
        pair.exchange();
        return pair;
    }
}
