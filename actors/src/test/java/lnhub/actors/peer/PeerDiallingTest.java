package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.PeerCommand;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A peer comes and goes: who is told of it, when it is dialled, and where. */
@Tag("proof")
class PeerDiallingTest extends PeerFixture {
    @Test
    void itIsToldWhenAPeerComesAndGoes() {
        connected();
        connection.expectMessageClass(ConnectionCommand.Attach.class);
        TestProbe<ConnectionCommand> second = kit.createTestProbe();
        connected(second);
        second.expectMessageClass(ConnectionCommand.Attach.class);
        peer.tell(new PeerCommand.Disconnected(connection.ref(), "replaced"));
        peer.tell(new PeerCommand.Disconnected(second.ref(), "gone"));
        second.awaitAssert(SOON, () -> assertThat(presence)
                .containsExactly(new PeerPresence(PEER, true), new PeerPresence(PEER, false)));
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        awaitChannels(1);
        presence.clear();
        kit.stop(peer);
        peer = spawn();
        second.awaitAssert(SOON, () -> assertThat(presence)
                .as("what had the connection may have died").containsExactly(new PeerPresence(PEER, false)));
    }

    /** While the entity was on its way to this process, each of two connections told it more than once. */
    @Test
    void aConnectionThatWasReplacedDoesNotReplaceTheNewOne() {
        TestProbe<ConnectionCommand> next = kit.createTestProbe();
        connected();
        connected(next);
        connected();
        connected(next);
        connection.expectMessageClass(ConnectionCommand.Attach.class);
        connection.expectMessageClass(ConnectionCommand.Close.class);
        next.expectMessageClass(ConnectionCommand.Attach.class);
        next.expectMessageClass(ConnectionCommand.Attach.class);
    }

    /** LDK has stopped, and has forgotten us with its last channel; it had always dialled us. */
    @Test
    void aPeerThatOnlyEverDialledUsIsDialledWhereItSaysThatItIs() {
        PeerCommand.Address one = new PeerCommand.Address("127.0.0.1", 9001);
        PeerCommand.Address other = new PeerCommand.Address("::1", 9002);
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        connected();
        connection.expectMessageClass(ConnectionCommand.Attach.class);
        announced = List.of(one, other);
        peer.tell(new PeerCommand.Disconnected(connection.ref(), "it has stopped"));
        dialled.expectMessage(one);
        dialled.expectMessage(other);
        dialled.expectMessage(one);
    }

    /** The node has lost its data, and the peer has never dialled it. */
    @Test
    void aPeerIsDialledWhereABackupSaysThatItWas() {
        var first = new PeerCommand.Address("127.0.0.1", 9001);
        var second = new PeerCommand.Address("127.0.0.1", 9002);
        peer.tell(new PeerCommand.Recall(List.of(first, second)));
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        dialled.expectMessage(SOON, first);
        dialled.expectMessage(SOON, second);
        kit.stop(peer);
        peer = spawn();
        TestProbe<PeerCommand.Located> located = kit.createTestProbe();
        peer.tell(new PeerCommand.Locate(located.ref()));
        assertThat(located.receiveMessage(SOON).addresses()).as("after a restart").containsExactly(first);
    }

    /** The operator restores all copies that he has. The peer had moved between two of them. */
    @Test
    void anOlderBackupTakesNoAddressAway() {
        var before = new PeerCommand.Address("127.0.0.1", 9001);
        var now = new PeerCommand.Address("127.0.0.1", 9002);
        peer.tell(new PeerCommand.Recall(List.of(before, now)));
        peer.tell(new PeerCommand.Recall(List.of(before)));
        TestProbe<PeerCommand.Located> located = kit.createTestProbe();
        peer.tell(new PeerCommand.Locate(located.ref()));
        assertThat(located.receiveMessage(SOON).addresses()).containsExactly(before, now);
    }

