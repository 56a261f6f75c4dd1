package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.forwarding.CommitmentFeerate;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.wire.UpdateAddHtlc;
import lnhub.protocol.wire.UpdateFee;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Bob is an LDK. It closes the channel for any change of the fee rate while more than 10,000 msat for each satoshi per
 * 1000 weight units of its highest estimate, 253 at least, is in HTLCs without outputs, and counts those that are not
 * signed yet: up to 0.1 when update_fee comes, since 0.2 when it is signed (ln/channel.rs, update_fee,
 * validate_update_fee). Small payments stream to him when a block comes after which fees have fallen.
 */
class DustThatIsNotSignedTest {
    private static final long LDK_CLOSES_ABOVE_MSAT = 253 * 10_000;

    private final Pair pair = new Pair();

    @BeforeEach
    void sevenPaymentsAreUnderWay() {
        pair.alice.node.feeratePerKw = 1_000;
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        pair.hold = true;
        for (int payment = 1; payment <= 6; payment++) {
            pair.pay(pair.alice, payment, 353_000);
        }
        pair.exchange();
        pair.pay(pair.alice, 7, 353_000);
        pair.alice.sign();
    }

    private void feesFall() {
        pair.alice.node.feeratePerKw = 253;
        CommitmentFeerate.due(pair.alice.state(), pair.alice.node.context(pair.alice.ref))
                .ifPresent(pair.alice::tell);
    }

    private long dustMsat() {
        return pair.alice.sent(UpdateAddHtlc.class).stream().mapToLong(UpdateAddHtlc::amountMsat).sum();
    }

    @Test
    void noRateIsChangedWhileItIsTooMuch() {
        pair.pay(pair.alice, 8, 353_000);
        feesFall();
        assertThat(dustMsat()).isGreaterThan(LDK_CLOSES_ABOVE_MSAT);
        assertThat(pair.alice.sent(UpdateFee.class)).as("with %d msat in HTLCs without outputs", dustMsat()).isEmpty();
    }

    /** A lower rate is signed up to ten seconds after it was said. */
    @Test
    void noMoreIsAddedToARateThatIsNotSigned() {
        feesFall();
        assertThat(pair.alice.sent(UpdateFee.class)).hasSize(1);
        pair.pay(pair.alice, 8, 353_000);
        assertThat(dustMsat()).isLessThanOrEqualTo(LDK_CLOSES_ABOVE_MSAT);
    }
}
