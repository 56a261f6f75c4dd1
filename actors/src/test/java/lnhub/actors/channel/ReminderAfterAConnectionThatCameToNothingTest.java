package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Command;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A channel hears late of an older connection, which is over. Then an error is lost of the one that it uses. */
@Timeout(60)
class ReminderAfterAConnectionThatCameToNothingTest extends ChannelEntityFixture {
    private static final Bytes32 ID = TestStates.params(1).channelId();

    @Test
    void isHeard() {
        ActorRef<ChannelCommand> channel = openBesideASilentChain();
        channel.tell(new ChannelCommand.Tell(new Command.CaughtUp(600)));
        TestProbe<ConnectionCommand> used = kit.createTestProbe();
        connect(channel, used);
        channel.tell(new ChannelCommand.FromPeer(used.ref(), 1,
                new ChannelReestablish(ID, 1, 0, Bytes32.ZEROES, TestStates.key(3), TlvStream.EMPTY)));
        assertThat(isUp(channel)).isTrue();
        ActorRef<ConnectionCommand> older = kit.<ConnectionCommand>createTestProbe().ref();
        channel.tell(new ChannelCommand.PeerConnected(older, new Command.PeerFeatures(true, true, true, true)));
        channel.tell(new ChannelCommand.PeerDisconnected(older));

        channel.tell(new ChannelCommand.LastError(used.ref(), ID, "internal error"));

        assertThat(isUp(channel)).as("whether it goes on behind the error").isFalse();
    }

    private boolean isUp(ActorRef<ChannelCommand> channel) {
        TestProbe<ChannelCommand.Snapshot> answer = kit.createTestProbe();
        channel.tell(new ChannelCommand.Query(answer.ref()));
        return answer.receiveMessage(SOON).connected();
    }
}
