package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Two channels end, and the wallet has more coins than that. In one, small HTLCs of the hub's expire block after block,
 * each with a transaction and a coin of its own. In the other a large HTLC is due that the hub has paid on. Estimates
 * are right: every so many blocks one takes what pays the rate for 18.
 */
@Tag("proof")
class ExpiredOfAnotherChannelTest {
    private static final int EXPIRY = TestNode.HEIGHT + 80;
    private static final int FIRST_EXPIRED = EXPIRY - 24;
    private static final int EXPIRED = 24;
    private static final int ESTIMATE_PER_KW = 1_000;
    private static final int SOON_PER_KW = 3_000;

    private final HubWithOneWallet hub = new HubWithOneWallet();

    @ParameterizedTest
    @CsvSource({"2, 8, true", "2, 8, false", "3, 12, true", "3, 12, false"})
    void smallHtlcsWithTimeLeaveACoinForWhatIsDueElsewhere(int coins, int every, boolean dueAsksFirst) {
        hub.earn(coins, 100_000);
        Pair first = hub.open(5_000_000);
        Pair second = hub.open(5_000_000);
        Pair due = dueAsksFirst ? first : second;
        Pair small = dueAsksFirst ? second : first;
        due.pay(due.alice, 1, 3_000_000_000L, EXPIRY);
        due.exchange();
        for (int i = 0; i < EXPIRED; i++) {
            small.pay(small.bob, 2 + i, 5_000_000, FIRST_EXPIRED + i);
        }
        small.exchange();
        assertThat(small.bob.commitments().offered().htlcs()).hasSize(EXPIRED);
        hub.close(small);
        due.disconnect();
        due.bob.effects.clear();
        hub.tell(due, new Command.PayDebts());
        hub.mineUntil(FIRST_EXPIRED - 1);
        hub.estimates(ESTIMATE_PER_KW);
        hub.hub.soonPerKw = SOON_PER_KW;
        hub.tell(due, new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        for (int height = FIRST_EXPIRED; height <= EXPIRY; height++) {
            boolean isCheap = (height - FIRST_EXPIRED) % every == 0;
            hub.chain.ledger.fullBelowPerKw = (isCheap ? ESTIMATE_PER_KW : SOON_PER_KW) * 3L / 4;
            hub.mineUntil(height);
        }
        assertThat(HubWithOneWallet.isClaimed(due)).as("the large HTLC is claimed before it expires").isTrue();
    }

    /** The process dies between the wallet's record and the channel's. Every block takes what pays the estimate. */
    @Test
    void whatWaitsForItsTurnKeepsNoCoinOfWhichItNeverHeard() {
        hub.earn(1, 100_000);
        Pair due = hub.closedWith(3_000_000, EXPIRY);
        Pair small = hub.open(5_000_000);
        small.pay(small.bob, 2, 50_000_000, EXPIRY - 15);
        small.exchange();
        hub.close(small);
        hub.mineUntil(EXPIRY - 16);
        hub.deafToWallet = true;
        hub.mineUntil(EXPIRY - 15);
        hub.learnsPreimage(due);
        hub.deafToWallet = false;
        hub.restarts();
        hub.mineUntil(EXPIRY);
        assertThat(HubWithOneWallet.isClaimed(due)).as("the large HTLC is claimed before it expires").isTrue();
        assertThat(HubWithOneWallet.state(small).facts().taken()).as("and the expired one").isNotEmpty();
    }
}
