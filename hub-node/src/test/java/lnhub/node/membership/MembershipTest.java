package lnhub.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.ActorSystem;
import akka.cluster.Cluster;
import akka.cluster.MemberStatus;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.StreamSupport;
import lnhub.node.Await;
import lnhub.persistence.tables.Processes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

@Tag("proof")
class MembershipTest extends MembershipFixture {
    @Test
    void aNodeThatIsAloneIsNotStartedTwice() throws Exception {
        process("a").alone();
        assertThatThrownBy(() -> process("b").alone()).isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("another process runs this node").hasMessageContaining("hub.cluster.enabled");
        ActorSystem system = system();
        assertThatThrownBy(() -> process("c").inCluster(system)).isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("its hub.cluster.enabled is false");
    }

    /** Of a whole disk that was copied no process can tell whether it is the original. */
    @Test
    void ofAFolderAndItsCopyOnlyOneRunsTheNode() throws Exception {
        process("original").alone();
        process("copy", "original").alone();
        assertThat(excluded.poll(60, TimeUnit.SECONDS)).as("who was told to stop").isEqualTo("original");
        assertThatThrownBy(() -> process("original again", "original").alone())
                .as("they do not take turns").isInstanceOf(IllegalStateException.class);
    }

    /** It was frozen, say, for so long that the node was started on another machine. */
    @Test
    void oneThatWakesUpBesideItsSuccessorIsToldToStop() throws Exception {
        process("a").alone();
        processes.start("b", "", "", Duration.ZERO);
        assertThat(excluded.poll(60, TimeUnit.SECONDS)).as("who was told to stop").isEqualTo("a");
    }

    @Test
    void oneThatWasKilledStartsAgainAtOnceInItsFolderAndElsewhereOnceItIsTakenForDead() throws Exception {
        processes.start("killed", "", "", DEAD);
        process("a", "killed").alone();
        assertThatThrownBy(() -> process("b").alone()).isInstanceOf(IllegalStateException.class);
        processes.gone("b");
        processes.gone("a");
        processes.start("dead", "", "", DEAD);
        silenceAll();
        process("c").alone();
        assertThat(processes.heard("dead", Processes.Stage.MEMBER)).as("whether it may wake up").isFalse();
    }

