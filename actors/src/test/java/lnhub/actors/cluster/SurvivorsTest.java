package lnhub.actors.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ClusterEvent;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Subscribe;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Processes.Stage;
import lnhub.persistence.tables.Schema;
import org.h2.tools.Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Processes of a node die, and those that are left must go on: with the settings of production. */
@Tag("proof")
@Timeout(120)
class SurvivorsTest extends ProcessesFixture {
    private static final int PROCESSES = 3;
    private static final String URL = "akka-persistence-jdbc.shared-databases.slick.db.url";

    @TempDir
    private Path folder;

    /** The database's address. While another one takes over it refuses connections, or keeps them waiting. */
    private static final class Doorway implements AutoCloseable {
        private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        private final AtomicInteger refusals = new AtomicInteger();
        private volatile int waitSeconds;

        Doorway(int database) throws IOException {
            thread(() -> {
                while (true) {
                    Socket client = listener.accept();
                    if (refusals.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
                        client.close();
                    } else {
                        CompletableFuture.delayedExecutor(waitSeconds, TimeUnit.SECONDS).execute(() ->
                                thread(() -> connect(client, database)));
                    }
                }
            });
        }

        private interface Work {
            void run() throws IOException;
        }

        private static void thread(Work work) {
            Thread.ofVirtual().start(() -> {
                try {
                    work.run();
                } catch (IOException over) {
                    // Closed.
                }
            });
        }

        private static void connect(Socket client, int database) throws IOException {
            Socket server = new Socket(InetAddress.getLoopbackAddress(), database);
            thread(() -> copy(client, server));
            copy(server, client);
        }

        private static void copy(Socket from, Socket to) throws IOException {
            from.getInputStream().transferTo(to.getOutputStream());
            to.close();
        }

        @Override
        public void close() throws IOException {
            listener.close();
        }
    }

    /**
     * Of three processes the one with the lowest address dies.
     *
     * @param refusals how many connections the database refuses from then on
     * @param waits    how many seconds it takes to answer
     */
    @ParameterizedTest
    @CsvSource({"0, 0", "0, 5", "1, 0"})
    void thoseThatAreLeftGoOn(int refusals, int waits) throws Exception {
        survive(refusals, waits);
    }

    /** Those who write the channels' tables take both threads that may block, and there may be more in line. */
    @Test
    void whoGoesOnDoesNotWaitForTablesThatStall() throws Exception {
        Config database = JournalConfig.h2(folder);
        CompletableFuture<Void> back = new CompletableFuture<>();
        try (HikariDataSource tables = JournalConfig.dataSource(database, 1)) {
            Schema.migrate(tables);
            start(PROCESSES, database);
            for (ActorSystem<Void> system : systems) {
                Executor blocking = system.dispatchers().lookup(
                        DispatcherSelector.fromConfig("hub-blocking-dispatcher"));
                blocking.execute(back::join);
                blocking.execute(back::join);
            }
            CompletableFuture<Object> outcome = CompletableFuture.supplyAsync(() -> afterDeath(systems.getFirst(),
                    List.copyOf(systems.subList(1, PROCESSES)), database), Thread::startVirtualThread);
            assertThat(outcome).succeedsWithin(Duration.ofSeconds(40)).isEqualTo("goes on");
        } finally {
            back.complete(null);
        }
    }

    private void start(int processes, Config database) throws SQLException {
        for (int i = 0; i < processes; i++) {
            process(database);
        }
        systems.sort(Comparator.comparing(system -> address(system).getPort().orElseThrow()));
        try (HikariDataSource tables = JournalConfig.dataSource(database, 1)) {
            for (ActorSystem<Void> system : systems) {
                join(system, address(systems.getFirst())).join();
                member(new Processes(tables), system);
            }
        }
    }

    private void survive(int refusals, int waits) throws Exception {
        try (HikariDataSource tables = JournalConfig.dataSource(JournalConfig.h2(folder), 1)) {
            Schema.migrate(tables);
        }
        Server h2 = Server.createTcpServer("-tcpPort", "0").start();
        try (Doorway door = new Doorway(h2.getPort())) {
            Config database = JournalConfig.h2(folder).withValue(URL, ConfigValueFactory.fromAnyRef("jdbc:h2:tcp://"
                    + "127.0.0.1:" + door.listener.getLocalPort() + "/" + folder.toAbsolutePath().resolve("hub")));
            start(PROCESSES, database);
            door.refusals.set(refusals);
            door.waitSeconds = waits;
            assertThat(afterDeath(systems.getFirst(), List.copyOf(systems.subList(1, PROCESSES)), database))
                    .isEqualTo("goes on");
        } finally {
            h2.stop();
        }
    }

    /** What those that are left do: they go on if they take in a process that starts. */
    private Object afterDeath(ActorSystem<Void> dead, List<ActorSystem<Void>> left, Config database) {
        CompletableFuture<Object> outcome = new CompletableFuture<>();
        left.forEach(system -> akka.cluster.Cluster.get(system).registerOnMemberRemoved(() ->
                outcome.complete(address(system) + " has ended itself")));
        CompletableFuture<Object> removed = new CompletableFuture<>();
        Cluster.get(left.getFirst()).subscriptions().tell(Subscribe.create(left.getFirst().systemActorOf(
                Behaviors.<ClusterEvent.MemberRemoved>receiveMessage(gone -> {
                    removed.complete("removed");
                    return Behaviors.same();
                }), "removals", Props.empty()), ClusterEvent.MemberRemoved.class));
        dead.terminate();
        Address contact = address(left.getFirst());
        CompletableFuture.anyOf(outcome, removed).join();
        return outcome.isDone() ? outcome.join()
                : CompletableFuture.anyOf(outcome, join(process(database), contact)).join();
    }

    private static void member(Processes processes, ActorSystem<?> system) throws SQLException {
        processes.start(id(system), "", address(system).toString(), Duration.ofMinutes(1));
        processes.heard(id(system), Stage.MEMBER);
    }
}
