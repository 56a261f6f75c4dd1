package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import lnhub.protocol.claims.Claim;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The wallet has the least reserve, and fees have risen. Many HTLCs of the hub's have expired together that are worth
 * a transaction with one coin, but not one with all: they get all, and give them back. Larger ones expire after them.
 */
@Tag("proof")
class ExpiredBehindTooDearOnesTest extends PinnedHtlcsFixture {
    private static final int SMALL = 45;
    private static final long SMALL_SAT = 25_000;
    private static final int LARGER = 10;
    private static final long LARGER_SAT = 100_000;
    private static final int UPSTREAM_LEFT = 80;

    @ParameterizedTest
    @ValueSource(ints = {19_500, 20_000})
    void theLargerOnesAreTakenBack(int perKw) {
        Pair pair = openWith(6, 50_000);
        hub.end.node.policy = Records.with(hub.end.node.policy, "claimReserveSat", 50_000L);
        hub.end.node.claimSat = 300_000;
        IntStream.range(0, SMALL).forEach(id -> pair.pay(pair.bob, id + 1, SMALL_SAT * 1000, FIRST_EXPIRY));
        IntStream.range(0, LARGER).forEach(i ->
                pair.pay(pair.bob, SMALL + i + 1, LARGER_SAT * 1000, FIRST_EXPIRY + 1 + i));
        close();
        hub.end.node.feeratePerKw = perKw;
        ledger.fullBelowPerKw = perKw * 3L / 4;

        while (ledger.height() < FIRST_EXPIRY + LARGER + UPSTREAM_LEFT) {
            chained.mine(1);
            // As a node does every few seconds.
            hub.tell(new Command.PayDebts());
        }

        assertThat(open(Claim.Kind.HTLC_TIMEOUT).stream().mapToLong(Claim::amountSat).filter(sat -> sat == LARGER_SAT)
                .sum()).as("what the peer can still take, of %d HTLCs in all", open(Claim.Kind.HTLC_TIMEOUT).size())
                .isZero();
    }
}