    /** However often it is asked meanwhile. */
    @Test
    void anOutageOfTheDatabaseIsOneLineInTheLogAndItsEndAnother() throws Exception {
        Membership one = process("one");
        one.alone();
        Logger logger = (Logger) LoggerFactory.getLogger(Membership.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>() {
            @Override
            protected void append(ILoggingEvent line) {
                // The nodes of other tests write to this log too. Whoever is in a heartbeat of ours holds its lock.
                if (Thread.holdsLock(one)) {
                    super.append(line);
                }
            }
        };
        log.start();
        logger.addAppender(log);
        try {
            execute("ALTER TABLE hub_process RENAME TO away");
            for (int i = 0; i < 3; i++) {
                one.heartbeat();
            }
            execute("ALTER TABLE away RENAME TO hub_process");
            for (int i = 0; i < 3; i++) {
                one.heartbeat();
            }
        } finally {
            logger.detachAppender(log);
        }
        assertThat(log.list).hasSize(2).allMatch(line -> line.getThrowableProxy() == null);
        assertThat(log.list).extracting(ILoggingEvent::getFormattedMessage).last().asString().contains("answers again");
    }

    @Test
    void theFirstFoundsTheClusterAndOthersJoinIt() throws Exception {
        ActorSystem first = system();
        ActorSystem second = system();
        ActorSystem third = system();
        Membership one = process("one");
        Membership two = process("two");
        one.inCluster(first);
        two.inCluster(second);
        // The second one waits for the first, which started before it.
        CompletableFuture<Void> joined = CompletableFuture.runAsync(() -> join(two, second),
                Thread::startVirtualThread);
        one.join(first);
        joined.get(60, TimeUnit.SECONDS);
        Membership three = process("three");
        three.inCluster(third);
        three.join(third);
        Await.until("one cluster of three", () -> systems.stream().allMatch(system -> members(system) == 3));
        assertThat(processes.all()).extracting(Processes.Row::stage).containsOnly(Processes.Stage.MEMBER);
        assertThatThrownBy(() -> process("alone").alone()).isInstanceOf(IllegalStateException.class)
                .hasMessageContaining(systemAddress(first));
    }

    /** All were killed at once, and one comes back first. */
    @Test
    void whoIsDeadIsNotWaitedForLong() throws Exception {
        processes.start("dead", "", "akka://hub@127.0.0.1:1", DEAD);
        processes.heard("dead", Processes.Stage.MEMBER);
        silenceAll();
        ActorSystem system = system();
        Membership one = process("one");
        one.inCluster(system);
        one.join(system);
        // What the cluster knows and what it shows are two things, one a moment behind the other.
        Await.until("a cluster of one", () -> members(system) == 1);
        assertThat(processes.heard("dead", Processes.Stage.MEMBER)).as("whether it may wake up").isFalse();
    }

    /** It was frozen, say, and the others have decided without it. */
    @Test
    void whoIsStruckOffNotices() throws Exception {
        ActorSystem system = system();
        Membership one = process("one");
        one.inCluster(system);
        one.join(system);
        processes.start("other", "", "akka://hub@127.0.0.1:2", DEAD);
        processes.heard("other", Processes.Stage.MEMBER);
        assertThat(processes.goOnWith("other", Set.of("akka://hub@127.0.0.1:2"), Set.of())).isTrue();
        assertThat(excluded.poll(60, TimeUnit.SECONDS)).isEqualTo("one");
    }

    /** The row of one that was killed at the same address, and whose data folder is lost, stays. */
    @Test
    void whoLosesTheDatabaseIsStruckOffWhoeverHadItsAddressBefore() throws Exception {
        ActorSystem system = system();
        Membership one = process("one");
        one.inCluster(system);
        one.join(system);
        for (String id : List.of("killed", "cut off")) {
            processes.start(id, "", "akka://hub@127.0.0.1:2", DEAD);
            processes.heard(id, Processes.Stage.MEMBER);
        }
        silenceAll();
        for (int i = 0; i < 20; i++) {
            one.heartbeat();
        }
        assertThat(processes.all()).extracting(Processes.Row::id).doesNotContain("cut off");
    }

    /** Its row is gone, and it cannot see that: who struck it off has not told the cluster. */
    @ParameterizedTest
    @ValueSource(strings = {"nobody", "a start that is refused", "one that died or never heard the answer",
        "one that died, and at its address a start was killed before"})
    void whoLosesTheDatabaseIsGivenUpWhoeverHasStruckItOff(String who) throws Exception {
        ActorSystem well = system();
        Membership one = process("one");
        one.inCluster(well);
        one.join(well);
        ActorSystem cutOff = system();
        if (who.endsWith("killed before")) {
            processes.start("killed", "", systemAddress(cutOff), DEAD);
            execute("UPDATE hub_process SET heard_at = heard_at - INTERVAL '1' DAY WHERE id = 'killed'");
        }
        processes.start("cut off", "", systemAddress(cutOff), DEAD);
        Cluster.get(cutOff).join(Cluster.get(well).selfAddress());
        Await.until("two that are up", () -> up(well) == 2);
        processes.heard("cut off", Processes.Stage.MEMBER);
        execute("UPDATE hub_process SET heard_at = heard_at - INTERVAL '11' SECOND WHERE id = 'cut off'");
        if (who.startsWith("a start")) {
            assertThatThrownBy(() -> process("by mistake").alone()).isInstanceOf(IllegalStateException.class);
        } else if (who.startsWith("one")) {
            processes.goOnWith("one", Set.of(systemAddress(well)), Set.of());
        }
        for (int i = 0; i < 100; i++) {
            one.heartbeat();
        }
        Await.until("it to be given up", () -> up(well) == 1);
    }

    private static long up(ActorSystem system) {
        return StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false)
                .filter(member -> member.status() == MemberStatus.up()).count();
    }

    /** Each process may have a bitcoind of its own: without it, it could protect no channel and pay for no claim. */
    @Test
    void whoHearsNothingOfTheChainLeavesToThoseWhoDo() throws Exception {
        ActorSystem system = system();
        Membership one = process("one");
        one.inCluster(system);
        BlockingQueue<String> left = new LinkedBlockingQueue<>();
        AtomicReference<Duration> silent = new AtomicReference<>(Duration.ZERO);
        one.follow(silent::get, () -> left.add("one"));
        one.join(system);
        one.heartbeat();
        silent.set(Duration.ofMinutes(10));
        processes.start("other", "", "akka://hub@127.0.0.1:2", DEAD);
        for (Processes.Stage stage : List.of(Processes.Stage.DEAF, Processes.Stage.MEMBER)) {
            assertThat(left).as("while nobody hears of it").isEmpty();
            beside("other", stage, one, 70);
        }
        assertThat(left).containsExactly("one");
        assertThat(processes.all()).extracting(Processes.Row::stage).first().isEqualTo(Processes.Stage.DEAF);
    }

