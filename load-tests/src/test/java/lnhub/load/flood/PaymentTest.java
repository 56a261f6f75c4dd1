package lnhub.load.flood;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.load.flood.Payment.Kind;
import lnhub.load.flood.Payment.Outcome;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.onion.BuiltOnion;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.FailureOnion;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;

/** Which ends of a payment are as they should be. */
class PaymentTest {
    private static final Bytes32 PREIMAGE = Hashes.sha256(new byte[] {1});
    private static final Bytes32 OF_HUB = Hashes.sha256(new byte[] {2});
    private static final Bytes32 OF_PAYEE = Hashes.sha256(new byte[] {3});

    private static Payment payment(Kind kind) {
        return new Payment(kind, null, null, null, null, 1_000, 1, PREIMAGE, Hashes.sha256(PREIMAGE.toArray()),
                200, 100, new BuiltOnion(Bytes.EMPTY, List.of(OF_HUB, OF_PAYEE)), 0, true, 0);
    }

    private static Settlement fromHub(FailureMessage failure) {
        return new Settlement.Failed(FailureOnion.create(OF_HUB, failure));
    }

    private static Settlement fromPayee(Settlement refusal) {
        return new Settlement.Failed(FailureOnion.wrap(OF_HUB, ((Settlement.Failed) refusal).reason()));
    }

    @Test
    void onlyThePreimageSettles() {
        assertThat(payment(Kind.PAID).outcome(new Settlement.Fulfilled(PREIMAGE))).isEqualTo(Outcome.SETTLED);
        assertThat(payment(Kind.PAID).outcome(new Settlement.Fulfilled(OF_HUB))).isEqualTo(Outcome.WRONG);
        assertThat(payment(Kind.FAILS_AT_PAYEE).outcome(new Settlement.Fulfilled(PREIMAGE))).isEqualTo(Outcome.WRONG);
    }

    @Test
    void aFailureCountsAsExpectedOnlyFromWhereItWasMadeToBe() {
        Settlement unknown = fromPayee(payment(Kind.HELD).refusal(100));
        assertThat(payment(Kind.FAILS_AT_PAYEE).outcome(unknown)).isEqualTo(Outcome.FAILED_AS_EXPECTED);
        assertThat(payment(Kind.HELD).outcome(unknown)).isEqualTo(Outcome.FAILED_AS_EXPECTED);
        assertThat(payment(Kind.PAID).outcome(unknown)).isEqualTo(Outcome.WRONG);
        assertThat(payment(Kind.FAILS_AT_HUB).outcome(unknown)).isEqualTo(Outcome.WRONG);
        Settlement nowhere = fromHub(new FailureMessage.UnknownNextPeer());
        assertThat(payment(Kind.FAILS_AT_HUB).outcome(nowhere)).isEqualTo(Outcome.FAILED_AS_EXPECTED);
        assertThat(payment(Kind.PAID).outcome(nowhere)).isEqualTo(Outcome.WRONG);
        Settlement notYet = fromHub(new FailureMessage.TemporaryChannelFailure(Bytes.EMPTY));
        assertThat(payment(Kind.FAILS_AT_HUB).outcome(notYet)).isEqualTo(Outcome.FAILED_AS_EXPECTED);
    }

    @Test
    void aHubWithTooMuchToDoRefuses() {
        assertThat(payment(Kind.PAID).outcome(fromHub(new FailureMessage.TemporaryChannelFailure(Bytes.EMPTY))))
                .isEqualTo(Outcome.REFUSED);
    }

    @Test
    void aFailureThatCannotBeReadIsWrong() {
        assertThat(payment(Kind.FAILS_AT_PAYEE).outcome(new Settlement.Failed(Bytes.wrap(new byte[292]))))
                .isEqualTo(Outcome.WRONG);
    }
}
