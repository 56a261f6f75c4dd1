package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorSystem;
import akka.actor.CoordinatedShutdown;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import lnhub.node.command.Hub;
import lnhub.node.config.NodeConfig;
import lnhub.node.sandbox.processes.HubProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Without a cluster and without plaintext-here, a program of this machine gets nowhere without a macaroon. */
@Tag("proof")
@Timeout(300)
class LoneProcessIT {
    @Test
    void letsNobodySpeakToItsWallet(@TempDir Path folder) throws Exception {
        ActorSystem stranger = ActorSystem.create("stranger", ConfigFactory.parseString("""
                akka.loglevel = ERROR
                akka.actor.provider = cluster
                akka.cluster.jmx.enabled = off
                akka.coordinated-shutdown.exit-jvm = off
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                """).withFallback(ConfigFactory.load()));
        try (TestNetwork network = new TestNetwork(folder)) {
            HubNode hub = network.start(network.configure("hub", "rpc.plaintext-here = false"));
            // The name follows from the node's public key, and every user sees which ports are open.
            String wallet = hub.assembly().system().address() + "/system/wallet-asker";

            boolean reached = Await.get(stranger.actorSelection(wallet).resolveOne(Duration.ofSeconds(15))
                    .handle((actor, failure) -> actor != null).toCompletableFuture());

            assertThat(reached).as("a stranger is answered by %s", wallet).isFalse();
        } finally {
            Await.get(CoordinatedShutdown.get(stranger).runAll(CoordinatedShutdown.unknownReason())
                    .toCompletableFuture());
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void loadsItsCurveFromWhereNobodyElseCanWrite(@TempDir Path folder) throws Exception {
        try (TestNetwork network = new TestNetwork(folder);
                HubProcess hub = HubProcess.start(Hub.class, network.configure("hub", ""), network.folder("hub"),
                        NodeProcess.SMALL)) {
            hub.await();

            String mapped = Files.readAllLines(Path.of("/proc/" + hub.pid() + "/maps")).stream()
                    .filter(line -> line.endsWith("libsecp256k1-jni.so")).findFirst().orElseThrow();

            assertThat(Files.getPosixFilePermissions(Path.of(mapped.substring(mapped.indexOf('/'))).getParent()))
                    .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        }
    }

    /** As when the others have given a member up. */
    @Test
    void endsThoughAkkasOwnEndNeverComes(@TempDir Path folder) throws Exception {
        CompletableFuture<Void> released = new CompletableFuture<>();
        try (TestNetwork network = new TestNetwork(folder)) {
            HubNode hub = Await.get(HubNode.start(NodeConfig.read(network.configure("hub", ""))));
            // The last one that was registered runs first, and holds up the others.
            hub.assembly().system().classicSystem().registerOnTermination((Runnable) released::join);

            CoordinatedShutdown.get(hub.assembly().system()).runAll(CoordinatedShutdown.clusterDowningReason());

            Await.until("the end", Duration.ofSeconds(60), hub.terminated().toCompletableFuture()::isDone);
        } finally {
            released.complete(null);
        }
    }
}
