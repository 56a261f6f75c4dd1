package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A commitment with 4,000,000 satoshi in HTLCs has time, and has the only coin, which pays for it and its claims. Other
 * channels end with small HTLCs that are due. Blocks ask for 50 satoshi per virtual byte, every 18th takes 20, and the
 * estimates say so.
 */
@Tag("proof")
class GivingWayToManyTest {
    private static final long LARGE_SAT = 4_000_000;
    private static final int PER_KW = 12_500;
    private static final int CHEAP_PER_KW = 5_000;
    private static final int CHEAP_EVERY = 18;
    private static final int SMALL_IN = 12;
    private static final int LARGE_IN = 34;
    private static final int START = TestNode.HEIGHT + 1;

    private final HubWithOneWallet node = new HubWithOneWallet();
    private int payments;

    @ParameterizedTest
    @CsvSource({"120000, 1", "300000, 3", "120000, 3", "120000, 4"})
    void itKeepsItsCoinHoweverManyChannelsLackOne(long coinSat, int channels) {
        Pair large = withHtlcs(5_000_000, 1, LARGE_SAT, LARGE_IN);
        end(coinSat, large, Stream.generate(() -> withHtlcs(0, 1, 60_000, SMALL_IN)).limit(channels).toList());

        assertThat(claimed(large)).as("large ones that are claimed in time").isOne();
    }

    @ParameterizedTest
    @CsvSource({"80000, 1, 20", "400000, 1, 20", "250000, 8, 1", "250000, 1, 20", "150000, 8, 1"})
    void andHoweverManyHtlcsTheyHave(long coinSat, int largeOnes, int smallOnes) {
        Pair large = withHtlcs(5_000_000, largeOnes, LARGE_SAT / largeOnes, LARGE_IN);
        end(coinSat, large, List.of(withHtlcs(0, smallOnes, smallOnes == 1 ? 100_000 : 30_000, SMALL_IN)));

        assertThat(claimed(large)).as("large ones that are claimed in time").isEqualTo(largeOnes);
    }

    private Pair withHtlcs(long hubSat, int htlcs, long sat, int expiresIn) {
        Pair pair = node.open(hubSat);
        for (int htlc = 0; htlc < htlcs; htlc++) {
            pair.pay(pair.alice, ++payments, sat * 1000, START + expiresIn);
        }
        pair.exchange();
        return pair;
    }

    private void end(long coinSat, Pair large, List<Pair> small) {
        node.earn(1, coinSat);
        node.mineUntil(START);
        node.blocksAsk(PER_KW);
        node.hub.laterPerKw = CHEAP_PER_KW;
        node.hub.laterFrom = CHEAP_EVERY;
        Stream.concat(Stream.of(large), small.stream()).forEach(pair -> {
            node.close(pair);
            node.learnsPreimage(pair);
        });
        for (int block = 1; block <= LARGE_IN; block++) {
            node.chain.ledger.fullBelowPerKw = (block % CHEAP_EVERY == 0 ? CHEAP_PER_KW : PER_KW) * 19L / 20;
            node.mineUntil(START + block);
        }
    }

    private static long claimed(Pair pair) {
        return HubWithOneWallet.state(pair).facts().taken().values().stream().filter(ChainFacts.Taken::preimage)
                .count();
    }
}
