package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A peer lets small forwards of the hub, Bob, expire one with each block, while most blocks ask for 9 sat/vB and one in
 * an hour has room. All are taken back, and their change leaves the reserve in smaller coins that nothing joins again.
 * Before the delay of that channel is over another ends in a spike, in which each of these costs much to spend.
 * Estimates are right.
 */
@Tag("proof")
class SpikeAfterSplitChangeTest {
    private static final int EXPIRY = TestNode.HEIGHT + 20;
    private static final int EXPIRIES = 36;
    private static final long SMALL_SAT = 20_000;
    private static final long RESERVE_SAT = 300_000;
    /** Less than the claims of the small ones leave of the reserve. */
    private static final long LESS_SAT = 230_000;
    private static final long DUE_SAT = 3_000_000;
    private static final int CALM_PER_KW = 253;
    private static final int NEXT_PER_KW = 2_500;
    private static final int ROOM_EVERY = 6;
    private static final int ALL_BACK = EXPIRY + 60;
    private static final int BLOCKS_LEFT = 40;

    private final HubWithOneWallet world = new HubWithOneWallet();

    @ParameterizedTest
    @CsvSource({"150, 3", "180, 1", "200, 1"})
    void whatIsLeftOfTheReserveStillPaysInASpike(int satPerVbyte, int htlcs) {
        has(2, RESERVE_SAT);
        takesBackSmallForwards();
        assertThat(world.hub.walletSat).isGreaterThan(LESS_SAT);

        assertThat(lostSat(satPerVbyte, htlcs)).as("what the peer takes back").isZero();
    }

    @ParameterizedTest
    @CsvSource({"150, 3", "180, 1", "200, 1"})
    void lessInFourCoinsDoes(int satPerVbyte, int htlcs) {
        has(4, LESS_SAT);

        assertThat(lostSat(satPerVbyte, htlcs)).as("what the peer takes back").isZero();
    }

    private void has(int coins, long walletSat) {
        world.earn(coins, walletSat / coins);
        world.countsCoins = true;
        world.readsBlocks = true;
        world.hub.walletSat = walletSat;
        world.hub.claimSat = walletSat;
        world.estimates(CALM_PER_KW);
    }

    private void takesBackSmallForwards() {
        Pair pair = world.open(5_000_000);
        for (int later = 0; later < EXPIRIES; later++) {
            pair.forward(pair.bob, 1 + later, SMALL_SAT * 1000, EXPIRY + later);
        }
        pair.exchange();
        world.close(pair);
        world.mineUntil(EXPIRY - 1);
        world.hub.soonPerKw = NEXT_PER_KW;
        for (int height = EXPIRY - 1; height < ALL_BACK; height++) {
            world.chain.ledger.fullBelowPerKw = (height % ROOM_EVERY == 0 ? CALM_PER_KW : NEXT_PER_KW) * 9L / 10;
            world.mineUntil(height + 1);
        }
    }

    private long lostSat(int satPerVbyte, int htlcs) {
        int expiry = world.hub.height + BLOCKS_LEFT;
        Pair pair = world.open(5_000_000);
        for (int each = 1; each <= htlcs; each++) {
            pair.pay(pair.alice, EXPIRIES + each, DUE_SAT / htlcs * 1000, expiry);
        }
        pair.exchange();
        world.blocksAsk(250 * satPerVbyte);
        world.close(pair);
        world.learnsPreimage(pair);
        world.mineUntil(expiry);
        return DUE_SAT - DUE_SAT / htlcs * HubWithOneWallet.state(pair).facts().taken().values().stream()
                .filter(ChainFacts.Taken::preimage).count();
    }
}
