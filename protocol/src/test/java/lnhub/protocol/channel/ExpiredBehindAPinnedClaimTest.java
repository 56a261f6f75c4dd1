package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import lnhub.protocol.claims.Claim;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The peer pins large HTLCs of the hub, Bob, whose claim wants more than the wallet has. Smaller ones expire later, and
 * nobody pins those. The wallet has free coins for them; unless they are taken back before those upstream expire, the
 * peer takes them with the preimages then.
 */
@Tag("proof")
class ExpiredBehindAPinnedClaimTest extends PinnedHtlcsFixture {
    private static final int LATER = FIRST_EXPIRY + 30;
    private static final int UPSTREAM_LEFT = 80;
    private static final int OTHERS = 4;

    /** Its claim is refused, and keeps no coin. He has shown the preimages, so nothing hangs on it. */
    @ParameterizedTest
    @CsvSource({"false", "true"})
    void theyDoNotWaitForWhatThePeerTakesInTheMempool(boolean takesTurns) {
        openWith(3, 50_000);
        hub.takesTurns = takesTurns;
        closeWith(30, 140_000, 150_000);
        pin(1, 30, 160_000, true);
        chained.mine(10);
        hub.end.node.feeratePerKw = 4 * PER_KW;
        ledger.fullBelowPerKw = 3 * PER_KW;

        assertThat(leftOfTheOthers(150_000)).as("what the peer can still take").isZero();
    }

    /** Its claim has one large coin, and pays so much that each of the others would cost more than it brings. */
    @ParameterizedTest
    @CsvSource({"false", "true"})
    void norForWhatHasNoUseForTheFreeCoins(boolean takesTurns) {
        openWith(1, 1_000_000);
        hub.takesTurns = takesTurns;
        closeWith(1, 3_000_000, 90_000);
        pin(1, 1, 1_100_000, false);
        chained.mine(LATER - 1 - ledger.height());
        hub.earn(10, 100_000);

        assertThat(leftOfTheOthers(90_000)).as("what the peer can still take").isZero();
    }

    /** Blocks pass over their first transactions, which must be raised. */
    @ParameterizedTest
    @CsvSource({"false", "true"})
    void norWhenFeesRiseAfterTheyHaveBegun(boolean takesTurns) {
        openWith(1, 1_000_000);
        hub.takesTurns = takesTurns;
        closeWith(1, 3_000_000, 90_000);
        pin(1, 1, 1_100_000, false);
        chained.mine(LATER - 1 - ledger.height());
        hub.earn(10, 100_000);
        ledger.fullBelowPerKw = PER_KW * 6L / 5;

        assertThat(leftOfTheOthers(90_000)).as("what the peer can still take").isZero();
    }

    /** The wallet has twice what is pinned, most of it in the coins that the reserve is split into. */
    @ParameterizedTest
    @CsvSource({"false", "true"})
    void norBesideAFullReserve(boolean takesTurns) {
        openWith(1, 1_000_000);
        hub.earn(100, 50_000);
        hub.takesTurns = takesTurns;
        closeWith(1, 3_000_000, 90_000);
        pin(1, 1, 1_600_000, false);
        chained.mine(LATER - 1 - ledger.height());
        ledger.fullBelowPerKw = PER_KW * 6L / 5;

        assertThat(leftOfTheOthers(90_000)).as("what the peer can still take").isZero();
    }

    private void closeWith(int large, long largeSat, long otherSat) {
        Pair pair = chained.pair;
        IntStream.range(0, large).forEach(id -> pair.pay(pair.bob, id + 1, largeSat * 1000, FIRST_EXPIRY));
        IntStream.range(0, OTHERS).forEach(i -> pair.pay(pair.bob, large + i + 1, otherSat * 1000, LATER + i));
        close();
    }

    private long leftOfTheOthers(long otherSat) {
        chained.mine(LATER + UPSTREAM_LEFT - ledger.height());
        return open(Claim.Kind.HTLC_TIMEOUT).stream().mapToLong(Claim::amountSat).filter(sat -> sat == otherSat).sum();
    }
}