    private void beside(String other, Processes.Stage stage, Membership one, int heartbeats) throws SQLException {
        for (int i = 0; i < heartbeats; i++) {
            processes.heard(other, stage);
            one.heartbeat();
        }
    }

    /** All ask one bitcoind that has lost its peers. One that starts meanwhile is nobody to leave the channels to. */
    @Test
    void whoHasNeverHeardOfTheChainSaysSoAndStaysForSomeTime() throws Exception {
        ActorSystem system = system();
        Membership fresh = process("fresh");
        fresh.inCluster(system);
        BlockingQueue<String> left = new LinkedBlockingQueue<>();
        fresh.follow(() -> Duration.ofDays(20_000), () -> left.add("fresh"));
        fresh.join(system);
        processes.start("other", "", "akka://hub@127.0.0.1:2", DEAD);
        beside("other", Processes.Stage.MEMBER, fresh, 70);
        assertThat(processes.all()).extracting(Processes.Row::stage).first().isEqualTo(Processes.Stage.DEAF);
        assertThat(left).as("it has only just begun").isEmpty();
    }

    /** After a failover of the database it finds the new one first: of the others nothing was heard for a while. */
    @Test
    void whoWasLetInStrikesOffNobody() throws Exception {
        ActorSystem well = system();
        ActorSystem dies = system();
        for (ActorSystem system : List.of(well, dies)) {
            Cluster.get(system).join(Cluster.get(well).selfAddress());
        }
        Await.until("a cluster of two", () -> members(well) == 2 && members(dies) == 2);
        processes.start("well", "", systemAddress(well), DEAD);
        processes.heard("well", Processes.Stage.MEMBER);
        SameDatabase.answer(well, "well", processes, () -> true);
        dies.terminate();
        dies.getWhenTerminated().toCompletableFuture().get(60, TimeUnit.SECONDS);
        Await.until("a dead process", () -> !Cluster.get(well).state().getUnreachable().isEmpty());
        silenceAll();
        ActorSystem joins = system();
        Membership fresh = process("fresh");
        fresh.inCluster(joins);
        CompletableFuture<Void> joined = CompletableFuture.runAsync(() -> join(fresh, joins),
                Thread::startVirtualThread);
        assertThat(Await.holds("the others to be taken for dead", Duration.ofSeconds(8),
                () -> !isListed("well"))).isFalse();
        Cluster.get(well).down(Cluster.get(dies).selfAddress());
        joined.get(60, TimeUnit.SECONDS);
        assertThat(members(well)).isEqualTo(2);
    }

    /** The last member let it in and died. It will end, and so would each whom it lets in meanwhile. */
    @Test
    void whoIsNoMemberYetIsNotJoined() throws Exception {
        ActorSystem doomed = system();
        ActorSystem joins = system();
        process("doomed").inCluster(doomed);
        // Any cluster will do: Akka lets others in through whoever is in one.
        Cluster.get(doomed).join(Cluster.get(doomed).selfAddress());
        Membership fresh = process("fresh");
        fresh.inCluster(joins);
        CompletableFuture<Void> joined = CompletableFuture.runAsync(() -> join(fresh, joins),
                Thread::startVirtualThread);
        assertThat(Await.holds("it to be let in", Duration.ofSeconds(4), () -> members(doomed) > 1)).isFalse();
        processes.gone("doomed");
        joined.get(60, TimeUnit.SECONDS);
        Await.until("a cluster of its own", () -> members(joins) == 1);
    }

    private boolean isListed(String id) {
        try {
            return processes.all().stream().anyMatch(row -> row.id().equals(id));
        } catch (SQLException failed) {
            throw new IllegalStateException(failed);
        }
    }

    private static String systemAddress(ActorSystem system) {
        return Cluster.get(system).selfAddress().toString();
    }

    private static void join(Membership membership, ActorSystem system) {
        try {
            membership.join(system);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
