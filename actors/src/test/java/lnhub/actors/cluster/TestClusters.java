package lnhub.actors.cluster;

import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import lnhub.actors.node.NodeRegistry;
import lnhub.persistence.kryo.AkkaKryoSerializer;
import lnhub.persistence.kryo.ClusterVersion;

/** Clusters of actor systems in one JVM, without a database. */
public final class TestClusters {
    private TestClusters() {
    }

    /** As in production, but that nobody decides who is dead: the test does. @param more settings before these */
    public static Config config(String more) {
        return ConfigFactory.parseString(more)
                .withFallback(ConfigFactory.parseString("akka.cluster.downing-provider-class = \"\""))
                .withFallback(ConfigFactory.parseResources(TestClusters.class.getClassLoader(),
                        "lnhub/actors/cluster.conf"))
                .withFallback(ConfigFactory.load()).resolve();
    }

    /** Until the test's time is over. */
    static void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            LockSupport.parkNanos(5_000_000);
        }
    }

    /** A process that is its own cluster, with a journal in memory that writes bytes. It is up when this returns. */
    public static ActorSystem<Void> ofOne() throws Exception {
        return ofOne(ConfigFactory.empty());
    }

    /** @param journal settings for another one */
    public static ActorSystem<Void> ofOne(Config journal) throws Exception {
        return ofOne(journal, ClusterVersion.latest());
    }

    public static ActorSystem<Void> ofOne(Config journal, ClusterVersion version) throws Exception {
        Config config = journal.withFallback(ConfigFactory.parseString("""
                akka.loglevel = WARNING
                akka.actor.provider = cluster
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                akka.persistence.journal.plugin = "akka.persistence.journal.inmem"
                akka.persistence.snapshot-store.plugin = "akka.persistence.no-snapshot-store"
                akka.persistence.journal.inmem.test-serialization = on
                akka.cluster.jmx.enabled = off
                akka.coordinated-shutdown.run-by-actor-system-terminate = off
                akka.actor.allow-java-serialization = off
                """)).withFallback(ConfigFactory.load());
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "hub", ActorSystemSetup.create(
                BootstrapSetup.create(config), AkkaKryoSerializer.setup(NodeRegistry.create(version))));
        CompletableFuture<Void> up = new CompletableFuture<>();
        akka.cluster.Cluster.get(system).registerOnMemberUp(() -> up.complete(null));
        Cluster cluster = Cluster.get(system);
        cluster.manager().tell(Join.create(cluster.selfMember().address()));
        up.get(60, TimeUnit.SECONDS);
        return system;
    }
}
