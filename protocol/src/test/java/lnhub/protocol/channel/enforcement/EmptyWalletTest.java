package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/**
 * The wallet has nothing: all was spent on closes, or others have opened all channels. An HTLC-success transaction with
 * anchors needs a coin, so what is paid on goes back to a peer that falls silent. The hub is Bob.
 */
class EmptyWalletTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 60;
    private static final long MOST_SAT = ChannelPolicy.DEFAULT.maxDustExposureMsat() / 1000;

    @Test
    void noMoreIsPaidOnThanMayBeLost() {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(HEIGHT),
                new TestWallet(1, 500, true), Records.with(ChannelPolicy.DEFAULT, "claimReserveSat", 50_000L));
        chained.bob.end.node.claimSat = 500;
        chained.pair.hold = true;
        for (int payment = 1; payment <= 5; payment++) {
            chained.pair.pay(chained.pair.alice, payment, 800_000_000L, EXPIRY);
        }
        chained.pair.exchange();
        long paidOnSat = chained.pair.bob.effects(Effect.Deliver.class).stream()
                .mapToLong(Effect.Deliver::amountMsat).sum() / 1000;
        assertThat(paidOnSat).as("no coin claims any of it").isLessThanOrEqualTo(MOST_SAT);
    }
}
