package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import lnhub.protocol.claims.Claim;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Fees rise as HTLCs of the hub's expire, and their first transactions pay too little. Once the estimate has followed,
 * many small ones expire in another channel. They are too dear with the wallet's coins, and never get a transaction.
 */
@Tag("proof")
class RaisedBehindTooDearOnesOfAnotherChannelTest {
    private static final int EXPIRY = TestNode.HEIGHT + 20;
    private static final int UPSTREAM_LEFT = 80;
    private static final int SMALL = 45;
    private static final long SMALL_SAT = 25_000;
    private static final int LARGER = 4;
    private static final long LARGER_SAT = 100_000;
    private static final int DEAR_PER_KW = 18_000;

    private final HubWithOneWallet node = new HubWithOneWallet();

    @Test
    void theLargerOnesAreTakenBackWhereTheyAreAlone() {
        areTakenBack(0);
    }

    @Test
    void andBesideTheSmallOnes() {
        areTakenBack(1);
    }

    @Test
    void andWhereSmallOnesExpireAgainAndAgain() {
        areTakenBack(7);
    }

    /** @param channels with small ones, which expire twelve blocks apart */
    private void areTakenBack(int channels) {
        node.earn(20, 20_000);
        node.hub.policy = Records.with(ChannelPolicy.DEFAULT, "claimReserveSat", 50_000L);
        node.hub.claimSat = 400_000;
        List<Pair> others = IntStream.range(0, channels).mapToObj(i -> withSmallOnes(EXPIRY + LARGER + 12 * i))
                .toList();
        Pair pair = node.open(5_000_000);
        IntStream.range(0, LARGER).forEach(i -> pair.pay(pair.bob, SMALL + i + 1, LARGER_SAT * 1000, EXPIRY + i));
        pair.exchange();
        node.blocksAsk(2_500);
        others.forEach(node::close);
        node.close(pair);
        node.mineUntil(EXPIRY - 1);
        assertThat(leftSat(pair)).as("what the hub has taken on").isEqualTo(LARGER * LARGER_SAT);
        node.chain.ledger.fullBelowPerKw = DEAR_PER_KW * 3L / 4;
        node.mineUntil(EXPIRY + LARGER - 1);
        node.estimates(DEAR_PER_KW);

        while (node.hub.height < EXPIRY + UPSTREAM_LEFT && leftSat(pair) > 0) {
            node.mineUntil(node.hub.height + 1);
        }

        assertThat(leftSat(pair)).as("what the peer can still take, while the wallet has %d sat", walletSat()).isZero();
    }

    private Pair withSmallOnes(int expiry) {
        Pair pair = node.open(5_000_000);
        IntStream.range(0, SMALL).forEach(id -> pair.pay(pair.bob, id + 1, SMALL_SAT * 1000, expiry));
        pair.exchange();
        return pair;
    }

    private long walletSat() {
        return node.chain.book.unspentSat(node.hub.coinScript()).values().stream().mapToLong(Long::longValue).sum();
    }

    private long leftSat(Pair pair) {
        return ChainClaims.of(HubWithOneWallet.state(pair), node.hub.signer(pair.bob.ref)).orElseThrow().open().stream()
                .filter(claim -> claim.kind() == Claim.Kind.HTLC_TIMEOUT).mapToLong(Claim::amountSat).sum();
    }
}
