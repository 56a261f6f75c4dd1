package lnhub.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.CoordinatedShutdown;
import akka.cluster.Cluster;
import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import lnhub.node.Await;
import lnhub.node.config.NodeConfig.OlderDatabase;
import lnhub.node.wallet.DatabaseWalletStore;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After a stall of the database everybody looks dead for a moment, until the heartbeats that have waited are in. */
@Tag("proof")
@Timeout(300)
class SecondClusterTest {
    @TempDir
    private Path folder;
    private final List<ActorSystem> systems = new ArrayList<>();
    private final List<HikariDataSource> databases = new ArrayList<>();
    private final AtomicInteger looks = new AtomicInteger();
    private final ActorSystem running = system();
    private final ActorSystem starting = system();
    private DataSource tables;
    private Processes processes;
    private Membership newcomer;

    @BeforeEach
    void openDatabase() throws SQLException {
        tables = tables("live");
        processes = new Processes(tables);
    }

    @AfterEach
    void endAll() throws Exception {
        if (newcomer != null) {
            newcomer.close();
        }
        databases.forEach(HikariDataSource::close);
        systems.forEach(ActorSystem::terminate);
        for (ActorSystem system : systems) {
            system.getWhenTerminated().toCompletableFuture().get(60, TimeUnit.SECONDS);
        }
    }

    @Test
    void whoIsHeardOfAtTheLastMomentIsJoined() throws Exception {
        member(processes, "running", running);
        answer(processes);
        silenceAll(tables);
        // Until then it lets nobody in, as if the link to it were cut.
        start(before("found", tables, () -> {
            foundCluster();
            return processes.heard("running", Processes.Stage.MEMBER);
        }));
        assertThat(processes.all()).extracting(Processes.Row::stage)
                .containsExactly(Processes.Stage.MEMBER, Processes.Stage.MEMBER);
        assertThat(members(starting)).as("members of its cluster").isEqualTo(2);
    }

    /** To Akka the first of those who are asked founds a cluster when nobody lets it in at once. */
    @Test
    void whoFindsItsOwnAddressAmongTheMembersFoundsNoneBesideThem() throws Exception {
        member(processes, "in another folder", starting);
        member(processes, "running", running);
        answer(processes);
        start(before("whomToJoin", tables, () -> {
            if (looks.incrementAndGet() == 7) {
                foundCluster();
            }
            return processes.heard("running", Processes.Stage.MEMBER);
        }));
        assertThat(members(starting)).as("members of its cluster").isEqualTo(2);
    }

    /** After a failover its heartbeat hangs on the old connection, and so does its look for the newcomer. */
    @Test
    void whoIsReachedLateAndWaitsForItsDatabaseIsNotStruckOff() throws Exception {
        foundCluster();
        member(processes, "running", running);
        silenceAll(tables);
        CountDownLatch over = new CountDownLatch(1);
        Processes hanging = new Processes(before("lists", tables, () -> over.await(60, TimeUnit.SECONDS)));
        try {
            start(before("whomToJoin", tables, () -> {
                // Two seconds for the first handshake of a process that has only just started.
                if (looks.incrementAndGet() == 5) {
                    answer(hanging);
                }
                return null;
            }));
            assertThat(processes.all()).extracting(Processes.Row::id).containsExactly("running", "starting");
        } finally {
            over.countDown();
        }
    }

    /** The time for the others to be heard of begins when the database is back, not while it is waited for. */
    @Test
    void whoHasWaitedForTheDatabaseItselfStrikesNobodyOffAtOnce() throws Exception {
        foundCluster();
        member(processes, "running", running);
        silenceAll(tables);
        start(before("whomToJoin", tables, () -> {
            if (looks.incrementAndGet() == 1) {
                // The rest of the outage.
                return new CountDownLatch(1).await(4_600, TimeUnit.MILLISECONDS);
            }
            // A second for the first handshake, and for the next heartbeat.
            if (looks.get() == 3) {
                answer(processes);
                processes.heard("running", Processes.Stage.MEMBER);
            }
            return null;
        }));
        assertThat(processes.all()).extracting(Processes.Row::id).containsExactly("running", "starting");
    }

    /**
     * It has lost a partition, was started again, and has asked in vain for long. Then the database stalls, or its
     * clock is set: for one look the member seems dead that was heard of at the look before.
     */
    @Test
    void whoHasLongAskedInVainStrikesNobodyOffAtTheFirstLookAfterAStall() throws Exception {
        foundCluster();
        member(processes, "running", running);
        start(before("whomToJoin", tables, () -> {
            processes.heard("running", Processes.Stage.MEMBER);
            // Looks are half a second apart.
            if (looks.incrementAndGet() == 14) {
                silenceAll(tables);
            } else if (looks.get() == 16) {
                // The link is mended.
                answer(processes);
            }
            return null;
        }));
        assertThat(processes.all()).extracting(Processes.Row::id).containsExactly("running", "starting");
    }

