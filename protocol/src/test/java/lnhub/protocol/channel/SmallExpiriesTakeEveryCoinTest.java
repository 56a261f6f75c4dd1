package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.protocol.channel.commitment.Settlement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * In one channel small HTLCs of the hub's expire block after block, each with a coin of its own. In another, which
 * asks after it, a large HTLC needs one. Nothing is pinned, and every block takes what pays the estimate. Somebody may
 * have sent the wallet a crumb: it pays for no claim, so it stays there and is given to whatever lacks coins.
 */
@Tag("proof")
class SmallExpiriesTakeEveryCoinTest {
    private static final int EXPIRY = TestNode.HEIGHT + 80;
    private static final int EXPIRIES = 24;
    private static final int FIRST_EXPIRED = EXPIRY - EXPIRIES;
    private static final int UPSTREAM_LEFT = 80;

    private final HubWithOneWallet hub = new HubWithOneWallet();

    @ParameterizedTest
    @CsvSource({"1, 0", "1, 1", "3, 0", "3, 1"})
    void whatIsDueHasTheNextCoin(int coins, int crumbs) {
        hub.earn(coins, 90_000);
        IntStream.range(0, coins).forEach(channel -> closeWithSmallOnes(EXPIRIES));
        Pair due = hub.open(5_000_000);
        due.pay(due.alice, 1, 3_000_000_000L, EXPIRY);
        due.exchange();
        due.disconnect();
        due.bob.effects.clear();
        hub.tell(due, new Command.PayDebts());
        hub.mineUntil(FIRST_EXPIRED - 1);
        hub.earn(crumbs, 330);
        hub.blocksAsk(1_000);

        hub.tell(due, new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        hub.mineUntil(EXPIRY);

        assertThat(HubWithOneWallet.isClaimed(due)).as("the large HTLC is claimed before it expires").isTrue();
    }

    /** Once the HTLC upstream has expired, the peer takes this one with the preimage. */
    @ParameterizedTest
    @CsvSource({"10, 0", "90, 0", "90, 1"})
    void soHasALargeOneThatHasExpired(int small, int crumbs) {
        hub.earn(1, 150_000);
        IntStream.range(0, 2).forEach(channel -> closeWithSmallOnes(small));
        Pair large = hub.open(5_000_000);
        large.pay(large.bob, 1, 3_000_000_000L, FIRST_EXPIRED + 5);
        large.exchange();
        hub.close(large);
        hub.mineUntil(FIRST_EXPIRED - 1);
        hub.earn(crumbs, 330);
        hub.blocksAsk(600);

        hub.mineUntil(FIRST_EXPIRED + 5 + UPSTREAM_LEFT);

        assertThat(hub.chain.book.chain().stream().map(mined -> mined.transaction().outputs().getFirst().amountSat())
                .anyMatch(sat -> sat == 3_000_000)).as("taken back before the HTLC upstream expires").isTrue();
    }

    /** Small ones have asked for many blocks by then. All is over before a balance comes to the wallet. */
    @ParameterizedTest
    @CsvSource({"5", "30"})
    void alsoWhereSmallOnesHaveQueuedUpBeforeIt(int blocksLater) {
        int firstExpiry = TestNode.HEIGHT + 20;
        hub.earn(1, 90_000);
        IntStream.range(0, 2).forEach(channel -> closeWithSmallOnes(70, firstExpiry));
        Pair large = hub.open(5_000_000);
        large.pay(large.bob, 1, 3_000_000_000L, firstExpiry + blocksLater);
        large.exchange();
        hub.close(large);
        hub.mineUntil(firstExpiry - 1);
        hub.blocksAsk(600);

        hub.mineUntil(firstExpiry + blocksLater + UPSTREAM_LEFT);

        assertThat(hub.chain.book.chain().stream().map(mined -> mined.transaction().outputs().getFirst().amountSat())
                .anyMatch(sat -> sat == 3_000_000)).as("taken back before the HTLC upstream expires").isTrue();
    }

    private void closeWithSmallOnes(int count) {
        closeWithSmallOnes(count, FIRST_EXPIRED);
    }

    private void closeWithSmallOnes(int count, int firstExpiry) {
        Pair small = hub.open(5_000_000);
        IntStream.range(0, count).forEach(i -> small.pay(small.bob, 2 + i, 5_000_000, firstExpiry + i));
        small.exchange();
        hub.close(small);
    }
}
