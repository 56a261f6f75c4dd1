package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/** Whoever rests is not told of each block: then no block may mean anything to it. */
class ChannelAtRestTest {
    private final Pair pair = new Pair();

    private boolean rests() {
        return ((Normal) pair.alice.state()).isAtRest(pair.alice.node.height, pair.alice.node.policy);
    }

    private boolean isIdle() {
        return ((Normal) pair.alice.state()).isIdle(pair.alice.entity.link, pair.alice.node.height,
                pair.alice.node.policy);
    }

    /** It is asked less often what it owes: then it must owe nothing, and wait for nothing. */
    @Test
    void anHtlcKeepsItFromBeingIdleAndSoDoesAPeerThatHasNotSaidWhereItIs() {
        pair.announced = false;
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        pair.alice.node.height += 100;
        assertThat(isIdle()).isTrue();
        pair.disconnect();
        assertThat(isIdle()).as("without a connection").isTrue();
        pair.alice.tell(new Command.Connected(pair.features));
        assertThat(isIdle()).as("before the peer has answered").isFalse();
        pair.reconnect();
        assertThat(isIdle()).isTrue();
        pair.hold = true;
        pair.pay(pair.alice, 1, 1_000_000);
        assertThat(isIdle()).as("with a proposal").isFalse();
        pair.exchange();
        assertThat(isIdle()).as("with an HTLC").isFalse();
    }

    @Test
    void anHtlcOrACloseWakesIt() {
        pair.announced = false;
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        pair.alice.node.height += 100;
        assertThat(rests()).isTrue();
        pair.hold = true;
        pair.pay(pair.alice, 1, 1_000_000);
        pair.exchange();
        assertThat(rests()).as("with an HTLC").isFalse();
    }

    @Test
    void untilItIsAnnouncedItHearsOfEachBlock() {
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        Normal open = (Normal) pair.alice.state();
        int funded = open.funded().shortChannelId().orElseThrow().blockHeight();
        ChannelPolicy policy = pair.alice.node.policy;
        assertThat(open.isAtRest(funded + policy.announceDepth() - 1, policy)).isFalse();
    }
}