    /** The member was heard of at its look; then it has waited for its turn, behind a commit that hung. */
    @Test
    void whoIsToBeAloneStrikesNobodyOffThatItHasNotWaitedFor() throws Exception {
        member(processes, "running", running);
        newcomer = new Membership(new Processes(before("inTurn", tables, () -> {
            silenceAll(tables);
            return null;
        })), "starting", "", () -> { });
        assertThatThrownBy(newcomer::alone).hasMessageContaining("another process runs this node");
        assertThat(processes.heard("running", Processes.Stage.MEMBER)).as("the member goes on").isTrue();
    }

    /** The row of a start that was killed stays for as long as the cluster runs. */
    @Test
    void theWaitForAKilledStartDoesNotCountAgainstAMember() throws Exception {
        processes.start("killed", "", "akka://hub@10.0.0.9:25520", Processes.DEAD);
        silenceAll(tables);
        member(processes, "running", running);
        DataSource beating = before("awaitHeartbeats", tables,
                () -> processes.heard("running", Processes.Stage.MEMBER));
        newcomer = new Membership(new Processes(before("inTurn", beating, () -> {
            silenceAll(tables);
            return null;
        })), "starting", "", () -> { });
        assertThatThrownBy(newcomer::alone).hasMessageContaining("another process runs this node");
        assertThat(processes.heard("running", Processes.Stage.MEMBER)).as("the member goes on").isTrue();
    }

    @Test
    void aNewerBuildStrikesNobodyOffThatItHasNotWaitedFor() throws Exception {
        member(processes, "running", running);
        execute(tables, "DELETE FROM hub_schema WHERE name >= '026-cluster-version.sql'");
        DataSource stalling = before("transaction", before("areAllSilent", tables, looks::incrementAndGet), () -> {
            if (looks.get() > 0) {
                silenceAll(tables);
            }
            return null;
        });
        assertThatThrownBy(() -> Schema.migrate(stalling)).hasMessageContaining("an older build runs this node");
        assertThat(processes.heard("running", Processes.Stage.MEMBER)).as("the member goes on").isTrue();
    }

    /** Only a newcomer can go on in place of a last member that has lost its way to the database. */
    @Test
    void whoHasRefusedACopyAndLacksTheDatabaseKeepsNoSuccessorOut() throws Exception {
        foundCluster();
        member(processes, "running", running);
        AtomicBoolean away = new AtomicBoolean();
        SameDatabase.answer(running, "running", processes, away::get);
        assertThatACopyIsRefused();
        away.set(true);
        silenceAll(tables);
        start(tables);
        assertThat(members(starting)).as("members of its cluster").isEqualTo(2);
    }

    @Test
    void aCopyThatIsStartedAgainAndAgainDoesNotGetInWhileTheDatabaseIsAway() throws Exception {
        member(processes, "running", running);
        AtomicBoolean away = new AtomicBoolean();
        SameDatabase.answer(running, "running", processes, away::get);
        assertThatACopyIsRefused();
        away.set(true);
        assertThatACopyIsRefused();
    }

    /** Two are started on a copy, and one listens where a member did. Its word is not that of the running one. */
    @Test
    void whoHasNotAnsweredIsNotJoinedOnTheWordOfAnother() throws Exception {
        ActorSystem sibling = system();
        DataSource copy = tables("copy");
        foundCluster();
        member(processes, "running", running);
        Processes copied = new Processes(copy);
        member(copied, "running", running);
        member(copied, "stopped", sibling);
        copied.start("sibling", "", Cluster.get(sibling).selfAddress().toString(), Processes.DEAD);
        SameDatabase.answer(sibling, "sibling", copied, () -> false);
        DataSource watched = before("whomToJoin", copy, () -> {
            if (looks.incrementAndGet() == 5) {
                answer(processes);
            }
            return null;
        });
        assertThatThrownBy(() -> start(watched)).hasMessageContaining("does not list");
        assertThat(members(running)).as("members that run").isEqualTo(1);
    }

    /** It has hosted nothing there, so the node's database lacks nothing that it knows of. */
    @ParameterizedTest
    @CsvSource({"true, REFUSE", "false, REFUSE", "true, TRUST", "false, RECOVER"})
    void whoWasRefusedOnACopyEndsNobodyWhenItIsGivenTheRightDatabase(boolean ranBefore, OlderDatabase onTheCopy)
            throws Exception {
        List<String> told = new ArrayList<>();
        if (ranBefore) {
            epoch("added", tables, told).close();
        }
        try (DatabaseEpoch member = epoch("running", tables, told)) {
            member(processes, "running", running);
            answer(processes);
            DataSource copy = copy();
            try (DatabaseEpoch mistaken = DatabaseEpoch.open(Files.createDirectories(folder.resolve("added")), copy,
                    onTheCopy, told::add)) {
                newcomer = new Membership(new Processes(copy), "starting", "", () -> { });
                newcomer.vouchBy(mistaken);
                newcomer.inCluster(starting);
                assertThatThrownBy(() -> newcomer.join(starting)).hasMessageContaining("the same hub.journal.url");
                mistaken.advance();
            }
            Throwable refused = catchThrowable(() -> epoch("added", tables, told).close());
            member.advance();
            assertThat(told).as("why the member ends").isEmpty();
            assertThat(refused).isNull();
        }
    }

