package lnhub.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.cluster.Cluster;
import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import lnhub.node.Await;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.Tag;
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
        try (HikariDataSource tables = tables(folder)) {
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
        try (HikariDataSource tables = tables(folder)) {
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

    /** After a failover its heartbeat hangs on the old connection, and so does its look for the newcomer. */
    @Test
    void whoIsReachedLateAndWaitsForItsDatabaseIsNotStruckOff() throws Exception {
        ActorSystem running = system();
        ActorSystem starting = system();
        CountDownLatch over = new CountDownLatch(1);
        try (HikariDataSource tables = tables(folder)) {
            Processes processes = new Processes(tables);
            Cluster.get(running).join(Cluster.get(running).selfAddress());
            member(processes, "running", running);
            silenceAll(tables);
            Processes hanging = new Processes(before("lists", tables, () -> over.await(60, TimeUnit.SECONDS)));
            AtomicInteger looks = new AtomicInteger();
            DataSource watched = before("whomToJoin", tables, () -> {
                // Two seconds for the first handshake of a process that has only just started.
                if (looks.incrementAndGet() == 5) {
                    SameDatabase.answer(running, "running", hanging, () -> false);
                }
                return null;
            });
            try (Membership membership = new Membership(new Processes(watched), "starting", "", () -> { })) {
                membership.inCluster(starting);
                membership.join(starting);
                assertThat(processes.all()).extracting(Processes.Row::id).containsExactly("running", "starting");
            }
        } finally {
            over.countDown();
            end(starting);
            end(running);
        }
    }

    /** The time for the others to be heard of begins when the database is back, not while it is waited for. */
    @Test
    void whoHasWaitedForTheDatabaseItselfStrikesNobodyOffAtOnce() throws Exception {
        ActorSystem running = system();
        ActorSystem starting = system();
        try (HikariDataSource tables = tables(folder)) {
            Processes processes = new Processes(tables);
            Cluster.get(running).join(Cluster.get(running).selfAddress());
            member(processes, "running", running);
            silenceAll(tables);
            AtomicInteger looks = new AtomicInteger();
            DataSource watched = before("whomToJoin", tables, () -> {
                if (looks.incrementAndGet() == 1) {
                    // The rest of the outage.
                    return new CountDownLatch(1).await(4_600, TimeUnit.MILLISECONDS);
                }
                // A second for the first handshake, and for the next heartbeat.
                if (looks.get() == 3) {
                    SameDatabase.answer(running, "running", processes, () -> false);
                    processes.heard("running", Processes.Stage.MEMBER);
                }
                return null;
            });
            try (Membership membership = new Membership(new Processes(watched), "starting", "", () -> { })) {
                membership.inCluster(starting);
                membership.join(starting);
                assertThat(processes.all()).extracting(Processes.Row::id).containsExactly("running", "starting");
            }
        } finally {
            end(starting);
            end(running);
        }
    }

    /** Only a newcomer can go on in place of a last member that has lost its way to the database. */
    @Test
    @Tag("found")
    void whoHasRefusedACopyAndLacksTheDatabaseKeepsNoSuccessorOut() throws Exception {
        ActorSystem running = system();
        ActorSystem starting = system();
        try (HikariDataSource tables = tables(folder)) {
            Processes processes = new Processes(tables);
            Cluster.get(running).join(Cluster.get(running).selfAddress());
            member(processes, "running", running);
            AtomicBoolean away = new AtomicBoolean();
            SameDatabase.answer(running, "running", processes, away::get);
            SameDatabase copy = new SameDatabase(running, "on a copy");
            List<Address> members = List.of(Cluster.get(running).selfAddress());
            assertThatThrownBy(() -> Await.until("an answer", () -> !copy.sharedWith(members).isEmpty()))
                    .hasMessageContaining("its database does not list");
            away.set(true);
            silenceAll(tables);
            try (Membership membership = new Membership(processes, "starting", "", () -> { })) {
                membership.inCluster(starting);
                membership.join(starting);
                assertThat(Cluster.get(starting).state().members().size()).as("members of its cluster").isEqualTo(2);
            }
        } finally {
            end(starting);
            end(running);
        }
    }

    /** Two are started on a copy, and one listens where a member did. Its word is not that of the running one. */
    @Test
    void whoHasNotAnsweredIsNotJoinedOnTheWordOfAnother() throws Exception {
        ActorSystem running = system();
        ActorSystem sibling = system();
        ActorSystem starting = system();
        try (HikariDataSource live = tables(folder.resolve("live"));
                HikariDataSource copy = tables(folder.resolve("copy"))) {
            Cluster.get(running).join(Cluster.get(running).selfAddress());
            member(new Processes(live), "running", running);
            Processes copied = new Processes(copy);
            member(copied, "running", running);
            member(copied, "stopped", sibling);
            copied.start("sibling", "", Cluster.get(sibling).selfAddress().toString(), Processes.DEAD);
            SameDatabase.answer(sibling, "sibling", copied, () -> false);
            AtomicInteger looks = new AtomicInteger();
            DataSource watched = before("whomToJoin", copy, () -> {
                if (looks.incrementAndGet() == 5) {
                    SameDatabase.answer(running, "running", new Processes(live), () -> false);
                }
                return null;
            });
            try (Membership membership = new Membership(new Processes(watched), "starting", "", () -> { })) {
                membership.inCluster(starting);
                assertThatThrownBy(() -> membership.join(starting)).hasMessageContaining("does not list");
                assertThat(Cluster.get(running).state().members().size()).as("members that run").isEqualTo(1);
            }
        } finally {
            end(starting);
            end(sibling);
            end(running);
        }
    }

    private static HikariDataSource tables(Path folder) throws SQLException {
        HikariDataSource tables = JournalConfig.dataSource(
                JournalConfig.h2(folder).withFallback(ConfigFactory.load()).resolve(), 4);
        Schema.migrate(tables);
        return tables;
    }

    @Test
    void aCopyThatIsStartedAgainAndAgainDoesNotGetInWhileTheDatabaseIsAway() throws Exception {
        ActorSystem running = system();
        try (HikariDataSource tables = JournalConfig.dataSource(
                JournalConfig.h2(folder).withFallback(ConfigFactory.load()).resolve(), 4)) {
            Schema.migrate(tables);
            Processes processes = new Processes(tables);
            member(processes, "running", running);
            AtomicBoolean away = new AtomicBoolean();
            SameDatabase.answer(running, "running", processes, away::get);
            List<Address> members = List.of(Cluster.get(running).selfAddress());
            for (boolean isAway : List.of(false, true)) {
                away.set(isAway);
                SameDatabase copy = new SameDatabase(running, "on a copy");
                assertThatThrownBy(() -> Await.until("an answer", () -> !copy.sharedWith(members).isEmpty()))
                        .hasMessageContaining("its database does not list");
            }
        } finally {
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
