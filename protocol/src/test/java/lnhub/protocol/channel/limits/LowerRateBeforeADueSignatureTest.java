package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.UpdateFee;
import org.junit.jupiter.api.Test;

/** A timer that has fired during a write waits in the backlog, where no later request takes it back. */
class LowerRateBeforeADueSignatureTest {
    private final Pair pair = Pair.open();

    @Test
    void theSignatureThatUpdatesGatheredForCoversNoLowerRate() {
        pair.hold = true;
        for (int payment = 1; payment <= 8; payment++) {
            pair.pay(pair.alice, payment, 20_000_000);
        }
        pair.exchange();
        pair.pay(pair.alice, 9, 20_000_000);
        assertThat(pair.alice.entity.link.signing()).isEqualTo(Link.Signing.GATHERING);
        pair.alice.sent.clear();

        pair.alice.tell(new Command.ChangeFeerate(500));
        pair.alice.sign();

        assertThat(pair.alice.sent(CommitmentSigned.class)).hasSize(1);
        assertThat(pair.alice.sent(UpdateFee.class)).as("signed without time to object").isEmpty();
    }

    @Test
    void oneThatComesWhileARevocationIsAwaitedLeavesThePeerItsTime() {
        pair.pay(pair.alice, 1, 20_000_000);
        pair.alice.sign();
        pair.alice.tell(new Command.ChangeFeerate(500));
        assertThat(pair.alice.sent(UpdateFee.class)).hasSize(1);

        pair.alice.tell(new Command.Sign());

        assertThat(pair.alice.entity.link.signing()).isEqualTo(Link.Signing.UNOPPOSED);
    }
}