    /** It was stopped while it opened the wallet, and bitcoind answers before its row is gone. */
    @Test
    void whoHasLeftDoesNotTakeTheWalletFromItsSuccessor() throws Exception {
        start(tables);
        CoordinatedShutdown.get(starting).runAll(CoordinatedShutdown.unknownReason()).toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
        Bytes content = Bytes.fromHex("01");
        DatabaseWalletStore successor = wallet(() -> true);
        successor.take(content, read -> { });
        catchThrowable(() -> wallet(newcomer::isListed).take(content, read -> { }));
        assertThat(catchThrowable(() -> successor.write(content))).as("why the successor ends").isNull();
    }

    @Test
    void whomNobodyAnswersIsToldWhereToLook() throws Exception {
        SameDatabase database = new SameDatabase(starting, "starting", processes.url());
        List<Address> members = List.of(Cluster.get(running).selfAddress());
        assertThat(database.adviceOn(members)).contains("hub.cluster.tls", "expired");
        answer(processes);
        Await.until("an answer", () -> !database.sharedWith(members).isEmpty());
        assertThat(database.adviceOn(members)).isEqualTo(": start it again");
    }

    private DatabaseWalletStore wallet(DatabaseWalletStore.Place place) {
        return new DatabaseWalletStore(tables, "bitcoind", folder.resolve("wallet.dat"), place, () -> { });
    }

    private DatabaseEpoch epoch(String name, DataSource database, List<String> told) throws Exception {
        return DatabaseEpoch.open(Files.createDirectories(folder.resolve(name)), database, OlderDatabase.REFUSE,
                told::add);
    }

    /** Its member is heard of lately, however slow this machine is. */
    private DataSource copy() throws SQLException {
        DataSource copy = tables("copy");
        execute(tables, "SCRIPT TO '" + folder.resolve("dump") + "'");
        execute(copy, "DROP ALL OBJECTS; RUNSCRIPT FROM '" + folder.resolve("dump") + "'");
        // Who is told to recover would wait twenty seconds for its next heartbeat.
        execute(copy, "UPDATE hub_process SET stage = 'STARTING'");
        return before("whomToJoin", copy, () -> new Processes(copy).heard("running", Processes.Stage.MEMBER));
    }

    /** Each start has another id. */
    private void assertThatACopyIsRefused() {
        SameDatabase copy = new SameDatabase(running, UUID.randomUUID().toString(), "jdbc:postgresql://copy/hub");
        List<Address> members = List.of(Cluster.get(running).selfAddress());
        assertThatThrownBy(() -> Await.until("an answer", () -> !copy.sharedWith(members).isEmpty()))
                .hasMessageContaining("its database does not list");
    }

    private void foundCluster() {
        Cluster.get(running).join(Cluster.get(running).selfAddress());
    }

    private void answer(Processes by) {
        SameDatabase.answer(running, "running", by, () -> false);
    }

    private void start(DataSource database) throws Exception {
        newcomer = new Membership(new Processes(database), "starting", "", () -> { });
        newcomer.inCluster(starting);
        newcomer.join(starting);
    }

    private static int members(ActorSystem system) {
        return Cluster.get(system).state().members().size();
    }

    private DataSource tables(String name) throws SQLException {
        databases.add(JournalConfig.dataSource(
                JournalConfig.h2(folder.resolve(name)).withFallback(ConfigFactory.load()).resolve(), 4));
        Schema.migrate(databases.getLast());
        return databases.getLast();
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
        execute(tables, "UPDATE hub_process SET heard_at = heard_at - INTERVAL '10' SECOND");
    }

    private static void execute(DataSource tables, String sql) throws SQLException {
        try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private ActorSystem system() {
        systems.add(ActorSystem.create("hub", ConfigFactory.parseString("""
                akka.loglevel = WARNING
                akka.actor.provider = cluster
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                akka.cluster { jmx.enabled = off, seed-node-timeout = 2 s, retry-unsuccessful-join-after = 1 s }
                akka.coordinated-shutdown.run-by-actor-system-terminate = off
                """).withFallback(ConfigFactory.load())));
        return systems.getLast();
    }
}
