package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.Claim;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The wallet has the least reserve, and mempools ask for 50 sat/vB. A peer has made one commitment so heavy that all
 * coins bring it into no mempool: they stay free. They pay for the HTLCs of the hub's that expire in another channel.
 */
@Tag("proof")
class ExpiredBehindAnUnpayableCommitmentTest {
    private static final int EXPIRY = TestNode.HEIGHT + 20;
    private static final int UPSTREAM_LEFT = 80;
    private static final int EXPIRED = 10;
    private static final int SLOTS = 240;

    private final HubWithOneWallet hub = new HubWithOneWallet();

    /** @param due so many HTLCs on the heavy commitment are due one after the other */
    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void theyAreTakenBackWithTheCoinsThatItCannotUse(int due) {
        hub.hub.policy = Records.with(Records.with(Records.with(ChannelPolicy.DEFAULT, "maxAcceptedHtlcs", 240),
                "maxDustExposureMsat", 500_000_000L), "claimReserveSat", 50_000L);
        hub.hub.claimSat = 150_000;
        hub.earn(6, 50_000);
        Pair light = hub.open(5_000_000);
        IntStream.range(0, EXPIRED).forEach(i -> light.pay(light.bob, 1 + i, 400_000_000, EXPIRY + i));
        light.exchange();
        hub.close(light);
        Pair heavy = heavyWith(due);
        hub.mineUntil(EXPIRY - 2);
        assertThat(leftSat(light)).as("taken on").isEqualTo(EXPIRED * 400_000L);
        hub.close(heavy);
        hub.blocksAsk(15_000);
        hub.mempoolAsks(12_500);
        IntStream.range(0, due).forEach(id -> hub.tell(heavy,
                new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(20 + id)), Optional.empty())));

        hub.mineUntil(EXPIRY + EXPIRED + UPSTREAM_LEFT - 1);

        assertThat(HubWithOneWallet.state(heavy).facts().spend().isPresent()).as("in a block").isFalse();
        assertThat(leftSat(light)).as("what the peer can still take, while the wallet has %s",
                hub.chain.book.unspentSat(hub.hub.coinScript()).values()).isZero();
    }

    /** The peer fills its slots with its last words. */
    private Pair heavyWith(int due) {
        Pair heavy = hub.open(1_000_000);
        IntStream.range(0, due).forEach(i -> heavy.pay(heavy.alice, 20 + i, 410_000_000, EXPIRY + 18 * (i + 1)));
        heavy.exchange();
        IntStream.range(due, SLOTS).forEach(i -> heavy.payUnchecked(heavy.alice, 20 + i, 600_000));
        heavy.alice.sign();
        while (!heavy.alice.wire.isEmpty()) {
            heavy.deliver(heavy.alice);
        }
        return heavy;
    }

    private long leftSat(Pair pair) {
        return ChainClaims.of(HubWithOneWallet.state(pair), hub.hub.signer(pair.bob.ref)).orElseThrow().open().stream()
                .filter(claim -> claim.kind() == Claim.Kind.HTLC_TIMEOUT).mapToLong(Claim::amountSat).sum();
    }
}
