package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorRefWithCell;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.javadsl.Adapter;
import akka.persistence.Persistence;
import akka.persistence.RecoveryPermitter;
import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReady;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Before a channel is called unknown the journal is read, in the queue in which channels wait to be read too. A
 * stranger whose entity is awake can ask for that with each new connection, and no limit counts what he leaves behind.
 */
class UnknownChannelsTest extends PeerFixture {

    /** All places of those who are read at a time are taken, or given back. */
    private void forEachPlace(Object message, TestProbe<Object> others) {
        int places = kit.system().settings().config().getInt("akka.persistence.max-concurrent-recoveries");
        for (int i = 0; i < places; i++) {
            Persistence.get(kit.system()).recoveryPermitter().tell(message, Adapter.toClassic(others.ref()));
        }
    }

    private TestProbe<Object> journalIsBusy() {
        awaitChannels(0);
        TestProbe<Object> others = kit.createTestProbe();
        forEachPlace(RecoveryPermitter.RequestRecoveryPermit$.MODULE$, others);
        return others;
    }

    private void comesAndAsks() {
        connection = kit.createTestProbe();
        connected();
        connection.expectMessageClass(ConnectionCommand.Attach.class, SOON);
        asks();
    }

    private void asks() {
        peer.tell(new PeerCommand.Unrouted(connection.ref(), new ChannelReady(UNKNOWN, PEER, TlvStream.EMPTY)));
        awaitChannels(0);
    }

    private int readers() {
        return ((ActorRefWithCell) Adapter.toClassic(peer)).children().size();
    }

    @Test
    void oneReadWaitsHoweverOftenHeComes() {
        journalIsBusy();
        for (int i = 0; i < 25; i++) {
            comesAndAsks();
        }
        assertThat(readers()).as("reads that wait for one stranger").isOne();
    }

    /** For an error alone Core Lightning deletes a pending channel that we have funded: no backup helps then. */
    @ParameterizedTest
    @ValueSource(ints = {0, 50})
    void aChannelThatMayBePendingHearsZerosBeforeTheError(int waitedForMs) {
        kit.stop(peer);
        awakeWithin = Duration.ofMillis(waitedForMs);
        peer = spawn();
        connected();
        connection.expectMessageClass(ConnectionCommand.Attach.class, SOON);
        later = Duration.ofHours(-1); // all of that time is left, however slow the machine
        peer.tell(new PeerCommand.Unrouted(connection.ref(),
                new ChannelReestablish(UNKNOWN, 1, 0, Bytes32.ZEROES, PEER, TlvStream.EMPTY)));

        // One message has both: of two the first could be lost between processes.
        var socket = new LinkedBlockingQueue<Object>();
        new PendingAnswers(new FakeSocket(PEER, socket, () -> 0L))
                .add(connection.expectMessageClass(ConnectionCommand.Send.class, SOON).message());
        assertThat(socket.poll()).isEqualTo(ChannelReestablish.zeros(UNKNOWN, ChannelReestablish.NO_POINT));
        assertThat(socket.poll()).isInstanceOf(ErrorMessage.class);
    }

    @Test
    void heIsAnsweredWhenTheJournalHasTimeAgain() {
        TestProbe<Object> others = journalIsBusy();
        comesAndAsks();
        comesAndAsks();
        forEachPlace(RecoveryPermitter.ReturnRecoveryPermit$.MODULE$, others);
        others.awaitAssert(SOON, () -> assertThat(readers()).isZero());

        asks();
        assertThat(connection.expectMessageClass(ConnectionCommand.Send.class, SOON).message())
                .isInstanceOf(ErrorMessage.class);
    }
}
