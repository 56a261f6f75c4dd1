package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.peer.Openings;
import lnhub.actors.peer.PeerEntity;
import lnhub.actors.peer.PeerServices;
import lnhub.actors.rpc.FakeWallet;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A failover has lost all records of a channel that was just opened. Its peer's entity has it all the same: in memory,
 * or written afterwards, since a channel registers again from its own memory. Read anew, the channel does not know
 * whose it is, and so never says that it has ended.
 */
@Timeout(120)
class ChannelWithoutRecordsTest extends ChannelEntityFixture {
    private static final Bytes32 ID = TestStates.params(1).channelId();

    private ActorRef<PeerCommand> peer;

    @BeforeEach
    void onlyThePeersEntityHasIt() {
        ActorRef<ChannelCommand> channel = spawned(REF);
        ClusterSharding.get(kit.system()).init(Entity.of(Entities.CHANNEL, entity ->
                Behaviors.receiveMessage(message -> {
                    channel.tell(message);
                    return Behaviors.same();
                })));
        InstantSource clock = () -> Instant.now().plus(later);
        FakeWallet wallet = new FakeWallet();
        Openings openings = new Openings(null, wallet::closingScript, directory, node -> false, clock, Long.MAX_VALUE);
        peer = kit.spawn(PeerEntity.create(TestStates.params(1).remoteNodeId(), new PeerServices(null, wallet,
                node -> List.of(), () -> ID, openings, null, 8, 100, clock, Duration.ZERO, _ -> () -> true,
                presence -> { }, _ -> false, _ -> List.of(), _ -> false, () -> false), entities, idle -> { }));
        peer.tell(new PeerCommand.Register(REF, ID));
        assertThat(channels()).isOne();
    }

    @Test
    void aPeerThatStaysAwayIsNotDialledForIt() {
        later = Duration.ofHours(1);
        peer.tell(new PeerCommand.Reconnect());

        peers.awaitAssert(SOON, () -> assertThat(channels()).as("channels that it is dialled for").isZero());
    }

    private int channels() {
        TestProbe<PeerCommand.Status> status = kit.createTestProbe();
        peer.tell(new PeerCommand.Query(status.ref()));
        return status.receiveMessage(SOON).channels();
    }
}
