package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A peer shows that our state is the latest, and then fails the channel, once. */
@Timeout(60)
class EarlyErrorTest extends ChannelEntityFixture {
    private ActorRef<ChannelCommand> channel;

    @BeforeEach
    void recover() {
        channel = openBesideASilentChain();
    }

    @Test
    void theChannelIsClosed() {
        caughtUp();
        failedByThePeer();
        assertThat(state()).isInstanceOf(OnChain.class);
    }

    /** The error waits behind the numbers: it would not be believed without them, nor heard again after them. */
    @Test
    void alsoOneThatWasCatchingUpWithTheChain() {
        failedByThePeer();
        caughtUp();
        assertThat(state()).isInstanceOf(OnChain.class);
    }

    private void caughtUp() {
        channel.tell(new ChannelCommand.Tell(new Command.CaughtUp(600)));
    }

    private void failedByThePeer() {
        TestProbe<ConnectionCommand> connection = kit.createTestProbe();
        connect(channel, connection);
        channel.tell(new ChannelCommand.FromPeer(connection.ref(), 1, new ChannelReestablish(
                TestStates.params(1).channelId(), 1, 0, Bytes32.ZEROES, TestStates.key(3), TlvStream.EMPTY)));
        channel.tell(new ChannelCommand.Tell(new Command.PeerError("please close")));
    }

    private ChannelState state() {
        TestProbe<ChannelCommand.Snapshot> asked = kit.createTestProbe();
        channel.tell(new ChannelCommand.Query(asked.ref()));
        return asked.receiveMessage(SOON).state();
    }
}
