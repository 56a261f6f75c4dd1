package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import org.junit.jupiter.api.Test;

/** The line was down for hours. Blocks come back sooner than a peer behind Tor, who has the preimage ready. */
class ExpiredDuringAnOutageTest {

    @Test
    void anHtlcThatBlocksOfAnOutageHaveExpiredIsNoReasonToCloseYet() {
        Pair pair = Pair.open();
        pair.hold = true;
        int expiry = pair.alice.node.height + 40;
        pair.pay(pair.alice, 1, 10_000_000, expiry);
        pair.exchange();
        long id = pair.bob.last(Effect.Deliver.class).orElseThrow().htlcId();
        pair.disconnect();
        pair.bob.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        for (int height = pair.alice.node.height + 1; height <= expiry + 10; height++) {
            pair.alice.node.height = height;
            pair.alice.node.followedSince = height;
            pair.alice.tell(new Command.NewBlock(height));
        }
        assertThat(pair.alice.journal.has(Event.ForceCloseStarted.class)).isFalse();
        pair.connect();
        pair.exchange();
        assertThat(pair.outcomes.get(1L).isFulfilled()).as("ended when the peer was back").isTrue();
    }
}
