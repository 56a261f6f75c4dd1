package lnhub.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorSystem;
import akka.cluster.Cluster;
import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** After a stall of the database everybody looks dead for a moment, until the heartbeats that have waited are in. */
@Timeout(300)
class SecondClusterTest {
    @TempDir
    private Path folder;

    @Test
    void whoIsHeardOfAtTheLastMomentIsJoined() throws Exception {
        ActorSystem running = system();
        ActorSystem starting = system();
        try (HikariDataSource tables = JournalConfig.dataSource(
                JournalConfig.h2(folder).withFallback(ConfigFactory.load()).resolve(), 4)) {
            Schema.migrate(tables);
            Processes processes = new Processes(tables);
            member(processes, "running", running);
            SameDatabase.answer(running, "running", processes, () -> false);
            silenceAll(tables);
            // Until then it lets nobody in, as if the link to it were cut.
            DataSource stalled = before("found", tables, () -> {
                Cluster.get(running).join(Cluster.get(running).selfAddress());
                return processes.heard("running", Processes.Stage.MEMBER);
            });
            try (Membership membership = new Membership(new Processes(stalled), "starting", "", () -> { })) {
                membership.inCluster(starting);
                membership.join(starting);
                assertThat(processes.all()).extracting(Processes.Row::stage)
                        .containsExactly(Processes.Stage.MEMBER, Processes.Stage.MEMBER);
                assertThat(Cluster.get(starting).state().members().size()).as("members of its cluster").isEqualTo(2);
            }
        } finally {
            end(starting);
            end(running);
        }
    }

    /** To Akka the first of those who are asked founds a cluster when nobody lets it in at once. */
    @Test
    void whoFindsItsOwnAddressAmongTheMembersFoundsNoneBesideThem() throws Exception {
        ActorSystem running = system();
        ActorSystem starting = system();
        try (HikariDataSource tables = JournalConfig.dataSource(
                JournalConfig.h2(folder).withFallback(ConfigFactory.load()).resolve(), 4)) {
            Schema.migrate(tables);
            Processes processes = new Processes(tables);
            member(processes, "in another folder", starting);
            member(processes, "running", running);
            SameDatabase.answer(running, "running", processes, () -> false);
            AtomicInteger looks = new AtomicInteger();
            DataSource watched = before("whomToJoin", tables, () -> {
                if (looks.incrementAndGet() == 7) {
                    Cluster.get(running).join(Cluster.get(running).selfAddress());
                }
                return processes.heard("running", Processes.Stage.MEMBER);
            });
            try (Membership membership = new Membership(new Processes(watched), "starting", "", () -> { })) {
                membership.inCluster(starting);
                membership.join(starting);
                assertThat(Cluster.get(starting).state().members().size()).as("members of its cluster").isEqualTo(2);
            }
        } finally {
            end(starting);
            end(running);
        }
    }

    private static void member(Processes processes, String id, ActorSystem system) throws SQLException {
        processes.start(id, "", Cluster.get(system).selfAddress().toString(), Duration.ofSeconds(10));
        processes.heard(id, Processes.Stage.MEMBER);
    }

    private static DataSource before(String step, DataSource tables, Callable<?> meanwhile) {
        return (DataSource) Proxy.newProxyInstance(DataSource.class.getClassLoader(), new Class<?>[] {DataSource.class},
                (proxy, method, arguments) -> {
                    if (StackWalker.getInstance().walk(calls -> calls.anyMatch(call ->
                            call.getMethodName().equals(step)))) {
                        meanwhile.call();
                    }
                    return method.invoke(tables, arguments);
                });
    }

    private static void silenceAll(DataSource tables) throws SQLException {
        try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute("UPDATE hub_process SET heard_at = heard_at - INTERVAL '10' SECOND");
        }
    }

    private static ActorSystem system() {
        return ActorSystem.create("hub", ConfigFactory.parseString("""
                akka.loglevel = WARNING
                akka.actor.provider = cluster
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                akka.cluster { jmx.enabled = off, seed-node-timeout = 2 s, retry-unsuccessful-join-after = 1 s }
                akka.coordinated-shutdown.run-by-actor-system-terminate = off
                """).withFallback(ConfigFactory.load()));
    }

    private static void end(ActorSystem system) throws Exception {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }
}
