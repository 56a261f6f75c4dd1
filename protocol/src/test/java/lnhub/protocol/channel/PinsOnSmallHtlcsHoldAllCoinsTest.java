package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.Claim;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Small HTLCs of the hub, Bob, expire one block after the other on his commitment, so each takes a coin. The peer has
 * their preimages, and pins all with one transaction that only the miners have: the hub's bitcoind takes every claim,
 * and no block does. Then the preimage of a large HTLC of the peer's comes, with forty blocks to go. Nobody pins that,
 * fees are calm, estimates are right, and the wallet has far more than all fees come to.
 */
@Tag("proof")
class PinsOnSmallHtlcsHoldAllCoinsTest extends PinnedHtlcsFixture {
    private static final int PREIMAGE = FIRST_EXPIRY + 30;
    private static final int EXPIRY = PREIMAGE + 40;
    private static final int COINS = 5;
    private static final long COIN_SAT = 1_000_000;
    private static final long CRUMB_SAT = 1_500;
    /** More than any claim may pay. */
    private static final long PIN_SAT = 100_000;

    private long pinnedSat = 10_000;
    private long dueSat = 3_000_000;

    /** The commitment's child may leave the wallet with one coin more than it had. */
    @ParameterizedTest
    @CsvSource({"3, false, 0", "6, true, 0", "6, false, 0", "6, false, 1"})
    void aLargeHtlcIsClaimedAllTheSame(int small, boolean shown, int crumbs) {
        closeWith(small);
        pin(2, small, PIN_SAT, shown);
        chained.mine(PREIMAGE - ledger.height());
        if (crumbs > 0) {
            hub.earn(crumbs, CRUMB_SAT);
        }

        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        chained.mine(EXPIRY - ledger.height());

        assertThat(open(Claim.Kind.HTLC_SUCCESS).stream().mapToLong(Claim::amountSat).sum())
                .as("what the peer can take back, though the hub knows the preimage").isZero();
    }

    /** He is paid for those that he pins in any case, so they cost him nothing but the pin. */
    @Test
    void soIsOneThatIsWorthLessThanEachThatIsPinned() {
        pinnedSat = 150_000;
        dueSat = 100_000;
        aLargeHtlcIsClaimedAllTheSame(6, false, 0);
    }

    private void closeWith(int small) {
        Pair pair = openWith(COINS, COIN_SAT);
        pair.pay(pair.alice, 1, dueSat * 1000, EXPIRY);
        IntStream.range(0, small).forEach(id -> pair.pay(pair.bob, id + 2, pinnedSat * 1000, FIRST_EXPIRY + id));
        close();
    }
}
