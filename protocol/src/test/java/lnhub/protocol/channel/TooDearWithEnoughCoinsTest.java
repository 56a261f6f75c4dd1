package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.Claim;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A small pinned HTLC holds the hub's large coin. The peer sends crumbs that bring what the claim of a due one asks
 * for, and weigh more than its budget pays for. It lacks a coin as much as with fewer of them.
 */
@Tag("proof")
class TooDearWithEnoughCoinsTest extends PinnedHtlcsFixture {
    private static final int EXPIRY = FIRST_EXPIRY + 60;
    private static final long PINNED_SAT = 30_000;
    private static final int DEAR_PER_KW = 7_000;

    @ParameterizedTest
    @CsvSource({"100000, 0, 2150", "100000, 24, 2150", "300000, 80, 1985"})
    void itGetsTheCoinOfThePinnedOneWhereTheCrumbsAreTooFew(long dueSat, int crumbs, long crumbSat) {
        isClaimed(dueSat, crumbs, crumbSat);
    }

    @ParameterizedTest
    @CsvSource({"100000, 30, 2150", "300000, 90, 1985"})
    void andWhereTheyAreEnough(long dueSat, int crumbs, long crumbSat) {
        isClaimed(dueSat, crumbs, crumbSat);
    }

    private void isClaimed(long dueSat, int crumbs, long crumbSat) {
        Pair pair = openWith(1, 300_000);
        pair.alice.tell(new Command.ChangeFeerate(PER_KW));
        pair.pay(pair.bob, 1, PINNED_SAT * 1000, FIRST_EXPIRY);
        pair.pay(pair.alice, 2, dueSat * 1000, EXPIRY);
        close();
        pin(1, 1, 20_000, false);
        mineUntil(EXPIRY - 25);
        hub.end.node.feeratePerKw = DEAR_PER_KW;
        ledger.fullBelowPerKw = DEAR_PER_KW * 19L / 20;
        hub.blocksToWithdraw = 2;
        hub.earn(crumbs, crumbSat);
        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(2)), Optional.empty()));

        mineUntil(EXPIRY);

        assertThat(open(Claim.Kind.HTLC_SUCCESS).stream().mapToLong(Claim::amountSat).sum())
                .as("what the peer can take back").isZero();
    }

    private void mineUntil(int height) {
        while (ledger.height() < height) {
            chained.mine(1);
            // As a node does every few seconds.
            hub.tell(new Command.PayDebts());
            hub.tell(new Command.PayDebts());
        }
    }
}
