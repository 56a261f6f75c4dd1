package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.Claim;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each horizon is estimated by itself: what pays for the next block is worth taking, whatever is said of tomorrow. */
class DearerTomorrowTest extends PinnedHtlcsFixture {
    private static final int EXPIRY = FIRST_EXPIRY + 10;

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void whatIsDueIsClaimed(int times) {
        Pair pair = openWith(1, 300_000);
        pair.pay(pair.alice, 1, 7_000_000, EXPIRY);
        close();
        hub.end.node.dayPerKw = times * PER_KW;
        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        assertThat(open(Claim.Kind.HTLC_SUCCESS)).hasSize(1);

        chained.mine(EXPIRY - ledger.height());

        assertThat(open(Claim.Kind.HTLC_SUCCESS)).as("what the peer can take back").isEmpty();
    }
}
