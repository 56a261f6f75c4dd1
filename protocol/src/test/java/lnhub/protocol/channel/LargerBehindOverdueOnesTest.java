package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.claims.Claim;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A silent peer holds forwards of the hub, Bob: small ones, and some of nine times their size that expire later. The
 * commitment is in a block; then the hub is away, and fees rise to 100 sat/vB. When it is back all have expired, none
 * is failed upstream, and the oldest small ones should be back by now. The wallet pays for all large ones.
 */
@Tag("proof")
class LargerBehindOverdueOnesTest {
    private static final int EXPIRY = TestNode.HEIGHT + 20;
    private static final int SMALL = 35;
    private static final long SMALL_SAT = 66_000;
    private static final int LARGE = 8;
    private static final long LARGE_SAT = 600_000;
    private static final int LARGE_EXPIRY = EXPIRY + 45;
    private static final long WALLET_SAT = 390_000;
    private static final int DEAR_PER_KW = 25_000;
    private static final int UPSTREAM_LEFT =
            Context.USUAL_CLTV_EXPIRY_DELTA - ChannelPolicy.DEFAULT.failUpstreamBlocks();

    private final HubWithOneWallet world = new HubWithOneWallet();

    @ParameterizedTest
    @ValueSource(ints = {56, 70})
    void aWalletThatDoesNotPayForAllIsSpentOnTheLargest(int backAfter) {
        Pair pair = closed();
        world.blocksAsk(DEAR_PER_KW);
        awayUntil(pair, EXPIRY + backAfter);

        world.mineUntil(LARGE_EXPIRY + UPSTREAM_LEFT);

        List<Claim> open = ChainClaims.of(HubWithOneWallet.state(pair), world.hub.signer(pair.bob.ref))
                .orElseThrow().open().stream().filter(claim -> claim.kind() == Claim.Kind.HTLC_TIMEOUT).toList();
        assertThat(open.stream().mapToLong(Claim::amountSat).filter(sat -> sat == LARGE_SAT).sum())
                .as("what the peer can still take of the large ones, of %d sat in all",
                        open.stream().mapToLong(Claim::amountSat).sum()).isZero();
    }

    private void awayUntil(Pair pair, int height) {
        while (world.chain.ledger.height() < height) {
            var mined = world.chain.ledger.mine();
            world.hub.height = world.chain.ledger.height();
            world.chain.book.mined(world.hub.height, mined);
            world.chain.mined(pair.bob.ref, world.hub.height, mined);
        }
        world.hub.followedSince = height;
    }

    private Pair closed() {
        world.earn(1, WALLET_SAT);
        world.readsBlocks = true;
        world.countsCoins = true;
        world.hub.walletSat = WALLET_SAT;
        world.hub.claimSat = WALLET_SAT;
        world.estimates(253);
        Pair pair = world.open(9_500_000);
        for (int each = 0; each < SMALL; each++) {
            pair.forward(pair.bob, 1 + each, SMALL_SAT * 1000, EXPIRY + each);
        }
        for (int each = 0; each < LARGE; each++) {
            pair.forward(pair.bob, 1 + SMALL + each, LARGE_SAT * 1000, LARGE_EXPIRY + each);
        }
        pair.exchange();
        assertThat(pair.bob.commitments().offered().htlcs()).as("taken on").hasSize(SMALL + LARGE);
        world.close(pair);
        world.mineUntil(EXPIRY - 2);
        return pair;
    }
}
