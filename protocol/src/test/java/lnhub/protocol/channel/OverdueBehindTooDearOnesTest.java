package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import lnhub.protocol.claims.Claim;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Fees rise as HTLCs of the hub's expire, and the estimate follows late: their first transactions become overdue. Many
 * small ones are too dear for the wallet then. A larger one has a coin that pays for it, and nobody pins anything.
 */
@Tag("proof")
class OverdueBehindTooDearOnesTest extends PinnedHtlcsFixture {
    private static final int SMALL = 45;
    private static final long SMALL_SAT = 25_000;
    private static final long LARGER_SAT = 100_000;
    private static final int DEAR_PER_KW = 19_500;
    private static final int UPSTREAM_LEFT = 80;

    @Test
    void theLargerOneIsTakenBackWhereTheEstimateFollowsSoon() {
        isTakenBack(2);
    }

    @Test
    void andWhereItFollowsLate() {
        isTakenBack(14);
    }

    private void isTakenBack(int blocksLate) {
        Pair pair = openWith(6, 50_000);
        hub.end.node.policy = Records.with(hub.end.node.policy, "claimReserveSat", 50_000L);
        hub.end.node.claimSat = 300_000;
        IntStream.range(0, SMALL).forEach(id -> pair.pay(pair.bob, id + 1, SMALL_SAT * 1000, FIRST_EXPIRY));
        pair.pay(pair.bob, SMALL + 1, LARGER_SAT * 1000, FIRST_EXPIRY + 1);
        close();
        assertThat(leftSat()).as("what the hub has taken on").isEqualTo(LARGER_SAT);
        ledger.fullBelowPerKw = DEAR_PER_KW * 3L / 4;
        mineUntil(FIRST_EXPIRY + blocksLate);
        hub.end.node.feeratePerKw = DEAR_PER_KW;

        mineUntil(FIRST_EXPIRY + UPSTREAM_LEFT);

        assertThat(leftSat()).as("what the peer can still take, of %d HTLCs in all",
                open(Claim.Kind.HTLC_TIMEOUT).size()).isZero();
    }

    private void mineUntil(int height) {
        while (ledger.height() < height) {
            chained.mine(1);
            // As a node does every few seconds.
            IntStream.range(0, 2).forEach(look -> hub.tell(new Command.PayDebts()));
        }
    }

    private long leftSat() {
        return open(Claim.Kind.HTLC_TIMEOUT).stream().mapToLong(Claim::amountSat)
                .filter(sat -> sat == LARGER_SAT).sum();
    }
}
