package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReady;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The peer has given up a connection long ago, and gone on over another one; a standby lacks all that. The numbers that
 * had stalled on the first one fit the standby's state. Nobody answers a ping over it any more.
 */
@Timeout(60)
class StalledConnectionTest extends ChannelEntityFixture {
    private static final Bytes32 CHANNEL_ID = TestStates.params(1).channelId();
    private static final ChannelReestablish NUMBERS = new ChannelReestablish(CHANNEL_ID, 1, 0, Bytes32.ZEROES,
            TestStates.key(3), TlvStream.EMPTY);
    private static final ChannelCommand ERROR = new ChannelCommand.Tell(new Command.PeerError("go"));

    private ActorRef<ChannelCommand> channel;
    private TestProbe<ConnectionCommand> connection;

    @BeforeEach
    void hearNumbers() {
        channel = openBesideASilentChain();
        channel.tell(new ChannelCommand.Tell(new Command.CaughtUp(600)));
        connection = begin();
        channel.tell(new ChannelCommand.FromPeer(connection.ref(), 1, NUMBERS));
    }

    private TestProbe<ConnectionCommand> begin() {
        TestProbe<ConnectionCommand> fresh = kit.createTestProbe();
        channel.tell(new ChannelCommand.PeerConnected(fresh.ref(), new Command.PeerFeatures(true, true, true, true)));
        return fresh;
    }

    /** Were they heard, offers would be refused that the peer holds, and an HTLC that is due would be enforced. */
    @Test
    void itsNumbersAreNotHeard() {
        assertThat(snapshot().connected()).isFalse();
        channel.tell(new ChannelCommand.PeerIsThere(connection.ref()));
        assertThat(snapshot().connected()).as("those of a peer that is there").isTrue();
    }

    @Test
    void theyVouchForNoError() {
        channel.tell(ERROR);
        channel.tell(new ChannelCommand.PeerDisconnected(connection.ref()));
        assertThat(snapshot().state()).isInstanceOf(Normal.class);
    }

    @Test
    void theAnswerOverAnotherConnectionSaysNothingOfIt() {
        channel.tell(new ChannelCommand.PeerIsThere(kit.<ConnectionCommand>createTestProbe().ref()));
        assertThat(snapshot().connected()).isFalse();
    }

    @Tag("ci")
    @Test
    void aQuestionThatWasLostIsRepeated() {
        connection.expectMessage(SOON, new ConnectionCommand.AskPeer(channel));
        connection.expectMessage(SOON, new ConnectionCommand.AskPeer(channel));
    }

    /** The pong comes behind the numbers of all the peer's channels, which may be more than the connection's credit. */
    @Test
    void theConnectionMayReadOnForThePong() {
        channel.tell(new ChannelCommand.Count(connection.ref(), 1));
        assertThat(connection.fishForMessage(SOON, told -> told instanceof ConnectionCommand.AskPeer
                ? FishingOutcomes.continueAndIgnore() : FishingOutcomes.complete()))
                .containsExactly(new ConnectionCommand.Counted(REF, 0, 1));
    }

    @Test
    void whoSaysMuchAndWithholdsHisPongIsHungUpOn() {
        for (int number = 2; number < 30; number++) {
            channel.tell(new ChannelCommand.FromPeer(connection.ref(), number, NUMBERS));
        }
        connection.fishForMessage(SOON, told -> told instanceof ConnectionCommand.Close
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore());
    }

    /** The connection counts it as dealt with, and the channel's funding may be made up: strangers have a thousand. */
    @Test
    void aLongMessageIsNotKeptForThePong() {
        channel.tell(new ChannelCommand.FromPeer(connection.ref(), 2,
                new ChannelReady(CHANNEL_ID, TestStates.key(3), TlvStream.of(101, Bytes.wrap(new byte[65_000])))));
        channel.tell(new ChannelCommand.Count(connection.ref(), 2));
        assertThat(connection.fishForMessage(SOON, told -> told instanceof ConnectionCommand.AskPeer
                ? FishingOutcomes.continueAndIgnore() : FishingOutcomes.complete()))
                .singleElement().isInstanceOf(ConnectionCommand.Close.class);
    }

    /** Its numbers have fitted before, so the state is the latest. */
    @Test
    void thePeerThatHangsUpBehindItsErrorIsHeard() {
        channel.tell(new ChannelCommand.PeerIsThere(connection.ref()));
        channel.tell(new ChannelCommand.Count(connection.ref(), 1));
        TestProbe<ConnectionCommand> next = begin();
        channel.tell(ERROR);
        channel.tell(new ChannelCommand.PeerDisconnected(next.ref()));
        assertThat(snapshot().state()).isInstanceOf(OnChain.class);
    }

    private ChannelCommand.Snapshot snapshot() {
        TestProbe<ChannelCommand.Snapshot> asked = kit.createTestProbe();
        channel.tell(new ChannelCommand.Query(asked.ref()));
        return asked.receiveMessage(SOON);
    }
}
