package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.forwarding.CommitmentFeerate;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Alice, the hub, has opened the channel and has forwarded all that she can over it to Bob. Then fees rise. */
class RoomForThePeersHtlcsTest {
    private static final int LOW = 316;
    private static final int WEEKLY = 2_000;
    private final Pair pair = Pair.drainable();

    @BeforeEach
    void drain() {
        pair.alice.node.feeratePerKw = LOW;
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        pair.drain(pair.alice);
        assertThat(pair.bob.commitments().feeratePerKw()).isEqualTo(LOW);
    }

    /** Before: the channel works towards the hub, which is all that it is good for now. */
    @Test
    void bobCanPayBeforeFeesRise() {
        pair.pay(pair.bob, 900, 1_000_000);
        pair.exchange();
        assertThat(pair.outcomes).containsKey(900L);
    }

    /** No implementation offers an HTLC whose output the funder could not pay for (BOLT 2, "Adding an HTLC"). */
    @Test
    void bobCanStillPayWhenFeesHaveRisen() {
        pair.alice.node.feeratePerKw = 2_500;
        assertThat(CommitmentFeerate.due(pair.alice.state(), pair.alice.node.context(pair.alice.ref)))
                .as("a raise, which would leave Bob no room").isEmpty();
        pair.exchange();
        pair.pay(pair.bob, 900, 1_000_000);
        pair.exchange();
        assertThat(pair.outcomes).as("at %d sat/kw", pair.alice.commitments().feeratePerKw()).containsKey(900L);
    }

    /**
     * The estimate for a week rises from 1 to 8 sat/vB, as in much of 2023 and 2024, and no mempool is full. The hub
     * cannot reach that rate: whoever closes for less closes all the same, and all others need no raise.
     */
    @Test
    void bobCanPayWhereTheRateThatIsAskedForIsOutOfReach() {
        pair.pay(pair.bob, 900, 1_000_000);
        pair.exchange();
        assertThat(pair.outcomes).as("before").containsKey(900L);
        pair.pay(pair.alice, 901, 1_000_000);
        pair.exchange();
        pair.alice.node.feeratePerKw = 2_500;
        pair.alice.node.weeklyPerKw = WEEKLY;
        pair.alice.node.nowMs += 600_000;
        CommitmentFeerate.due(pair.alice.state(), pair.alice.node.context(pair.alice.ref)).ifPresent(pair.alice::tell);
        pair.exchange();
        assertThat(pair.bob.commitments().feeratePerKw()).as("the hub cannot pay what is asked for")
                .isLessThan(WEEKLY);
        pair.pay(pair.bob, 902, 1_000_000);
        pair.exchange();
        assertThat(pair.outcomes).as("Bob, who has %d sat there, pays 1,000 sat at %d sat/kw",
                pair.bob.commitments().localMsat() / 1000, pair.bob.commitments().feeratePerKw()).containsKey(902L);
    }
}
