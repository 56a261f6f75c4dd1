package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import lnhub.protocol.claims.Claim;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Small HTLCs of the hub, Bob, expire one block after the other on his commitment, and the peer pins them where only
 * the miners see it. Then a large one of the hub's expires. The pin pays far too little to hold that one; unless it is
 * taken back before the one upstream expires, the peer takes it with the preimage then.
 */
@Tag("proof")
class PinsOnSmallHtlcsKeepALargeOneOutTest extends PinnedHtlcsFixture {
    private static final int EXPIRY = FIRST_EXPIRY + 20;
    private static final int UPSTREAM_EXPIRY = EXPIRY + 80;
    private static final int COINS = 5;
    private static final long COIN_SAT = 1_000_000;
    private static final long SMALL_SAT = 10_000;
    private static final long LARGE_SAT = 3_000_000;
    /** More than the claim of a small one may pay. */
    private static final long PIN_SAT = 30_000;

    @ParameterizedTest
    @CsvSource({"3, false", "3, true", "6, false"})
    void theLargeOneIsTakenBackInTime(int small, boolean pinsLargeToo) {
        closeWith(small);
        pin(1, pinsLargeToo ? small + 1 : small, PIN_SAT, false);

        chained.mine(UPSTREAM_EXPIRY - ledger.height());

        assertThat(open(Claim.Kind.HTLC_TIMEOUT).stream().map(Claim::amountSat)).as("what the peer can still take")
                .doesNotContain(LARGE_SAT);
    }

    private void closeWith(int small) {
        Pair pair = openWith(COINS, COIN_SAT);
        IntStream.range(0, small).forEach(id -> pair.pay(pair.bob, id + 1, SMALL_SAT * 1000, FIRST_EXPIRY + id));
        pair.pay(pair.bob, small + 1, LARGE_SAT * 1000, EXPIRY);
        close();
    }
}
