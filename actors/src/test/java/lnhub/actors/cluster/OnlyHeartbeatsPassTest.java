package lnhub.actors.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.InternalActorRef;
import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Akka has two TCP connections to each process: one for heartbeats, one for all that channels say. The second may
 * stall alone: a firewall has forgotten it, it goes another way, or only small packets get through.
 */
@Tag("proof")
@Timeout(400)
class OnlyHeartbeatsPassTest extends ProcessesFixture {
    /** A connection begins with "AKKA" and the number of its stream. */
    private static final int HEADER = 5;
    private static final int ORDINARY = 2;

    @TempDir
    private Path folder;
    private final Set<Socket> ordinary = ConcurrentHashMap.newKeySet();
    private volatile Set<Socket> stalled = Set.of();

    /** The two collect garbage now and then, too briefly to be missed. */
    @Test
    void theLargerSideGoesOnThoughItPauses() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        try (HikariDataSource tables = database.dataSource(); ServerSocket network = listening()) {
            Schema.migrate(tables);
            ActorSystem<Void> one = member(database.config(), tables);
            ActorSystem<Void> two = member(database.config(), tables);
            ActorSystem<Void> cutOff = member(behind(network).withFallback(database.config()), tables);
            TestClusters.await(() -> reaches(one, cutOff) && reaches(two, cutOff));

            stalled = Set.copyOf(ordinary);
            for (int second : new int[] {20, 45}) {
                pauseAt(second, one);
                pauseAt(second + 3, two);
            }

            assertLeft(new Processes(tables), one, two);
        }
    }

    private static void assertLeft(Processes processes, ActorSystem<?> one, ActorSystem<?> two) throws Exception {
        TestClusters.await(() -> processes.all().size() < 3);
        assertThat(processes.all()).extracting(Processes.Row::id).containsExactly(id(one), id(two));
    }

    private static void pauseAt(int second, ActorSystem<?> system) {
        InternalActorRef decider = (InternalActorRef) system.classicSystem()
                .actorSelection("/system/cluster/core/daemon/downingProvider").resolveOne(Duration.ofSeconds(20))
                .toCompletableFuture().join();
        after(second * 1_000, decider::suspend);
        after(second * 1_000 + 1_800, () -> decider.resume(null));
    }

    private static void after(int millis, Runnable then) {
        CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Thread::startVirtualThread).execute(then);
    }

    private static boolean reaches(ActorSystem<?> from, ActorSystem<?> to) {
        return from.classicSystem().actorSelection(address(to) + "/system").resolveOne(Duration.ofSeconds(2))
                .handle((found, failed) -> failed == null).toCompletableFuture().join();
    }

    /** @return the settings of a process that is reached through it */
    private Config behind(ServerSocket network) throws IOException {
        int port = freePort();
        Thread.startVirtualThread(new FutureTask<Void>(() -> {
            while (!network.isClosed()) {
                Socket from = network.accept();
                Thread.startVirtualThread(new FutureTask<Void>(() -> carry(from, port)));
            }
            return null;
        }));
        return ConfigFactory.parseMap(Map.of("akka.remote.artery.canonical.port", network.getLocalPort(),
                "akka.remote.artery.bind.port", port));
    }

    private static ServerSocket listening() throws IOException {
        return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    }

    private static int freePort() throws IOException {
        try (ServerSocket free = listening()) {
            return free.getLocalPort();
        }
    }

    /** Nothing is ever said in the other direction. */
    private Void carry(Socket from, int port) throws IOException {
        try (from; Socket to = new Socket("127.0.0.1", port)) {
            InputStream said = from.getInputStream();
            byte[] header = said.readNBytes(HEADER);
            if (header.length == HEADER && header[HEADER - 1] == ORDINARY) {
                ordinary.add(from);
            }
            to.getOutputStream().write(header);
            byte[] bytes = new byte[8_192];
            for (int count = said.read(bytes); count >= 0; count = said.read(bytes)) {
                if (!stalled.contains(from)) {
                    to.getOutputStream().write(bytes, 0, count);
                }
            }
        }
        return null;
    }
}
