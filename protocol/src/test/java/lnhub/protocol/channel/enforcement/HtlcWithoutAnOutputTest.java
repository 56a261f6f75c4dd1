package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.limits.ChannelPolicy;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Bob, the hub, has the preimage of an HTLC whose sender has gone. Only what has an output can be claimed on chain. */
class HtlcWithoutAnOutputTest {
    private static final int BLOCKS = 20;

    @ParameterizedTest
    @CsvSource({"1000, false", "300000, false", "10000000, true"})
    void isNoReasonToClose(long amountMsat, boolean closes) {
        Pair pair = Pair.open();
        pair.hold = true;
        pair.pay(pair.alice, 1, amountMsat, pair.alice.node.height + BLOCKS);
        pair.exchange();
        long id = pair.bob.last(Effect.Deliver.class).orElseThrow().htlcId();
        pair.disconnect();
        pair.bob.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        pair.bob.node.height += BLOCKS - ChannelPolicy.DEFAULT.fulfillSafetyBlocks();
        pair.bob.tell(new Command.NewBlock(pair.bob.node.height));
        assertThat(pair.bob.journal.has(Event.ForceCloseStarted.class)).isEqualTo(closes);
        if (!closes) {
            pair.connect();
            pair.exchange();
            assertThat(pair.outcomes.get(1L).isFulfilled()).as("paid when the peer is back").isTrue();
        }
    }
}
