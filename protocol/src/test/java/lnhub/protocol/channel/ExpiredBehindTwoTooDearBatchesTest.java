package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import lnhub.protocol.claims.Claim;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Fees have risen. In each of two blocks many HTLCs of the hub's have expired that are worth a transaction with one
 * coin, but not one with all. With each look one of the batches gets all coins and gives them back, and the other,
 * which asks in between, gets none. Larger HTLCs expire after them, and every coin is free when those ask.
 */
@Tag("proof")
class ExpiredBehindTwoTooDearBatchesTest extends PinnedHtlcsFixture {
    private static final long SMALL_SAT = 25_000;
    private static final int SMALL = 45;
    private static final int DEAR_PER_KW = 19_500;
    private static final long LARGER_SAT = 100_000;
    private static final int UPSTREAM_LEFT = 80;

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void threeLargerOnesAreTakenBack(int batches) {
        areTakenBack(batches, 3);
    }

    /** With the few coins that are left the small ones are not too dear any more, and get them before the last. */
    @Test
    @Tag("found")
    void andFive() {
        areTakenBack(2, 5);
    }

    private void areTakenBack(int batches, int larger) {
        Pair pair = openWith(6, 50_000);
        hub.end.node.policy = Records.with(hub.end.node.policy, "claimReserveSat", 50_000L);
        hub.end.node.claimSat = 300_000;
        IntStream.range(0, batches * SMALL).forEach(id ->
                pair.pay(pair.bob, id + 1, SMALL_SAT * 1000, FIRST_EXPIRY + id / SMALL));
        IntStream.range(0, larger).forEach(i ->
                pair.pay(pair.bob, batches * SMALL + i + 1, LARGER_SAT * 1000, FIRST_EXPIRY + batches + i));
        close();
        assertThat(leftSat()).as("what the hub has taken on").isEqualTo(larger * LARGER_SAT);
        hub.end.node.feeratePerKw = DEAR_PER_KW;
        ledger.fullBelowPerKw = DEAR_PER_KW * 3L / 4;

        while (ledger.height() < FIRST_EXPIRY + batches + larger + UPSTREAM_LEFT) {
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
