package lnhub.actors.cluster;

import static lnhub.actors.cluster.TestClusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import akka.cluster.Cluster;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.directory.DirectoryTiming;
import lnhub.actors.directory.SharedDirectory;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.rpc.TestStates;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A process is started again, and the others hear of its actors before they have let it in. */
@Tag("proof")
@Timeout(120)
class BackAtItsAddressTest extends ProcessesFixture {
    private static final ServiceKey<Object> DIRECTORIES = ServiceKeys.named("channel-directory");
    private static final RelayPolicy POLICY = new RelayPolicy(1_000, 100, 80, 1, Long.MAX_VALUE);
    /** Nobody is let in while there is no porter: that makes a moment last. */
    private static final Config WAITS = ConfigFactory.parseString("akka.cluster.role.porter.min-nr-of-members = 1");
    private static final Config PORTER = ConfigFactory.parseString("akka.cluster.roles = [porter]").withFallback(WAITS);
    private static final DirectoryTiming PATIENT = new DirectoryTiming(DirectoryTiming.DEFAULT.interval(),
            DirectoryTiming.DEFAULT.check(), Duration.ofMinutes(10));

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theOthersForwardOverItsChannels(boolean sameAddress) throws Exception {
        ActorSystem<Void> stays = undecided(WAITS);
        NodeChannels picture = directory(stays, DirectoryTiming.DEFAULT);
        join(stays, address(stays));
        int port = comesAndDies(stays).getPort().orElseThrow();

        ActorSystem<Void> back = undecided(ConfigFactory.parseString("akka.remote.artery.canonical.port = "
                + (sameAddress ? port : 0)).withFallback(WAITS));
        NodeChannels hosted = new NodeChannels(POLICY);
        // Who is up and listed may still be joining in the eyes of a third one.
        back.receptionist().tell(Receptionist.register(DIRECTORIES, back.systemActorOf(SharedDirectory.create(
                hosted, DirectoryTiming.DEFAULT), "shared-directory", Props.empty()).<Object>unsafeUpcast()));
        CompletableFuture<Object> letIn = join(back, address(stays));
        TestProbe<Receptionist.Listing> probe = TestProbe.create(stays);
        stays.receptionist().tell(Receptionist.subscribe(DIRECTORIES, probe.ref()));
        await(() -> probe.receiveMessage(Duration.ofMinutes(1)).getServiceInstances(DIRECTORIES).size() == 2);
        join(undecided(PORTER), address(stays));
        letIn.join();
        hosted.update(TestStates.ref(1), TestStates.normal(1), true, 1);

        probe.awaitAssert(Duration.ofSeconds(20), () ->
                assertThat(picture.get(TestStates.ref(1)).map(NodeChannel::usable)).contains(true));
    }

    /** After five seconds of silence it asks again in production: here no slow machine can be taken for that. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void itGoesOnHearingOfTheChannelsOfTheOthers(boolean sameAddress) throws Exception {
        ActorSystem<Void> stays = undecided(WAITS);
        NodeChannels hosted = directory(stays, PATIENT);
        hosted.update(TestStates.ref(1), TestStates.normal(1), false, 1);
        join(stays, address(stays));
        int port = comesAndDies(stays).getPort().orElseThrow();

        ActorSystem<Void> back = undecided(ConfigFactory.parseString("akka.remote.artery.canonical.port = "
                + (sameAddress ? port : 0)).withFallback(WAITS));
        NodeChannels picture = directory(back, PATIENT);
        CompletableFuture<Object> letIn = join(back, address(stays));
        await(() -> picture.get(TestStates.ref(1)).isPresent());
        join(undecided(PORTER), address(stays));
        letIn.join();
        hosted.update(TestStates.ref(1), TestStates.normal(1), true, 2);

        TestProbe.create(back).awaitAssert(Duration.ofSeconds(20), () ->
                assertThat(picture.get(TestStates.ref(1)).map(NodeChannel::usable)).contains(true));
    }

    private Address comesAndDies(ActorSystem<Void> stays) throws Exception {
        await(() -> Cluster.get(stays).state().members().size() == 1);
        ActorSystem<Void> dies = undecided(PORTER);
        Address address = address(dies);
        join(dies, address(stays)).join();
        dies.terminate();
        dies.getWhenTerminated().toCompletableFuture().join();
        Cluster.get(stays).down(address);
        await(() -> Cluster.get(stays).state().members().size() == 1);
        return address;
    }

    private static NodeChannels directory(ActorSystem<Void> system, DirectoryTiming timing) {
        NodeChannels channels = new NodeChannels(POLICY);
        system.systemActorOf(SharedDirectory.create(channels, timing), "shared-directory", Props.empty());
        return channels;
    }
}
