package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.Init;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What reaches a channel by way of its peer's entity is under no connection's credit. A channel that is told more than
 * it can work off hears of blocks and preimages later and later.
 */
@Tag("ci")
class RestlessPeerTest extends PeerFixture {
    @BeforeEach
    void hasAChannel() {
        told();
    }

    /** What the channel was told since this was last asked. */
    private List<ChannelCommand> told() {
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        return channel.fishForMessage(SOON, message -> message instanceof ChannelCommand.Registered
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndCollect());
    }

    /** For each the channel writes to the journal, which may take longer than a handshake. */
    @Test
    void aChannelHearsOfFewOfManyConnections() {
        // The entity remembers two, so the third is new to it.
        List<TestProbe<ConnectionCommand>> some = List.of(connection, kit.createTestProbe(), kit.createTestProbe());
        for (int i = 0; i < 300; i++) {
            connected(some.get(i % some.size()));
        }
        assertThat(told().stream().filter(ChannelCommand.PeerConnected.class::isInstance).count()).isBetween(10L, 100L);
    }

    /** They wait in memory while the channel waits for the database. */
    @Test
    void aChannelHearsFewOfTheNumbersThatManyConnectionsLeaveBehind() {
        ClusterSharding sharding = ClusterSharding.get(kit.system());
        sharding.init(Entity.of(Entities.PEER, entity -> Behaviors.receiveMessage(message -> {
            peer.tell(message);
            return Behaviors.same();
        })));
        Entities entities = new Entities(sharding);
        ConnectionServices services = new ConnectionServices(InitMessages.OURS, UNKNOWN, kit.spawn(Behaviors.ignore()),
                Duration.ofHours(1), new Connections(anybody -> true), (socket, introduce) -> () -> { });
        TestProbe<PeerCommand.Status> status = kit.createTestProbe();
        for (int i = 0; i < 200; i++) {
            ActorRef<ConnectionCommand> brief = kit.spawn(ConnectionActor.create(
                    new FakeSocket(PEER, new ConcurrentLinkedQueue<>(), () -> 0), services, entities));
            brief.tell(new ConnectionCommand.Received(
                    new Init(InitMessages.OURS, List.of(UNKNOWN), TlvStream.EMPTY), 0));
            Collections.nCopies(64, new ChannelReestablish(CHANNEL_ID, 1, 0, Bytes32.ZEROES, PEER, TlvStream.EMPTY))
                    .forEach(numbers -> brief.tell(new ConnectionCommand.Received(numbers, 0)));
            brief.tell(new ConnectionCommand.Closed("the peer has hung up"));
            status.expectTerminated(brief, SOON);
            entities.peer(PEER).tell(new PeerCommand.Query(status.ref()));
            status.receiveMessage(SOON);
        }
        assertThat(told().stream().filter(ChannelCommand.FromPeer.class::isInstance).count()).isBetween(100L, 1_300L);
    }

    /** So many find room in the mailbox of one connection. */
    @Test
    void errorsForAllChannelsAreNotMultipliedByTheirNumber() {
        List<PeerCommand.Register> others = IntStream.range(0, 50).mapToObj(n -> Hashes.sha256(new byte[n + 2]))
                .map(id -> new PeerCommand.Register(new ChannelRef(id), id)).toList();
        others.forEach(peer::tell);
        channel.receiveSeveralMessages(others.size(), SOON);
        connected();
        for (int i = 0; i < 300; i++) {
            peer.tell(new PeerCommand.Failed(connection.ref(), Bytes32.ZEROES, i + ": internal error"));
        }
        others.forEach(peer::tell);
        long errors = 0;
        for (int behindThem = 0; behindThem < others.size();) {
            ChannelCommand told = channel.receiveMessage(SOON);
            errors += told instanceof ChannelCommand.Tell ? 1 : 0;
            behindThem += told instanceof ChannelCommand.Registered ? 1 : 0;
        }
        assertThat(errors).isBetween(50L, 3_000L);
    }

    @Test
    void aChannelHearsOfFewOfManyErrors() {
        connected();
        for (int i = 0; i < 5_000; i++) {
            peer.tell(new PeerCommand.Failed(connection.ref(), Bytes32.ZEROES, "all is wrong"));
        }
        assertThat(told().stream().filter(ChannelCommand.Tell.class::isInstance).count()).isBetween(30L, 100L);
    }
}
