package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.node.NodeRegistry;
import lnhub.persistence.kryo.AkkaKryoSerializer;
import lnhub.protocol.channel.Command;
import lnhub.protocol.wire.Features;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A peer connects to a process that is back at its address, before the entity's process has heard that it is in. */
@Tag("proof")
class ConnectionTakenForDeadTest extends PeerFixture {

    /** Else it stays open and answers pings, while the entity hears nothing that comes over it. */
    @Test
    void aConnectionThatTheEntityGivesUpIsClosed() {
        ActorSystem<Void> back = process(comesAndDies().getPort().orElseThrow());
        try {
            TestProbe<ConnectionCommand> there = TestProbe.create(back);
            ActorRef<ConnectionCommand> seenFromHere = ActorRefResolver.get(kit.system())
                    .resolveActorRef(ActorRefResolver.get(back).toSerializationFormat(there.ref()));
            // The dead one's address is in quarantine: what is sent there is dropped until its successor has spoken.
            // It speaks first in a node too, where it tells the entity of the connection.
            ActorRef<ConnectionCommand> seenFromThere = ActorRefResolver.get(back)
                    .resolveActorRef(ActorRefResolver.get(kit.system()).toSerializationFormat(connection.ref()));
            connection.awaitAssert(SOON, () -> {
                seenFromThere.tell(new ConnectionCommand.Close("I am back"));
                return connection.receiveMessage(Duration.ofSeconds(1));
            });
            there.awaitAssert(SOON, () -> {
                seenFromHere.tell(new ConnectionCommand.Close("is anybody there"));
                return there.receiveMessage(Duration.ofSeconds(1));
            });

            peer.tell(new PeerCommand.Connected(seenFromHere, Features.EMPTY,
                    new Command.PeerFeatures(true, true, true, true), new PeerCommand.Address("127.0.0.1", 1), true));

            there.awaitAssert(SOON, () -> there.expectMessageClass(ConnectionCommand.Attach.class));
            kit.createTestProbe().awaitAssert(SOON, () ->
                    assertThat(presence).endsWith(new PeerPresence(PEER, true), new PeerPresence(PEER, false)));
            there.expectMessageClass(ConnectionCommand.Close.class, Duration.ofSeconds(15));
        } finally {
            ActorTestKit.shutdown(back);
        }
    }

    private Address comesAndDies() {
        Cluster stays = Cluster.get(kit.system());
        ActorSystem<Void> dies = process(0);
        Address address = Cluster.get(dies).selfAddress();
        CompletableFuture<Void> up = new CompletableFuture<>();
        Cluster.get(dies).registerOnMemberUp(() -> up.complete(null));
        Cluster.get(dies).join(stays.selfAddress());
        up.join();
        dies.terminate();
        dies.getWhenTerminated().toCompletableFuture().join();
        stays.down(address);
        kit.createTestProbe().awaitAssert(SOON, () -> assertThat(stays.state().members().size()).isOne());
        return address;
    }

    private ActorSystem<Void> process(int port) {
        Config config = kit.system().settings().config()
                .withValue("akka.remote.artery.canonical.port", ConfigValueFactory.fromAnyRef(port));
        return ActorSystem.create(Behaviors.empty(), kit.system().name(), ActorSystemSetup.create(
                BootstrapSetup.create(config), AkkaKryoSerializer.setup(NodeRegistry.create())));
    }
}
