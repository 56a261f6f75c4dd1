package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import lnhub.protocol.claims.Claim;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A large HTLC of the hub, Bob, expires on his commitment, and smaller ones after it. The peer pins all where only the
 * miners see it. The large one has a coin that can outbid its pin, and needs only to keep that while its fee rises.
 */
@Tag("proof")
class LargeClaimWithdrawnForSmallOnesTest extends PinnedHtlcsFixture {
    private static final int EXPIRY = FIRST_EXPIRY;
    private static final int UPSTREAM_EXPIRY = EXPIRY + 80;
    private static final long COIN_SAT = 1_000_000;
    private static final long LARGE_SAT = 3_000_000;

    @ParameterizedTest
    @CsvSource({"1, 1, 300000, false", "1, 1, 300000, true", "3, 4, 300000, false", "3, 4, 300000, true",
        "5, 6, 250000, false", "5, 6, 250000, true"})
    void theLargeOneIsTakenBackInTime(int coins, int small, long smallSat, boolean takesTurns) {
        openWith(coins, COIN_SAT);
        hub.takesTurns = takesTurns;
        closeWith(small, smallSat);
        // With more than the claim of a small one may pay.
        pin(1, small + 1, smallSat * 6 / 10, false);

        chained.mine(UPSTREAM_EXPIRY - ledger.height());

        assertThat(open(Claim.Kind.HTLC_TIMEOUT).stream().map(Claim::amountSat))
                .as("what the peer can still take, after claims of %s",
                        ((OnChain) hub.end.state()).claims().stream().map(PublishedClaim::feeSat).toList())
                .doesNotContain(LARGE_SAT);
    }

    private void closeWith(int small, long smallSat) {
        Pair pair = chained.pair;
        pair.pay(pair.bob, 1, LARGE_SAT * 1000, EXPIRY);
        IntStream.range(0, small).forEach(id -> pair.pay(pair.bob, id + 2, smallSat * 1000, EXPIRY + 1 + id));
        close();
    }
}
