package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.Claim;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A small pinned HTLC holds the hub's large coin. A claim that asks meanwhile gets the crumbs that the peer has sent,
 * and is too dear with them. Then it gets a small coin, and is not any more. When it is due, blocks ask for more than
 * that coin pays.
 */
@Tag("proof")
class OnceTooDearTest extends PinnedHtlcsFixture {
    private static final int EXPIRY = FIRST_EXPIRY + 60;
    private static final long PINNED_SAT = 30_000;
    private static final long DUE_SAT = 300_000;

    @ParameterizedTest
    @ValueSource(ints = {0, 100})
    void whatHasPaidTheEstimateSinceGetsTheCoinOfAPinnedOne(int crumbs) {
        Pair pair = openWith(1, 300_000);
        pair.alice.tell(new Command.ChangeFeerate(PER_KW));
        pair.pay(pair.bob, 1, PINNED_SAT * 1000, FIRST_EXPIRY);
        pair.pay(pair.alice, 2, DUE_SAT * 1000, EXPIRY);
        close();
        pin(1, 1, 20_000, false);
        mineUntil(EXPIRY - 25);
        hub.end.node.feeratePerKw = 7_000;
        ledger.fullBelowPerKw = 21_000;
        hub.earn(crumbs, 330);
        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(2)), Optional.empty()));
        hub.earn(1, 20_000);

        mineUntil(EXPIRY);

        assertThat(open(Claim.Kind.HTLC_SUCCESS)).as("what the peer can take back").isEmpty();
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
