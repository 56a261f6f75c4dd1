package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import lnhub.protocol.claims.Claim;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The wallet has the least reserve. A large HTLC of the hub's and small ones of another channel have expired, and have
 * their transactions, when fees leap to 500 sat/vB. Once they have fallen by half the coins pay for few claims.
 */
class LargeExpiredAfterASpikeTest {
    private static final int EXPIRY = TestNode.HEIGHT + 20;
    private static final int UPSTREAM_LEFT = 80;
    private static final int SMALL = 5;

    private final HubWithOneWallet hub = new HubWithOneWallet();

    @ParameterizedTest
    @ValueSource(ints = {8, 20})
    void itComesBeforeSmallOnesHoweverLongThatHasLasted(int blocks) {
        hub.hub.policy = Records.with(Records.with(Records.with(ChannelPolicy.DEFAULT, "maxAcceptedHtlcs", 240),
                "maxDustExposureMsat", 500_000_000L), "claimReserveSat", 50_000L);
        hub.hub.claimSat = 150_000;
        hub.earn(6, 50_000);
        Pair small = hub.open(5_000_000);
        IntStream.range(0, SMALL).forEach(i -> small.pay(small.bob, 2 + i, 200_000_000, EXPIRY - i));
        small.exchange();
        hub.close(small);
        Pair large = hub.open(5_000_000);
        large.pay(large.bob, 1, 3_000_000_000L, EXPIRY);
        large.exchange();
        hub.close(large);
        hub.mineUntil(EXPIRY - SMALL);
        hub.chain.ledger.fullBelowPerKw = 5_000;
        hub.mineUntil(EXPIRY);
        hub.blocksAsk(125_000);
        hub.mempoolAsks(124_000);
        hub.mineUntil(EXPIRY + blocks);
        hub.blocksAsk(60_000);
        hub.mempoolAsks(50_000);

        hub.mineUntil(EXPIRY + UPSTREAM_LEFT);

        assertThat(leftSat(large)).as("what the peer can still take, beside %d of the small ones", leftSat(small))
                .isZero();
    }

    private long leftSat(Pair pair) {
        return ChainClaims.of(HubWithOneWallet.state(pair), hub.hub.signer(pair.bob.ref)).orElseThrow().open().stream()
                .filter(claim -> claim.kind() == Claim.Kind.HTLC_TIMEOUT).mapToLong(Claim::amountSat).sum();
    }
}
