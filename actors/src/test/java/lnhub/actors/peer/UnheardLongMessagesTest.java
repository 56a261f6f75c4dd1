package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.Init;
import lnhub.protocol.wire.Ping;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The channel answers nothing, as without a database: all that it is told would wait in sharding. */
class UnheardLongMessagesTest extends PeerFixture {
    private static final int LONG = 60_000;
    /** As a commitment_signed for 64 HTLCs. */
    private static final int SIGNATURES = 4_196;
    /** As one for 240. */
    private static final int ALL_SLOTS = 15_460;

    private final AtomicBoolean inDirectory = new AtomicBoolean();
    private final Connections connections = new Connections(anybody -> inDirectory.get());
    private Entities entities;
    private BlockingQueue<Object> socket;

    @BeforeEach
    void startPeers() {
        ClusterSharding sharding = ClusterSharding.get(kit.system());
        sharding.init(Entity.of(Entities.PEER, entity -> Behaviors.ignore()));
        entities = new Entities(sharding);
    }

    @Test
    void aPeerIsNoStrangerBecauseHisOnlyChannelCouldNotWrite() throws InterruptedException {
        inDirectory.set(true);
        ActorRef<ConnectionCommand> first = comes();
        first.tell(attach());
        first.tell(words(SIGNATURES));
        channel.expectMessageClass(ChannelCommand.FromPeer.class, SOON);
        inDirectory.set(false); // Departure
        goes(first);

        assertThat(askedOfTheSocket(comes())).noneMatch(asked -> asked.toString().startsWith("closed"));
    }

    @Test
    void whatIsSaidBeforeTheEntityAnswersCountsByItsOwnLength() {
        for (int again = 0; again < 30; again++) {
            ActorRef<ConnectionCommand> brief = comes();
            brief.tell(words(LONG));
            brief.tell(new ConnectionCommand.Received(new Ping(0, 0), LONG + 40));
            brief.tell(attach());
            goes(brief);
        }

        assertThat(kilobytesThatWait()).isLessThan(512);
    }

    /** Who leaves our last words unread keeps his socket for seconds. */
    @Test
    void whatIsSaidCountsBeforeItsConnectionHasEnded() throws InterruptedException {
        List<ActorRef<ConnectionCommand>> lingering = new ArrayList<>();
        for (int again = 0; again < 30; again++) {
            ActorRef<ConnectionCommand> brief = comes();
            brief.tell(attach());
            brief.tell(words(LONG));
            brief.tell(new ConnectionCommand.Close("replaced by a new connection"));
            askedOfTheSocket(brief);
            lingering.add(brief);
        }
        lingering.forEach(this::goes);

        assertThat(kilobytesThatWait()).isLessThan(512);
    }

    /** The question after the first connection is lost, as with a failed recovery; the next may take a minute. */
    @Test
    void whatAChannelHasLeftBehindDoesNotCountOnceItHearsThePeerAgain() throws InterruptedException {
        inDirectory.set(true);
        ActorRef<ConnectionCommand> first = comes();
        first.tell(attach());
        for (int round = 1; round <= 8; round++) { // a channel tells only of each 32nd message that it has heard
            first.tell(new ConnectionCommand.Received(words(ALL_SLOTS).message(), (long) round * ALL_SLOTS));
        }
        goes(first);
        anotherPeerBorrowsAll();

        ActorRef<ConnectionCommand> second = comes();
        second.tell(attach());
        second.tell(words(0)); // as channel_reestablish
        second.tell(new ConnectionCommand.Speaks(CHANNEL, channel.ref()));
        second.tell(new ConnectionCommand.Counted(CHANNEL, 0, 1));
        second.tell(words(ALL_SLOTS));

        assertThat(askedOfTheSocket(second)).noneMatch(asked -> asked.toString().startsWith("closed"));
    }

    private void anotherPeerBorrowsAll() {
        for (int again = 0; again < 9; again++) {
            FakeSocket other = new FakeSocket(PrivateKey.wrap(UNKNOWN.toArray()).publicKey(),
                    new LinkedBlockingQueue<>(), () -> 0);
            FlowControl flow = connections.flowControl(other);
            while (!flow.isFull()) {
                flow.sent(new ChannelRef(UNKNOWN), 1);
            }
            connections.closed(other, flow, entities);
        }
    }

    private ActorRef<ConnectionCommand> comes() {
        socket = new LinkedBlockingQueue<>();
        ConnectionServices services = new ConnectionServices(InitMessages.OURS, UNKNOWN, kit.system().ignoreRef(),
                Duration.ofHours(1), connections, (node, introduce) -> () -> { });
        ActorRef<ConnectionCommand> actor = kit.spawn(
                ConnectionActor.create(new FakeSocket(PEER, socket, () -> 0), services, entities));
        actor.tell(new ConnectionCommand.Received(new Init(InitMessages.OURS, List.of(UNKNOWN), TlvStream.EMPTY), 0));
        return actor;
    }

    private void goes(ActorRef<ConnectionCommand> actor) {
        actor.tell(new ConnectionCommand.Closed("closed by the peer"));
        connection.expectTerminated(actor, SOON);
    }

    private ConnectionCommand attach() {
        return new ConnectionCommand.Attach(Map.of(CHANNEL_ID, CHANNEL), peer);
    }

    private static ConnectionCommand.Received words(int bytes) {
        return new ConnectionCommand.Received(
                new Shutdown(CHANNEL_ID, Bytes.wrap(new byte[bytes]), TlvStream.EMPTY), bytes);
    }

    /** When the latest connection has dealt with all that it was told. */
    private List<Object> askedOfTheSocket(ActorRef<ConnectionCommand> latest) throws InterruptedException {
        Ping last = new Ping(0, 0);
        latest.tell(new ConnectionCommand.Send(last));
        List<Object> asked = new ArrayList<>();
        for (Object next = socket.take(); next != last; next = socket.take()) {
            asked.add(next);
        }
        return asked;
    }

    private long kilobytesThatWait() {
        entities.channel(CHANNEL).tell(new ChannelCommand.Tick());
        List<ChannelCommand> told = channel.fishForMessage(SOON, message -> message instanceof ChannelCommand.Tick
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndCollect());
        return told.stream().filter(ChannelCommand.FromPeer.class::isInstance).count() * LONG >> 10;
    }
}
