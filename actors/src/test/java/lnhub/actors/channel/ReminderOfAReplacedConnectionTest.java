package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An error was heard, and closed nothing. The peer is back and well, while its old connection takes stock again. */
@Timeout(60)
class ReminderOfAReplacedConnectionTest extends ChannelEntityFixture {
    private static final Bytes32 ID = TestStates.params(1).channelId();

    @ParameterizedTest
    @CsvSource({"unknown channel,false", "unknown channel,true", "internal error,false", "internal error,true"})
    void theChannelGoesOn(String text, boolean reminded) {
        ActorRef<ChannelCommand> channel = openBesideASilentChain();
        channel.tell(new ChannelCommand.Tell(new Command.CaughtUp(600)));
        TestProbe<ConnectionCommand> old = kit.createTestProbe();
        connect(channel, old);
        channel.tell(new ChannelCommand.Tell(new Command.PeerError(text)));

        ActorRef<ConnectionCommand> next = kit.<ConnectionCommand>createTestProbe().ref();
        channel.tell(new ChannelCommand.PeerConnected(next, new Command.PeerFeatures(true, true, true, true)));
        channel.tell(new ChannelCommand.FromPeer(next, 1,
                new ChannelReestablish(ID, 1, 0, Bytes32.ZEROES, TestStates.key(3), TlvStream.EMPTY)));
        if (reminded) {
            channel.tell(new ChannelCommand.LastError(old.ref(), ID, text));
        }
        channel.tell(new ChannelCommand.PeerIsThere(next));

        TestProbe<ChannelCommand.Snapshot> answer = kit.createTestProbe();
        channel.tell(new ChannelCommand.Query(answer.ref()));
        ChannelCommand.Snapshot after = answer.receiveMessage(SOON);
        assertThat(after.state()).isInstanceOf(Normal.class);
        assertThat(after.connected()).as("whether it uses the new connection").isTrue();
    }
}
