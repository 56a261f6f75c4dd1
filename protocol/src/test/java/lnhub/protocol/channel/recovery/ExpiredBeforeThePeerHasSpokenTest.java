package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.limits.ChannelPolicy;
import org.junit.jupiter.api.Test;

/**
 * A process that has just recovered does not know whether its database has lost its last records: the peer will show
 * it. An HTLC that expires meanwhile must not make it publish at once what may be revoked.
 */
class ExpiredBeforeThePeerHasSpokenTest {
    private static final int EXPIRY = TestNode.HEIGHT + 40;

    private final Pair pair = Pair.open();

    private void offer(End payer) {
        pair.hold = true;
        pair.pay(payer, 1, 10_000_000, EXPIRY);
        pair.exchange();
    }

    /** @return blocks from the HTLC's expiry until Alice closes the channel for it */
    private int closesAfter() {
        for (int height = pair.alice.node.height + 1; height < EXPIRY + 100; height++) {
            pair.alice.node.height = height;
            pair.alice.tell(new Command.NewBlock(height));
            if (pair.alice.journal.has(Event.ForceCloseStarted.class)) {
                return height - EXPIRY;
            }
        }
        throw new AssertionError("it is never closed");
    }

    @Test
    void anHtlcOfOursWaitsSomeBlocksMoreForAPeerThatIsAway() {
        offer(pair.alice);
        pair.disconnect();
        pair.alice.crash();
        assertThat(closesAfter()).isEqualTo(2 + 6);
    }

    @Test
    void itWaitsNoLongerWhileThePeerThatHasSpokenIsThere() {
        offer(pair.alice);
        pair.disconnect();
        pair.alice.crash();
        pair.reconnect();
        assertThat(closesAfter()).isEqualTo(2);
    }

    /** Its numbers may have stalled. */
    @Test
    void itWaitsAgainWhenThatPeerHasGone() {
        offer(pair.alice);
        pair.disconnect();
        pair.alice.crash();
        pair.reconnect();
        pair.disconnect();
        assertThat(closesAfter()).isEqualTo(2 + 6);
    }

    @Test
    void butNotForOneThatHasSigned() {
        offer(pair.alice);
        pair.disconnect();
        pair.alice.crash();
        pair.reconnect();
        pair.pay(pair.alice, 2, 10_000_000, EXPIRY + 50);
        pair.exchange();
        pair.disconnect();
        assertThat(closesAfter()).isEqualTo(2);
    }

    /** Blocks of the outage came all at once, before any peer could come. */
    @Test
    void theBlocksOfAnOutageAreNotCounted() {
        offer(pair.alice);
        pair.disconnect();
        pair.alice.crash();
        pair.alice.node.height = EXPIRY + 5;
        pair.alice.node.followedSince = EXPIRY + 5;
        assertThat(closesAfter()).isEqualTo(5 + 6);
    }

    /** The HTLC upstream expires, too. */
    @Test
    void afterALongOutageThereIsNoTimeToWait() {
        offer(pair.alice);
        pair.disconnect();
        pair.alice.crash();
        pair.alice.node.height = EXPIRY + 30;
        pair.alice.node.followedSince = EXPIRY + 30;
        assertThat(closesAfter()).isEqualTo(31);
    }

    /** After that the peer takes it back, although we have paid for it. */
    @Test
    void whatWeCanClaimDoesNotWait() {
        offer(pair.bob);
        long id = pair.alice.last(Effect.Deliver.class).orElseThrow().htlcId();
        pair.disconnect();
        pair.alice.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        pair.alice.crash();
        assertThat(closesAfter()).isEqualTo(-ChannelPolicy.DEFAULT.fulfillSafetyBlocks());
    }
}
