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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A connection reminds its channels of the peer's last error. For this one, which passes, a channel hangs up. */
@Timeout(60)
class RepeatedErrorTest extends ChannelEntityFixture {
    private static final Bytes32 ID = TestStates.params(1).channelId();
    private static final String TEXT = "internal error";

    private ActorRef<ChannelCommand> channel;
    private TestProbe<ConnectionCommand> connection;

    @BeforeEach
    void resume() {
        channel = openBesideASilentChain();
        channel.tell(new ChannelCommand.Tell(new Command.CaughtUp(600)));
        connectAnew();
    }

    @Test
    void oneThatWasMissedIsHeardOnEachConnection() {
        assertThat(isUpAfter(new ChannelCommand.LastError(connection.ref(), ID, TEXT))).isFalse();
        connectAnew();
        assertThat(isUpAfter(new ChannelCommand.LastError(connection.ref(), Bytes32.ZEROES, TEXT))).isFalse();
    }

    @Test
    void notOneOfAnotherConnectionNorUnderAnotherId() {
        assertThat(isUpAfter(new ChannelCommand.LastError(kit.system().ignoreRef(), ID, TEXT))).isTrue();
        assertThat(isUpAfter(new ChannelCommand.LastError(connection.ref(), TestStates.bytes32(77), TEXT))).isTrue();
    }

    private void connectAnew() {
        connection = kit.createTestProbe();
        connect(channel, connection);
        assertThat(isUpAfter(new ChannelCommand.FromPeer(connection.ref(), 1,
                new ChannelReestablish(ID, 1, 0, Bytes32.ZEROES, TestStates.key(3), TlvStream.EMPTY)))).isTrue();
    }

    private boolean isUpAfter(ChannelCommand message) {
        TestProbe<ChannelCommand.Snapshot> answer = kit.createTestProbe();
        channel.tell(message);
        channel.tell(new ChannelCommand.Query(answer.ref()));
        return answer.receiveMessage(SOON).connected();
    }
}
