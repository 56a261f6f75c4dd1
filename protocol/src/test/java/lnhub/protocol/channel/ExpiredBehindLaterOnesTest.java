package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.claims.Claim;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A peer holds forwards of the hub, Bob, and falls silent. One expires with each block, and wants a coin of its own;
 * some that are a little smaller expire early among them. The wallet pays for all, and estimates are right: most blocks
 * ask for 9 sat/vB, and every hour or two one has room. Each coin that comes back finds a larger HTLC that has hours
 * left, while the time of the smaller ones runs out upstream.
 */
@Tag("proof")
class ExpiredBehindLaterOnesTest {
    private static final int EXPIRY = TestNode.HEIGHT + 20;
    private static final int EXPIRIES = 93;
    private static final List<Integer> EARLY = List.of(13, 14, 15);
    private static final int EARLY_TOGETHER = 8;
    private static final long EARLY_SAT = 65_000;
    private static final long OTHER_SAT = 66_000;
    private static final long WALLET_SAT = 390_000;
    private static final int CALM_PER_KW = 253;
    private static final int NEXT_PER_KW = 2_500;
    private static final int UPSTREAM_LEFT =
            Context.USUAL_CLTV_EXPIRY_DELTA - ChannelPolicy.DEFAULT.failUpstreamBlocks();

    private final HubWithOneWallet world = new HubWithOneWallet();

    @ParameterizedTest
    @ValueSource(ints = {6, 12})
    void whatHasWaitedLongestIsTakenBackBeforeItIsFailedUpstream(int roomEvery) {
        world.earn(1, WALLET_SAT);
        world.countsCoins = true;
        Pair pair = holding(EARLY_TOGETHER, EARLY_SAT);
        world.close(pair);

        assertThat(lostSat(pair, roomEvery)).as("what the peer can still take when it is failed upstream").isZero();
    }

    /** At 20 sat/vB the wallet pays for all, and the channel's part of it does not. */
    @Test
    void soItIsWhereTheChannelCountsOnHalfOfTheWallet() {
        nothingIsLostWithHalfOfTheWallet(EARLY_SAT);
    }

    /** The channel takes the wallet for short, and lets the larger ones ask first. */
    @Test
    void alsoWhereTheLaterOnesAreWorthTwiceAsMuch() {
        nothingIsLostWithHalfOfTheWallet(32_000);
    }

    private void nothingIsLostWithHalfOfTheWallet(long earlySat) {
        world.earn(1, WALLET_SAT);
        world.countsCoins = true;
        world.processes = 2;
        Pair pair = holding(EARLY_TOGETHER, earlySat);
        world.close(pair);

        assertThat(lostSat(pair, 6, 2 * NEXT_PER_KW)).as("what the peer can still take when it is failed upstream")
                .isZero();
    }

    /** It counts for a tenth of its worth, however late. Here the other channel hears of each block first. */
    @ParameterizedTest
    @ValueSource(ints = {6, 12})
    void soIsAFarLargerOneOfAnotherChannel(int roomEvery) {
        world.earn(2, WALLET_SAT / 2);
        Pair first = holding(0, EARLY_SAT);
        Pair second = world.open(5_000_000);
        second.forward(second.bob, 2 * EXPIRIES, 9 * OTHER_SAT * 1000, EXPIRY + EARLY.getFirst());
        second.exchange();
        world.close(first);
        world.close(second);

        assertThat(lostSat(second, roomEvery)).as("what the peer can still take when it is failed upstream").isZero();
    }

    private long lostSat(Pair pair, int roomEvery) {
        return lostSat(pair, roomEvery, NEXT_PER_KW);
    }

    private long lostSat(Pair pair, int roomEvery, int nextPerKw) {
        world.mineUntil(EXPIRY - 1);
        world.hub.soonPerKw = nextPerKw;
        for (int height = EXPIRY - 1; height < EXPIRY + EARLY.getFirst() + UPSTREAM_LEFT; height++) {
            world.chain.ledger.fullBelowPerKw = (height % roomEvery == 0 ? CALM_PER_KW : nextPerKw) * 9L / 10;
            world.mineUntil(height + 1);
        }
        List<Claim> open = ChainClaims.of(HubWithOneWallet.state(pair), world.hub.signer(pair.bob.ref))
                .orElseThrow().open();
        return open.stream().filter(claim -> claim.kind() == Claim.Kind.HTLC_TIMEOUT
                && claim.lockTime() <= EXPIRY + EARLY.getLast()).mapToLong(Claim::amountSat).sum();
    }

    private Pair holding(int earlyTogether, long earlySat) {
        world.readsBlocks = true;
        world.hub.walletSat = WALLET_SAT;
        world.hub.claimSat = WALLET_SAT / world.processes;
        world.estimates(CALM_PER_KW);
        Pair pair = world.open(9_500_000);
        int payments = 0;
        for (int later = 0; later < EXPIRIES; later++) {
            boolean isEarly = EARLY.contains(later);
            for (int each = 0; each < (isEarly ? earlyTogether : 1); each++) {
                pair.forward(pair.bob, ++payments, (isEarly ? earlySat : OTHER_SAT) * 1000, EXPIRY + later);
            }
        }
        pair.exchange();
        assertThat(pair.bob.commitments().offered().htlcs()).as("taken on").hasSize(payments);
        return pair;
    }
}
