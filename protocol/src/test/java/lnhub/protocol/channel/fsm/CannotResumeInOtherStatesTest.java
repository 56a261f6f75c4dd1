package lnhub.protocol.channel.fsm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.UnaryOperator;
import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.opening.Readiness;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/** lnd with a busy database says numbers that fit, and that it cannot resume. Its link is gone until it reconnects. */
class CannotResumeInOtherStatesTest {
    private static final Command ERROR = new Command.PeerError("unable to resume channel, recovery required");

    /** It was pending when the connection began, so channel_ready came first. The numbers are lost, or late. */
    @Test
    void aChannelThatHasJustBecomeReadyStaysOpen() {
        Pair pair = pending();
        pair.disconnect();
        pair.connect();
        pair.alice.tell(new Command.FundingDeep(pair.scid));
        pair.bob.tell(new Command.FundingDeep(pair.scid));
        pair.alice.receive(Readiness.channelReady(pair.bob.commitments().params(), Link.DOWN,
                pair.bob.node.signer(pair.bob.ref)));
        assertThat(pair.alice.entity.link.phase()).isEqualTo(Link.Phase.READY_FIRST);

        pair.alice.tell(ERROR);

        assertThat(pair.alice.state()).isInstanceOf(Normal.class);
        pair.reconnect();
        Expect.healthy(pair);
    }

    /** The numbers have waited for the new home of its shard. */
    @Test
    void oneThatHasMovedTriesANewConnection() {
        Pair pair = Pair.open();
        pair.disconnect();
        pair.alice.crash();
        pair.connect();

        pair.alice.tell(ERROR);
        pair.deliver(pair.bob);

        assertThat(pair.alice.entity.link.takesHtlcs()).as("HTLCs go to a link that has failed").isFalse();
        assertThat(pair.alice.wantsDisconnect).isTrue();
        pair.reconnect();
        Expect.healthy(pair);
    }

    @Test
    void oneThatNegotiatesItsCloseLeavesTheConnectionToTheOthers() {
        Pair pair = Pair.open();
        pair.alice.tell(new Command.Close());
        pair.deliver(pair.alice);
        pair.deliver(pair.bob);

        assertThatItTriesOnlyNowAndThen(pair);
        assertThat(pair.alice.state()).isInstanceOf(NegotiatingClose.class);
    }

    @Test
    void soDoesOneThatWaitsForItsFunding() {
        Pair pair = pending();
        assertThatItTriesOnlyNowAndThen(pair);
        assertThat(pair.alice.state()).isInstanceOf(AwaitingReady.class);
    }

    private static Pair pending() {
        Pair pair = new Pair();
        pair.negotiate(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500, UnaryOperator.identity());
        pair.exchange();
        pair.fund();
        pair.exchange();
        return pair;
    }

    private static void assertThatItTriesOnlyNowAndThen(Pair pair) {
        for (int connection = 0; connection < 50; connection++) {
            pair.disconnect();
            pair.alice.wantsDisconnect = false;
            pair.connect();
            pair.deliver(pair.bob);
            pair.alice.tell(ERROR);
        }
        pair.alice.tell(new Command.PayDebts());
        assertThat(pair.alice.wantsDisconnect).as("the 50th connection is ended at once").isFalse();
        pair.alice.node.nowMs += 120_000;
        pair.alice.tell(new Command.PayDebts());
        assertThat(pair.alice.wantsDisconnect).as("it is ended two minutes later").isTrue();
    }
}
