package lnhub.actors.cluster;

import akka.actor.Address;
import akka.actor.BootstrapSetup;
import akka.actor.ExtendedActorSystem;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import akka.remote.RemoteActorRefProvider;
import akka.remote.artery.ArteryTransport;
import akka.remote.testkit.Direction;
import akka.remote.testkit.SetThrottle;
import akka.remote.testkit.ThrottleMode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.node.NodeRegistry;
import lnhub.persistence.kryo.AkkaKryoSerializer;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Processes.Stage;
import org.junit.jupiter.api.AfterEach;

/** Actor systems that stand for the processes of a node, with the settings of production for who goes on. */
abstract class ProcessesFixture {
    /** With it links can be cut. */
    static final Config WITH_LINKS = ConfigFactory.parseString("akka.remote.artery.advanced.test-mode = on");

    /** On which processes take turns, see {@link Processes}. */
    static final String TURN = "SELECT pg_advisory_lock(" + 0x6c6e687563L + ")";
    static final String NEXT_TURN = "SELECT pg_advisory_unlock(" + 0x6c6e687563L + ")";

    private static final String DOWNING = "akka.cluster.downing-provider-class";
    private static final Config PRODUCTION = ConfigFactory.parseResources(ProcessesFixture.class.getClassLoader(),
            "lnhub/actors/cluster.conf");

    final List<ActorSystem<Void>> systems = new ArrayList<>();

    ActorSystem<Void> process(Config settings) {
        Config config = ConfigFactory.parseString("akka.coordinated-shutdown.run-by-actor-system-terminate = off")
                .withValue(DOWNING, PRODUCTION.getValue(DOWNING))
                .withValue(Survivors.PROCESS_ID, ConfigValueFactory.fromAnyRef(UUID.randomUUID().toString()))
                .withFallback(settings).withFallback(TestClusters.config(""));
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "hub", ActorSystemSetup.create(
                BootstrapSetup.create(config), AkkaKryoSerializer.setup(NodeRegistry.create())));
        systems.add(system);
        Settled.in(system).after(Duration.ZERO, () -> true); // it has nothing to warm up
        return system;
    }

    /** The test says when a process is given up. */
    ActorSystem<Void> undecided(Config settings) {
        systems.add(ActorSystem.create(Behaviors.empty(), "hub", ActorSystemSetup.create(
                BootstrapSetup.create(settings.withFallback(TestClusters.config(
                        "akka.coordinated-shutdown.run-by-actor-system-terminate = off"))),
                AkkaKryoSerializer.setup(NodeRegistry.create()))));
        return systems.getLast();
    }

    static Address address(ActorSystem<?> system) {
        return Cluster.get(system).selfMember().address();
    }

    static String id(ActorSystem<?> system) {
        return system.settings().config().getString(Survivors.PROCESS_ID);
    }

    static CompletableFuture<Object> join(ActorSystem<?> system, Address whom) {
        CompletableFuture<Object> up = new CompletableFuture<>();
        akka.cluster.Cluster.get(system).registerOnMemberUp(() -> up.complete("goes on"));
        Cluster.get(system).manager().tell(Join.create(whom));
        return up;
    }

    /** A database that this process does not reach: nobody listens there. */
    static Config away(Config settings) {
        return settings.withValue("akka-persistence-jdbc.shared-databases.slick.db.url",
                ConfigValueFactory.fromAnyRef("jdbc:postgresql://127.0.0.1:1/away"));
    }

    /** A process that is listed as a member, and is one. */
    ActorSystem<Void> member(Config settings, HikariDataSource tables) throws SQLException {
        return member(process(settings), tables);
    }

    ActorSystem<Void> member(ActorSystem<Void> system, HikariDataSource tables) throws SQLException {
        join(system, address(systems.getFirst())).join();
        new Processes(tables).start(id(system), "", address(system).toString(), Duration.ofMinutes(1));
        new Processes(tables).heard(id(system), Stage.MEMBER);
        return system;
    }

    /** @return told when it is no longer a member */
    static CompletableFuture<Object> end(ActorSystem<?> system, String who) {
        CompletableFuture<Object> removed = new CompletableFuture<>();
        akka.cluster.Cluster.get(system).registerOnMemberRemoved(() -> removed.complete(who + " has ended"));
        return removed;
    }

    /** The link between two, in both directions. @param mode Blackhole cuts it, Unthrottled mends it */
    static void link(ActorSystem<?> one, ActorSystem<?> other, ThrottleMode mode) {
        throttle(one, other, mode);
        throttle(other, one, mode);
    }

    private static void throttle(ActorSystem<?> system, ActorSystem<?> other, ThrottleMode mode) {
        RemoteActorRefProvider provider =
                (RemoteActorRefProvider) ((ExtendedActorSystem) Adapter.toClassic(system)).provider();
        ((ArteryTransport) provider.transport()).managementCommand(
                new SetThrottle(address(other), Direction.bothDirection(), mode));
    }

    @AfterEach
    void terminate() {
        systems.forEach(ActorSystem::terminate);
        systems.forEach(system -> system.getWhenTerminated().toCompletableFuture().join());
    }
}