    /** It costs a stranger nothing to come with a new key each time. */
    @Test
    void whoHasLeftAndHasNoChannelIsKeptInMemoryNoLonger() {
        awaitFirstLook();
        connected();
        connection.expectMessageClass(ConnectionCommand.Attach.class);
        peer.tell(new PeerCommand.Reconnect());
        awaitChannels(0);
        passivated.expectNoMessage(Duration.ZERO);
        peer.tell(new PeerCommand.Disconnected(connection.ref(), "it has left"));
        passivated.expectMessage(peer);
    }

    @Test
    void aPermanentPeerIsDialledWithoutAChannelUntilItIsSoNoMore() {
        awaitFirstLook();
        PeerCommand.Address there = new PeerCommand.Address("127.0.0.1", 9001);
        permanent = List.of(there);
        peer.tell(new PeerCommand.Reconnect());
        dialled.expectMessage(SOON, there);
        dialled.expectMessage(SOON, there);
        assertThat(dialledAgain).as("a process that may have been replaced does not dial").isTrue();
        passivated.expectNoMessage(Duration.ZERO);
        permanent = List.of();
        passivated.expectMessage(SOON, peer);
    }

    /** What a channel says of its end may be lost between processes. Woken, it says that again. */
    @Test
    void theChannelsOfWhoStaysAwayAreWokenNowAndThen() {
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        channel.expectMessageClass(ChannelCommand.Registered.class, SOON);

        later = Duration.ofHours(1);
        peer.tell(new PeerCommand.Reconnect());
        channel.expectMessageClass(ChannelCommand.Query.class, SOON);
        peer.tell(new PeerCommand.Reconnect());
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        channel.expectMessageClass(ChannelCommand.Registered.class, SOON);

        peer.tell(new PeerCommand.Ended(CHANNEL));
        passivated.expectMessage(SOON, peer);
    }

    /** Whoever ends a connection has a reason, and would be puzzled to see it back at once. */
    @Test
    void aConnectionThatTheOperatorEndsIsNotMadeAgainAtOnce() {
        TestProbe<PeerCommand.Answer> operator = kit.createTestProbe();
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        connected();
        connection.expectMessageClass(ConnectionCommand.Attach.class);
        announced = List.of(new PeerCommand.Address("127.0.0.1", 9001));
        peer.tell(new PeerCommand.Disconnect(operator.ref()));
        operator.expectMessage(new PeerCommand.Answer.Done());
        connection.expectMessageClass(ConnectionCommand.Close.class);
        peer.tell(new PeerCommand.Disconnect(operator.ref()));
        operator.expectMessage(new PeerCommand.Answer.Failure("it is not connected"));
        dialled.expectNoMessage(Duration.ofSeconds(1));
    }

    /** Its shard moves, or it had asked to be ended just before. The next one knows nothing of who waits. */
    @Test
    void whoeverWantsAConnectionHearsThatTheEntityEnds() {
        answer = Optional.of(new FakeSocket(PEER, new ConcurrentLinkedQueue<>(), () -> 0));
        TestProbe<PeerCommand.Answer> operator = kit.createTestProbe();
        peer.tell(new PeerCommand.Connect(new PeerCommand.Address("127.0.0.1", 9001), operator.ref()));
        dialled.receiveMessage(SOON);
        kit.stop(peer);
        operator.expectMessageClass(PeerCommand.Answer.Failure.class);
    }

    /** An lnd whose database is busy: without a channel nothing but the operator's wish keeps the entity awake. */
    @Test
    void whoeverWantsAConnectionHearsOfItHoweverLateInitComes() {
        awaitFirstLook();
        answer = Optional.of(new FakeSocket(PEER, new ConcurrentLinkedQueue<>(), () -> 0));
        TestProbe<PeerCommand.Answer> operator = kit.createTestProbe();
        peer.tell(new PeerCommand.Connect(new PeerCommand.Address("127.0.0.1", 9001), operator.ref()));
        dialled.receiveMessage();
        awaitChannels(0);
        peer.tell(new PeerCommand.Reconnect());
        awaitChannels(0);
        passivated.expectNoMessage(Duration.ZERO);
        connected();
        operator.expectMessage(new PeerCommand.Answer.Done());
    }

    /** Soon after its start an entity that was told nothing asks to be ended, once. */
    private void awaitFirstLook() {
        passivated.expectMessage(peer);
    }
}
