package lnhub.actors.cluster;

import static lnhub.actors.cluster.TestClusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.remote.testkit.Blackhole;
import akka.remote.testkit.Unthrottled;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Of three processes no more end than must: with the settings of production. */
@Tag("proof")
@Timeout(120)
class WhoEndsTest extends ProcessesFixture {
    private static final String SLEEPING = "SELECT count(*) FROM pg_stat_activity WHERE state = 'active' "
            + "AND query = 'SELECT pg_sleep(4.4)'";

    @TempDir
    private Path folder;

    private static Config slow(Config database) {
        return database.withValue("akka-persistence-jdbc.shared-databases.slick.db.connectionInitSql",
                ConfigValueFactory.fromAnyRef("SELECT pg_sleep(4.4)"));
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static int count(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getInt(1);
        }
    }

    /** The database takes its time when a process has died; meanwhile another one is away for a moment only. */
    @Test
    void whoWasAwayForAMomentGoesOn() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        Config settings = WITH_LINKS.withFallback(database.config());
        Config slow = slow(settings);
        try (HikariDataSource tables = database.dataSource(); Connection looking = tables.getConnection()) {
            Schema.migrate(tables);
            ActorSystem<Void> one = member(slow, tables);
            ActorSystem<Void> two = member(slow, tables);
            ActorSystem<Void> dies = member(slow, tables);
            CompletableFuture<Object> ended = CompletableFuture.anyOf(end(one, "one"), end(two, "two"));
            dies.terminate();
            await(() -> count(looking, SLEEPING) > 0);
            link(one, two, Blackhole.getInstance());
            await(() -> count(looking, SLEEPING) == 0);
            link(one, two, Unthrottled.getInstance());
            CompletableFuture<Object> joined = join(process(settings), address(two));
            assertThat(CompletableFuture.anyOf(ended, joined).get(60, TimeUnit.SECONDS)).isEqualTo("goes on");
        }
    }

    /** Who leaves knows no members any more, while the database still takes its time to answer it. */
    @Test
    void whoLeavesStrikesOffNobody() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        try (HikariDataSource tables = database.dataSource(); Connection looking = tables.getConnection();
                Connection turn = tables.getConnection()) {
            Schema.migrate(tables);
            ActorSystem<Void> stays = member(database.config(), tables);
            ActorSystem<Void> leaves = member(slow(database.config()), tables);
            ActorSystem<Void> dies = member(database.config(), tables);
            CompletableFuture<Object> ended = end(stays, "who stays");
            // Nobody is answered before both have asked.
            execute(turn, TURN);
            dies.terminate();
            await(() -> count(looking, SLEEPING) > 0);
            leaves.terminate();
            await(() -> count(looking, SLEEPING) == 0);
            execute(turn, NEXT_TURN);
            CompletableFuture<Object> joined = join(process(database.config()), address(stays));
            assertThat(CompletableFuture.anyOf(ended, joined).get(60, TimeUnit.SECONDS)).isEqualTo("goes on");
        }
    }

    /**
     * Its machine was cut off, and it was struck off and started elsewhere under the same name. Now it reaches the
     * database again, and none of the others, which have no reason to ask anything.
     */
    @Test
    void whoWasStruckOffIsNotTakenForItsSuccessorAtTheSameAddress() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.H2, folder);
        try (HikariDataSource tables = database.dataSource()) {
            Schema.migrate(tables);
            Processes processes = new Processes(tables);
            ActorSystem<Void> late = member(WITH_LINKS.withFallback(database.config()), tables);
            ActorSystem<Void> well = member(WITH_LINKS.withFallback(away(database.config())), tables);
            processes.gone(processes.all().getFirst().id());
            processes.start("successor", "", address(late).toString(), Duration.ofMinutes(1));
            processes.heard("successor", Processes.Stage.MEMBER);
            CompletableFuture<Object> ended = end(late, "who was struck off");

            link(late, well, Blackhole.getInstance());

            await(() -> ended.isDone() || akka.cluster.Cluster.get(late).state().members().size() < 2);
            assertThat(processes.all()).extracting(Processes.Row::address)
                    .containsExactly(address(well).toString(), address(late).toString());
            assertThat(ended).succeedsWithin(Duration.ofSeconds(40));
        }
    }

    /**
     * It froze when it had just been let in, and had not told the database yet. Nobody tells it that it was given up:
     * were it listed when it wakes up, it would miss all others and strike them off.
     */
    @Test
    void whoIsGivenUpBeforeItIsListedAsAMemberDoesNotBecomeOne() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.H2, folder);
        try (HikariDataSource tables = database.dataSource()) {
            Schema.migrate(tables);
            Processes processes = new Processes(tables);
            ActorSystem<Void> well = member(WITH_LINKS.withFallback(database.config()), tables);
            ActorSystem<Void> frozen = process(WITH_LINKS.withFallback(away(database.config())));
            processes.start(id(frozen), "", address(frozen).toString(), Duration.ofMinutes(1));
            join(frozen, address(well)).join();
            await(() -> akka.cluster.Cluster.get(well).state().members().size() == 2);

            link(well, frozen, Blackhole.getInstance());

            await(() -> akka.cluster.Cluster.get(well).state().members().size() < 2);
            assertThat(processes.heard(id(frozen), Processes.Stage.MEMBER)).as("whether it may go on").isFalse();
        }
    }

    /** A process that swaps, say: it is back each time before it is given up, and no new one gets in meanwhile. */
    @Test
    void whoIsLostAgainAndAgainIsGivenUp() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        Config settings = WITH_LINKS.withFallback(database.config());
        try (HikariDataSource tables = database.dataSource()) {
            Schema.migrate(tables);
            ActorSystem<Void> well = member(settings, tables);
            ActorSystem<Void> sick = member(settings, tables);
            CompletableFuture<Object> ended = CompletableFuture.anyOf(end(well, "one"), end(sick, "one"));
            while (!ended.isDone()) {
                link(well, sick, Blackhole.getInstance());
                await(() -> ended.isDone() || !reaches(well, sick));
                link(well, sick, Unthrottled.getInstance());
                await(() -> ended.isDone() || reaches(well, sick));
            }
        }
    }

    private static boolean reaches(ActorSystem<?> one, ActorSystem<?> other) {
        return akka.cluster.Cluster.get(one).failureDetector().isAvailable(address(other));
    }

    /** After a failover it finds the database before those that have let it in, and may not decide for them. */
    @Test
    void whoWasLetInWaitsUntilADeadOneIsGivenUp() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        Config away = away(database.config());
        try (HikariDataSource tables = database.dataSource()) {
            Schema.migrate(tables);
            ActorSystem<Void> stays = member(away, tables);
            ActorSystem<Void> dies = member(away, tables);
            dies.terminate();
            ActorSystem<Void> fresh = process(database.config());
            new Processes(tables).start(id(fresh), "", address(fresh).toString(), Duration.ofMinutes(1));
            CompletableFuture<Object> ended = end(fresh, "who was let in");
            CompletableFuture<Object> joined = join(fresh, address(stays));
            CompletableFuture.delayedExecutor(12, TimeUnit.SECONDS).execute(
                    () -> akka.cluster.Cluster.get(stays).down(address(dies)));
            assertThat(CompletableFuture.anyOf(ended, joined).get(60, TimeUnit.SECONDS)).isEqualTo("goes on");
        }
    }

    /** They cannot go on without it, and found a cluster at their next start: until then the node stands still. */
    @Test
    void thoseWhoWereLetInEndWhenTheLastMemberDies() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        Config away = away(database.config());
        try (HikariDataSource tables = database.dataSource()) {
            Schema.migrate(tables);
            ActorSystem<Void> last = member(away, tables);
            member(away, tables).terminate();
            List<ActorSystem<Void>> fresh = List.of(process(database.config()), process(database.config()));
            CompletableFuture<Void> ended = CompletableFuture.allOf(end(fresh.getFirst(), "one"),
                    end(fresh.getLast(), "two"));
            fresh.forEach(system -> join(system, address(last)));
            await(() -> fresh.stream().allMatch(system ->
                    akka.cluster.Cluster.get(system).state().members().size() == 4));

            last.terminate();

            assertThat(ended).succeedsWithin(Duration.ofSeconds(40));
        }
    }

    @Test
    void ofSidesThatAreAllSmallerThanTheRestTheLargestAsksFirst() {
        assertThat(Survivors.forLargerSides(1, 4).minus(Survivors.forLargerSides(2, 3))).hasSeconds(2);
        assertThat(Survivors.forLargerSides(1, 6).minus(Survivors.forLargerSides(3, 4))).hasSeconds(4);
        assertThat(Survivors.forLargerSides(1, 3).minus(Survivors.forLargerSides(2, 2))).hasSeconds(2);
        assertThat(Survivors.forLargerSides(1, 2)).as("one of three").isZero();
    }

    /** Seen in a drill: one that was starved amid its start struck off a healthy one. */
    @Test
    void whoStillStartsLeavesItToOneThatIsAtWork() {
        assertThat(Survivors.patienceOf(true, false)).hasSeconds(2);
        assertThat(Survivors.patienceOf(false, false).minus(Survivors.patienceOf(true, true))).hasSeconds(4);
        assertThat(Survivors.patienceOf(false, true).minus(Survivors.patienceOf(false, false))).hasSeconds(2);
    }
}
