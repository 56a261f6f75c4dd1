package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import lnhub.actors.cluster.TestClusters;
import lnhub.actors.gossip.GossipCommand;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.Init;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.MessageCodec;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.Warning;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** A peer that says much while nobody listens: its entity has its turn later, or its channel sleeps. */
@Tag("ci")
@Timeout(300)
@Isolated("it measures the heap and counts lines of the log, which all tests share")
class LongMessagesTest {
    private static final int LONGEST = 65_000;
    private static final Bytes32 ID = Hashes.sha256(new byte[] {1});
    private static final Shutdown SOMETHING = new Shutdown(ID, Bytes.EMPTY, TlvStream.EMPTY);

    private final BlockingQueue<Object> socket = new LinkedBlockingQueue<>();
    private final FakeSocket peer = new FakeSocket(PrivateKey.wrap(ID.toArray()).publicKey(), socket, () -> 0);
    private final CompletableFuture<Void> awake = new CompletableFuture<>();
    private ActorSystem<Void> system;
    private ActorRef<ConnectionCommand> connection;
    private ActorTestKit kit;
    private long said;

    @BeforeEach
    void connect() throws Exception {
        system = TestClusters.ofOne();
        kit = ActorTestKit.create(system);
        ClusterSharding sharding = ClusterSharding.get(system);
        sharding.init(Entity.of(Entities.CHANNEL, entity -> Behaviors.receiveMessage(message -> {
            if (message instanceof ChannelCommand.Query query) {
                awake.thenRun(() -> query.replyTo().tell(new ChannelCommand.Snapshot(null, false)));
            }
            return Behaviors.same();
        })));
        sharding.init(Entity.of(Entities.PEER, entity -> Behaviors.ignore()));
        connection = kit.spawn(ConnectionActor.create(peer,
                new ConnectionServices(InitMessages.OURS, ID, kit.<GossipCommand>createTestProbe().ref(),
                        Duration.ofHours(1), new Connections(anybody -> true), (peer, introduce) -> () -> { }),
                new Entities(sharding)));
        assertThat(socket.poll(60, TimeUnit.SECONDS)).isInstanceOf(Init.class);
        say(new Init(InitMessages.OURS, List.of(ID), TlvStream.EMPTY), 100);
    }

    @AfterEach
    void stop() {
        ActorTestKit.shutdown(system);
    }

    private void say(Message message, int bytes) {
        said += bytes;
        connection.tell(new ConnectionCommand.Received(message, said));
    }

    /** After a start strangers wait by the thousand: sixty-four such messages of each would fill our memory. */
    @Test
    void whoWaitsForItsTurnIsNotReadAfterTheFirst() throws Exception {
        say(SOMETHING, LONGEST);
        assertThat(socket.poll(20, TimeUnit.SECONDS)).isEqualTo("pause");
    }

    /** What was counted in and is not counted out would stop the peer for good. */
    @Test
    void whatWaitsInTheMailboxIsCountedInAndOutAndWhatIsKeptIsTold() throws Exception {
        connection.tell(new ConnectionCommand.Send(SOMETHING));
        assertThat(socket.poll(20, TimeUnit.SECONDS)).isEqualTo(SOMETHING);
        peer.queuedBytes.set(0);
        TestProbe<ConnectionCommand> mailbox = kit.createTestProbe();
        Intake intake = new Intake(peer, new Connections(anybody -> false), mailbox.ref());
        assertThat(intake.isStranger()).isTrue();

        // Behind a gigabyte that the transport has passed over.
        peer.receivedBytes = 1L << 30;
        intake.message(SOMETHING);
        assertThat(peer.queuedBytes.get()).isBetween(65_000L, 66_000L);
        connection.tell(mailbox.receiveMessage());
        connection.tell(new ConnectionCommand.Close("done"));
        assertThat(socket.poll(20, TimeUnit.SECONDS)).isEqualTo("pause");
        assertThat(socket.poll(20, TimeUnit.SECONDS)).isEqualTo("closed: done");
        assertThat(peer.queuedBytes).hasValue(0);
        assertThat(peer.keptBytes).isBetween(65_000L, 67_000L);
    }

