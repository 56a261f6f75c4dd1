package lnhub.actors.payment;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.commitment.Settlement;
import org.junit.jupiter.api.Test;

/**
 * A peer says update_fulfill_htlc, signs nothing, and connects again: once a second until the HTLC expires. His channel
 * tells the payment each time, which has left memory in between, has no snapshot, and reads all its records.
 */
class PreimageThatIsNeverSignedTest extends PaymentHarness {
    private static final int CONNECTIONS = 200;

    @Test
    void doesNotFillTheJournalOfItsPayment() {
        payOver(route);

        for (int connection = 0; connection < CONNECTIONS; connection++) {
            settle(route, 1, new Settlement.Fulfilled(preimage));
            expectAck(route, 1);
            crash(() -> clock.advance(1_000));
        }

        assertThat(TestJournal.events("payment|" + paymentHash.toHex())).isLessThan(CONNECTIONS / 2);
    }
}
