package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import lnhub.protocol.claims.Claim;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Pinned HTLCs of the hub's hold a coin each. Others expire together, get the last coin and need a second. Only when
 * the estimate has fallen a little do the pinned ones pay four times as much, and count for no more than their fee.
 */
@Tag("proof")
class PinsThatGiveWayLateTest extends PinnedHtlcsFixture {
    private static final int LATER = FIRST_EXPIRY + 20;
    private static final int UPSTREAM_LEFT = 80;
    private static final int PINNED = 5;
    private static final long PINNED_SAT = 56_000;
    private static final int OTHERS = 10;
    private static final long OTHER_SAT = 50_000;

    @Test
    void theOthersGetTheirCoinsWhereTheEstimateFallsSoon() {
        lackACoin();
        areTakenBackWhenItFallsAt(LATER + 10);
    }

    @Test
    void andWhereItFallsLate() {
        lackACoin();
        areTakenBackWhenItFallsAt(LATER + 20);
    }

    @Test
    void andWhereTheWalletTakesTwoBlocksToWithdraw() {
        lackACoin();
        hub.blocksToWithdraw = 2;
        areTakenBackWhenItFallsAt(LATER + 30);
    }

    /** Too short a time for the wallet to get a coin back: that shows nothing of what the coins would bring. */
    @Test
    void andWhereItHasFallenForOneBlockLongBefore() {
        lackACoin();
        hub.blocksToWithdraw = 2;
        mineUntil(LATER + 14);
        hub.end.node.feeratePerKw = 5_800;
        mineUntil(LATER + 15);
        hub.end.node.feeratePerKw = 6_800;
        areTakenBackWhenItFallsAt(LATER + 30);
    }

    /** The wallet has paid for the coins by then, and they are a block late. */
    @Test
    void andWhereItRisesJustBeforeTheCoinsAreBack() {
        lackACoin();
        hub.blocksToWithdraw = 3;
        mineUntil(LATER + 14);
        hub.end.node.feeratePerKw = 5_800;
        mineUntil(LATER + 17);
        hub.end.node.feeratePerKw = 6_800;
        areTakenBackWhenItFallsAt(LATER + 30);
    }

    /** The estimate hovers about a quarter of what the pinned ones pay: it is higher in so many blocks of nine. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void andWhereItRisesNowAndThen(int higher) {
        lackACoin();
        hub.blocksToWithdraw = 2;
        mineUntil(LATER + 14);

        for (int block = 0; ledger.height() < LATER + UPSTREAM_LEFT && leftSat() > 0; block++) {
            hub.end.node.feeratePerKw = (block + 8) % 9 < higher ? 6_800 : 5_800;
            mineUntil(ledger.height() + 1);
        }

        assertThat(leftSat()).as("what the peer can still take").isZero();
    }

    private void lackACoin() {
        Pair pair = openWith(PINNED + 1, 50_000);
        hub.end.node.policy = Records.with(hub.end.node.policy, "claimReserveSat", 50_000L);
        hub.end.node.claimSat = 300_000;
        IntStream.range(0, PINNED).forEach(id -> pair.pay(pair.bob, id + 1, PINNED_SAT * 1000, FIRST_EXPIRY + id));
        IntStream.range(0, OTHERS).forEach(i -> pair.pay(pair.bob, PINNED + i + 1, OTHER_SAT * 1000, LATER));
        close();
        assertThat(leftSat()).as("what the hub has taken on").isEqualTo(OTHERS * OTHER_SAT);
        pin(1, PINNED, 40_000, false);
        mineUntil(LATER - 1);
        ledger.fullBelowPerKw = 8_000;
        mineUntil(LATER + 1);
        hub.end.node.feeratePerKw = 6_800;
    }

    private void areTakenBackWhenItFallsAt(int height) {
        mineUntil(height);
        hub.end.node.feeratePerKw = 5_800;

        mineUntil(LATER + UPSTREAM_LEFT);

        assertThat(leftSat()).as("what the peer can still take").isZero();
    }

    private void mineUntil(int height) {
        while (ledger.height() < height && leftSat() > 0) {
            chained.mine(1);
            // As a node does every few seconds.
            IntStream.range(0, 2).forEach(look -> hub.tell(new Command.PayDebts()));
        }
    }

    private long leftSat() {
        return open(Claim.Kind.HTLC_TIMEOUT).stream().mapToLong(Claim::amountSat).filter(sat -> sat == OTHER_SAT).sum();
    }
}