    @Test
    void aChannelThatSleepsIsToldSixteenMegabytesAtMost() throws Exception {
        connection.tell(new ConnectionCommand.Attach(Map.of(ID, new ChannelRef(ID)),
                kit.spawn(Behaviors.<PeerCommand>ignore())));
        for (int i = 0; i < 200; i++) {
            say(SOMETHING, LONGEST);
        }
        assertThat(socket.poll(1, TimeUnit.SECONDS)).isNull();
        for (int i = 0; i < 100; i++) {
            say(SOMETHING, LONGEST);
        }
        assertThat(socket.poll(20, TimeUnit.SECONDS)).isEqualTo("pause");
        connection.tell(new ConnectionCommand.Counted(new ChannelRef(ID), 0, 300));
        assertThat(socket.poll(20, TimeUnit.SECONDS)).as("once it is awake").isEqualTo("resume");
    }

    /**
     * Anybody gets a channel by open_channel. It hears nothing until the journal has read and remembered it, so for as
     * long as the database is away, and all that is said to it meanwhile waits in memory.
     */
    @Test
    void littleWaitsOfPeersWithoutAnOpenChannel() throws Exception {
        ConnectionServices services = new ConnectionServices(InitMessages.OURS, ID, kit.spawn(Behaviors.ignore()),
                Duration.ofHours(1), new Connections(anybody -> false), (peer, introduce) -> () -> { });
        long waiting = 0;
        for (int stranger = 0; stranger < 100; stranger++) {
            waiting += readOf(Hashes.sha256(new byte[] {2, (byte) stranger}), services);
        }
        assertThat(waiting >> 20).as("megabytes of a hundred strangers").isLessThan(20);
    }

    /**
     * What was said to a channel that waits for the database outlasts the connection, and a peer may connect thirty
     * times at once. One small channel is enough for that.
     */
    @Test
    void whoHasAnOpenChannelDoesNotGetSixteenMegabytesWithEachConnection() throws Exception {
        BlockingQueue<Runnable> later = new LinkedBlockingQueue<>();
        ConnectionServices services = new ConnectionServices(InitMessages.OURS, ID, kit.spawn(Behaviors.ignore()),
                Duration.ofHours(1), new Connections(anybody -> true, later::add), (peer, introduce) -> () -> { });
        long waiting = 0;
        for (int again = 0; again < 30; again++) {
            waiting += readOf(ID, services);
            connection.tell(new ConnectionCommand.Closed("replaced by a new connection"));
            kit.createTestProbe().expectTerminated(connection, Duration.ofSeconds(60));
        }
        assertThat(waiting >> 20).as("megabytes of one peer").isLessThan(150);
        awake.complete(null);
        for (int ended = 0; ended < 8; ended++) {
            later.take().run();
        }
        assertThat(readOf(ID, services) >> 20).as("when all that is gone").isGreaterThan(10);
    }

    /** A new peer, who speaks from now on. @return what is asked of its socket */
    private BlockingQueue<Object> greet(Bytes32 name, ConnectionServices services) throws InterruptedException {
        BlockingQueue<Object> heard = new LinkedBlockingQueue<>();
        connection = kit.spawn(ConnectionActor.create(
                new FakeSocket(PrivateKey.wrap(name.toArray()).publicKey(), heard, () -> 0), services,
                new Entities(ClusterSharding.get(system))));
        assertThat(heard.take()).isInstanceOf(Init.class);
        said = 0;
        say(new Init(InitMessages.OURS, List.of(ID), TlvStream.EMPTY), 100);
        return heard;
    }

    /** @return how many bytes a new peer can say to its channel until it is not read any more */
    private long readOf(Bytes32 name, ConnectionServices services) throws InterruptedException {
        BlockingQueue<Object> heard = greet(name, services);
        connection.tell(new ConnectionCommand.Attach(Map.of(ID, new ChannelRef(name)),
                kit.spawn(Behaviors.<PeerCommand>ignore())));
        do {
            say(SOMETHING, LONGEST);
            // It comes out behind the pause, if there is one.
            connection.tell(new ConnectionCommand.Send(SOMETHING));
        } while (heard.take() == SOMETHING);
        return said;
    }

