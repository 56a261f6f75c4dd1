package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import lnhub.protocol.claims.Claim;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Small HTLCs of the hub's, which the peer has pinned where only the miners see it, hold a coin each. Large ones, which
 * nobody pins, expire together and get one coin. Blocks pass over their transaction, and it needs a second.
 */
@Tag("proof")
class LargeExpiredRaisedBesidePinsTest extends PinnedHtlcsFixture {
    private static final int LATER = FIRST_EXPIRY + 30;
    private static final int UPSTREAM_LEFT = 80;
    private static final int SMALL = 8;
    private static final long SMALL_SAT = 30_000;
    private static final int LARGE = 10;
    private static final long LARGE_SAT = 300_000;

    @ParameterizedTest
    @CsvSource({"5500, 5500", "6200, 7200"})
    void theyGetTheCoinsOfThePinnedOnes(int estimatePerKw, int blocksPerKw) {
        Pair pair = openWith(6, 50_000);
        hub.end.node.policy = Records.with(hub.end.node.policy, "claimReserveSat", 50_000L);
        hub.end.node.claimSat = 300_000;
        IntStream.range(0, SMALL).forEach(id -> pair.pay(pair.bob, id + 1, SMALL_SAT * 1000, FIRST_EXPIRY + id));
        IntStream.range(0, LARGE).forEach(i -> pair.pay(pair.bob, SMALL + i + 1, LARGE_SAT * 1000, LATER));
        close();
        assertThat(leftSat()).as("what the hub has taken on").isEqualTo(LARGE * LARGE_SAT);
        pin(1, SMALL, 20_000, false);
        mineUntil(LATER - 1);
        ledger.fullBelowPerKw = blocksPerKw;
        mineUntil(LATER + 1);
        hub.end.node.feeratePerKw = estimatePerKw;

        mineUntil(LATER + UPSTREAM_LEFT);

        assertThat(leftSat()).as("what the peer can still take").isZero();
    }

    private void mineUntil(int height) {
        while (ledger.height() < height) {
            chained.mine(1);
            // As a node does every few seconds.
            IntStream.range(0, 3).forEach(look -> hub.tell(new Command.PayDebts()));
        }
    }

    private long leftSat() {
        return open(Claim.Kind.HTLC_TIMEOUT).stream().mapToLong(Claim::amountSat).filter(sat -> sat == LARGE_SAT).sum();
    }
}
