package lnhub.protocol.channel.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/**
 * A payment to ourselves that is one too many for the fee reserve. When a payee answers temporary_channel_failure lnd
 * takes it for a fault of the node, and avoids it for all other payments too. Bob is the hub.
 */
class BusyPayeeTest {
    /** 100 satoshi per virtual byte: 300,000 sat pay for twelve claims. */
    private static final int STORM_PER_KW = 25_000;
    private static final int PAYABLE = 12;
    private static final long AMOUNT_MSAT = 100_000_000;

    @Test
    void isNotBlamed() {
        TestNode hub = new TestNode(1);
        hub.policy = Records.with(ChannelPolicy.DEFAULT, "claimReserveSat", 300_000L);
        Pair pair = new Pair(new TestNode(0), hub, 0).opened(CommitmentFormat.ANCHORS, 10_000_000, 1_000_000_000L);
        pair.hold = true;
        hub.feeratePerKw = STORM_PER_KW;
        for (int payment = 1; payment <= PAYABLE + 1; payment++) {
            pair.pay(pair.alice, payment, AMOUNT_MSAT);
        }
        pair.exchange();
        assertThat(pair.failure(PAYABLE + 1, pair.alice, AMOUNT_MSAT))
                .isInstanceOf(FailureMessage.IncorrectOrUnknownPaymentDetails.class);
    }
}
