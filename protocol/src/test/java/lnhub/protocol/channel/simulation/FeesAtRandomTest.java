package lnhub.protocol.channel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import lnhub.protocol.channel.kit.HubWithOneWallet;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.limits.ChannelPolicy;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Where the wallet has half as much again as blocks ask for, no HTLC is lost: whether fees stay, leap, climb or wander,
 * estimates lag or err, the mempool throws claims out or the process dies.
 */
class FeesAtRandomTest {
    private static final int BLOCKS = ChannelPolicy.DEFAULT.fulfillSafetyBlocks();
    /** Of a commitment, its child and the HTLC transaction. */
    private static final long WEIGHT = 3_200;
    private static final int CALM_PER_KW = 1_000;

    private final HubWithOneWallet hub = new HubWithOneWallet();

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("fees.seeds", 12));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyHtlcIsClaimedInTime(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int peakPerKw = List.of(3_000, 10_000, 25_000).get(random.nextInt(3));
        int channels = 1 + random.nextInt(3);
        int coins = 1 + random.nextInt(3);
        hub.earn(coins, channels * WEIGHT * peakPerKw / 1000 * 3 / 2 / coins);
        List<Pair> pairs = closed(random, channels, peakPerKw);
        int[] asked = course(random, peakPerKw);
        int lag = random.nextInt(5);
        // Channels that take turns with a coin have no time to climb, each, from an estimate that stays too low.
        int percent = List.of(coins < channels ? 100 : 60, 100, 130).get(random.nextInt(3));
        boolean mempoolIsFull = random.nextBoolean();
        int restart = random.nextInt(BLOCKS);
        for (int block = 0; block < BLOCKS && !pairs.stream().allMatch(HubWithOneWallet::isClaimed); block++) {
            hub.blocksAsk(asked[block]);
            hub.estimates((block < lag ? CALM_PER_KW : asked[block - lag]) * percent / 100);
            if (mempoolIsFull) {
                hub.mempoolAsks(asked[block] / 2);
            }
            if (block == 0) {
                pairs.forEach(hub::learnsPreimage);
            } else if (block == restart) {
                hub.restarts();
            }
            hub.mineUntil(TestNode.HEIGHT + block + 1);
        }
        assertThat(pairs.stream().map(HubWithOneWallet::isClaimed)).containsOnly(true);
    }

    private List<Pair> closed(SplittableRandom random, int channels, int peakPerKw) {
        List<Pair> pairs = new ArrayList<>();
        while (pairs.size() < channels) {
            pairs.add(hub.closedWith(random.nextBoolean() ? 2_000_000 : 10L * peakPerKw, TestNode.HEIGHT + BLOCKS));
        }
        return pairs;
    }

    private static int[] course(SplittableRandom random, int peakPerKw) {
        int kind = random.nextInt(4);
        int leap = random.nextInt(12);
        return IntStream.range(0, BLOCKS).map(block -> switch (kind) {
            case 0 -> peakPerKw;
            case 1 -> block < leap ? peakPerKw / 3 : peakPerKw;
            case 2 -> (int) Math.min(peakPerKw, peakPerKw / 4.0 * StrictMath.pow(1.15, block));
            default -> random.nextInt(peakPerKw / 3, peakPerKw);
        }).toArray();
    }
}
