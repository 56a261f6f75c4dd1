package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import lnhub.protocol.claims.Claim;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Fees have risen. In each of two blocks many HTLCs of the hub's have expired that are worth a transaction with one
 * coin, but not one with all. With each look one of the batches gets all coins and gives them back, and the other,
 * which asks in between, gets none. Larger HTLCs expire after them, and every coin is free when those ask.
 */
class ExpiredBehindTwoTooDearBatchesTest extends PinnedHtlcsFixture {
    private static final long SMALL_SAT = 25_000;
    private static final int LARGER = 3;
    private static final long LARGER_SAT = 100_000;
    private static final int UPSTREAM_LEFT = 80;

    @ParameterizedTest
    @CsvSource({"1, 45, 19500", "2, 45, 19500"})
    void theLargerOnesAreTakenBack(int batches, int small, int perKw) {
        Pair pair = openWith(6, 50_000);
        hub.end.node.policy = Records.with(hub.end.node.policy, "claimReserveSat", 50_000L);
        hub.end.node.claimSat = 300_000;
        IntStream.range(0, batches * small).forEach(id ->
                pair.pay(pair.bob, id + 1, SMALL_SAT * 1000, FIRST_EXPIRY + id / small));
        IntStream.range(0, LARGER).forEach(i ->
                pair.pay(pair.bob, batches * small + i + 1, LARGER_SAT * 1000, FIRST_EXPIRY + batches + i));
        close();
        assertThat(leftSat()).as("what the hub has taken on").isEqualTo(LARGER * LARGER_SAT);
        hub.end.node.feeratePerKw = perKw;
        ledger.fullBelowPerKw = perKw * 3L / 4;

        while (ledger.height() < FIRST_EXPIRY + batches + LARGER + UPSTREAM_LEFT) {
            chained.mine(1);
            // As a node does every few seconds.
            IntStream.range(0, 3).forEach(look -> hub.tell(new Command.PayDebts()));
        }

        assertThat(leftSat())
                .as("what the peer can still take, of %d HTLCs in all", open(Claim.Kind.HTLC_TIMEOUT).size()).isZero();
    }

    private long leftSat() {
        return open(Claim.Kind.HTLC_TIMEOUT).stream().mapToLong(Claim::amountSat).filter(sat -> sat == LARGER_SAT)
                .sum();
    }
}