    /** A record of one byte takes five on the wire and sixty in memory. The entity is silent as without a database. */
    @Test
    void littleWaitsOfStrangersWhoseMessagesAreAllRecords() throws Exception {
        byte[] wire = MessageCodec.encode(new Shutdown(ID, Bytes.EMPTY, new TlvStream(IntStream.range(0, 1_000)
                .mapToObj(i -> new TlvStream.Tlv(2 * i + 1, Bytes.wrap(new byte[1]))).toList())));
        ConnectionServices services = new ConnectionServices(InitMessages.OURS, ID, kit.spawn(Behaviors.ignore()),
                Duration.ofHours(1), new Connections(anybody -> false), (peer, introduce) -> () -> { });
        long before = megabytesAlive();
        for (int stranger = 0; stranger < 100; stranger++) {
            BlockingQueue<Object> heard = greet(Hashes.sha256(new byte[] {2, (byte) stranger}), services);
            do {
                say(MessageCodec.decode(wire), wire.length);
                connection.tell(new ConnectionCommand.Send(SOMETHING));
            } while (heard.take() == SOMETHING);
        }
        assertThat(megabytesAlive() - before).as("megabytes of a hundred strangers").isLessThan(20);
    }

    private static long megabytesAlive() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20;
    }

    /**
     * A channel whose funding is made up costs nothing. Once its close is agreed it answers each wrong message with a
     * warning, and a thousand strangers can have one.
     */
    @Test
    void aStrangerIsPartedWhoDoesNotReadWhatHisChannelSays() throws Exception {
        assertThat(afterAWarningBehindAMegabyte(false)).asString().startsWith("closed: ");
    }

    @Test
    void muchMayWaitForAPeerWithAnOpenChannel() throws Exception {
        assertThat(afterAWarningBehindAMegabyte(true)).isInstanceOf(Warning.class);
    }

    private Object afterAWarningBehindAMegabyte(boolean hasOpenChannel) throws InterruptedException {
        BlockingQueue<Object> heard = new LinkedBlockingQueue<>();
        FakeSocket unread = new FakeSocket(PrivateKey.wrap(ID.toArray()).publicKey(), heard, () -> 0);
        unread.unflushedBytes = 1 << 20;
        connection = kit.spawn(ConnectionActor.create(unread,
                new ConnectionServices(InitMessages.OURS, ID, kit.spawn(Behaviors.ignore()), Duration.ofHours(1),
                        new Connections(anybody -> hasOpenChannel), (peer, introduce) -> () -> { }),
                new Entities(ClusterSharding.get(system))));
        assertThat(heard.take()).isInstanceOf(Init.class);
        connection.tell(new ConnectionCommand.FromChannel(new ChannelRef(ID), 1, new Warning(ID, Bytes.EMPTY)));
        return heard.take();
    }

    /** It can have reading paused as often as it likes: only so many warnings are logged between two heartbeats. */
    @Test
    void ofManyWarningsFewAreLogged() throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger(ConnectionActor.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.INFO);
        try {
            connection.tell(new ConnectionCommand.Attach(Map.of(ID, new ChannelRef(ID)),
                    kit.spawn(Behaviors.<PeerCommand>ignore())));
            for (int pause = 1; pause <= 2; pause++) {
                for (int i = 0; i < 300; i++) {
                    say(i < 20 ? new Warning(ID, Bytes.EMPTY) : SOMETHING, LONGEST);
                }
                assertThat(socket.poll(20, TimeUnit.SECONDS)).isEqualTo("pause");
                connection.tell(new ConnectionCommand.Counted(new ChannelRef(ID), 0, 280L * pause));
                assertThat(socket.poll(20, TimeUnit.SECONDS)).isEqualTo("resume");
            }
            assertThat(log.list).filteredOn(line -> line.getFormattedMessage().contains(" warns: ")).hasSize(10);
        } finally {
            logger.setLevel(null);
            logger.detachAppender(log);
        }
    }
}
