package lnhub.persistence.tables;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.Processes.Row;
import lnhub.persistence.tables.Processes.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("proof")
class ProcessesTest {
    private static final Duration DEAD = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void processesHearOfEachOtherInTheOrderInWhichTheyStarted(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables);
            Processes processes = new Processes(tables);
            assertThat(processes.start("b", "", "akka://hub@b:1", DEAD)).extracting(Row::id).containsExactly("b");
            assertThat(processes.start("a", "", "akka://hub@a:1", DEAD)).extracting(Row::id).containsExactly("b", "a");
            assertThat(processes.heard("b", Stage.MEMBER)).isTrue();
            assertThat(processes.all()).extracting(Row::stage).containsExactly(Stage.MEMBER, Stage.STARTING);
            assertThat(processes.start("c", "b", "akka://hub@b:2", DEAD)).as("after a restart it is the last")
                    .extracting(Row::address).containsExactly("akka://hub@a:1", "akka://hub@b:2");
            assertThat(processes.heard("b", Stage.MEMBER)).as("its past is over").isFalse();
            processes.gone("a");
            assertThat(processes.all()).extracting(Row::id).containsExactly("c");
            assertThat(processes.heard("a", Stage.MEMBER)).as("a was taken for dead").isFalse();
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void howLongAProcessIsSilentIsToldByTheDatabase(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables);
            Processes processes = new Processes(tables);
            processes.start("a", "", "", DEAD);
            execute(tables, "UPDATE hub_process SET heard_at = heard_at - INTERVAL '90' SECOND");
            assertThat(processes.all().getFirst().silent()).isBetween(Duration.ofSeconds(90), Duration.ofSeconds(120));
            processes.heard("a", Stage.STARTING);
            assertThat(processes.all().getFirst().silent()).isBetween(Duration.ZERO, Duration.ofSeconds(30));
        }
    }

    /** It commits by itself, so no timeout ends it: a proxy may deliver it long after it was given up. */
    @ParameterizedTest
    @EnumSource(Dialect.class)
    void aLateHeartbeatOfItsStartDoesNotEndAMember(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables);
            Processes processes = new Processes(tables);
            processes.start("a", "", "akka://hub@a:1", DEAD);
            processes.heard("a", Stage.MEMBER);
            processes.heard("a", Stage.STARTING);
            assertThat(processes.goOnWith("a", Set.of("akka://hub@a:1"), Set.of("akka://hub@dead:1")))
                    .as("nobody has struck it off").isTrue();
        }
    }

    /** The database's machine had a clock that was ahead, or a standby has taken over whose clock is behind. */
    @ParameterizedTest
    @EnumSource(Dialect.class)
    void whoWasHeardOfInTheFutureIsDead(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables);
            Processes processes = new Processes(tables);
            processes.start("dead", "", "", DEAD);
            execute(tables, "UPDATE hub_process SET heard_at = heard_at + INTERVAL '1' HOUR");
            assertThat(processes.all().getFirst().silent()).isGreaterThan(DEAD);
            assertThat(processes.start("new", "", "", DEAD)).extracting(Row::id).containsExactly("new");
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void whoIsSilentForLongIsStruckOffByItsSuccessor(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables);
            Processes processes = new Processes(tables);
            processes.start("frozen", "", "", DEAD);
            execute(tables, "UPDATE hub_process SET heard_at = heard_at - INTERVAL '90' SECOND");
            processes.start("alive", "", "", DEAD);
            assertThat(processes.start("new", "", "", DEAD)).extracting(Row::id)
                    .containsExactly("alive", "new");
            assertThat(processes.heard("frozen", Stage.MEMBER)).as("it notices when it wakes up").isFalse();
            execute(tables, "UPDATE hub_process SET heard_at = heard_at - INTERVAL '90' SECOND");
            processes.found("new", DEAD);
            assertThat(processes.all()).as("nobody strikes off himself").extracting(Row::id).containsExactly("new");
        }
    }

    /** The database was away, say, and all are heard of again in a moment. */
    @ParameterizedTest
    @EnumSource(Dialect.class)
    void whoJoinsAClusterStrikesOffNoMemberThatIsSilent(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Processes processes = cluster(tables, "a", "b");
            processes.start("alone", "", "", DEAD);
            execute(tables, "UPDATE hub_process SET heard_at = heard_at - INTERVAL '90' SECOND");
            assertThat(processes.start("c", "", "akka://hub@c", DEAD)).extracting(Row::id)
                    .containsExactly("a", "b", "c");
        }
    }

    /** DEAF is a column of its own: processes of the version before read this one too. */
    @Test
    void theTableHasTheStagesByTheseNames() {
        assertThat(Stage.values()).extracting(Stage::name).containsExactly("STARTING", "MEMBER", "DEAF");
    }

    private static Processes cluster(HikariDataSource tables, String... names) throws SQLException {
        Schema.migrate(tables);
        Processes processes = new Processes(tables);
        for (String name : names) {
            processes.start(name, "", "akka://hub@" + name, DEAD);
            processes.heard(name, Stage.MEMBER);
        }
        return processes;
    }

    private static boolean goOn(Processes processes, String... side) throws SQLException {
        return processes.goOnWith(side[0],
                Stream.of(side).map(name -> "akka://hub@" + name).collect(Collectors.toSet()), Set.of());
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void ofTwoSidesTheFirstToAskGoesOn(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Processes processes = cluster(tables, "a", "b", "c", "d");
            processes.start("e", "", "akka://hub@e", DEAD);
            assertThat(goOn(processes, "c", "d")).isTrue();
            assertThat(goOn(processes, "a", "b")).as("struck off").isFalse();
            assertThat(processes.heard("a", Stage.MEMBER)).as("it notices by itself, too").isFalse();
            assertThat(processes.all()).extracting(Row::id).as("one that starts is on no side")
                    .containsExactly("c", "d", "e");
            assertThat(goOn(processes, "e", "c", "d")).as("nor may it decide").isFalse();
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void whoStartsIsStruckOffOnlyIfItIsSilentAndGivenUp(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Processes processes = cluster(tables, "a");
            processes.start("frozen", "", "akka://hub@b", DEAD);
            processes.start("slow", "", "akka://hub@c", DEAD);
            execute(tables, "UPDATE hub_process SET heard_at = heard_at - INTERVAL '4' SECOND");
            processes.start("successor", "", "akka://hub@d", DEAD);
            assertThat(processes.goOnWith("a", Set.of("akka://hub@a"), Set.of("akka://hub@b", "akka://hub@d")))
                    .isTrue();
            assertThat(processes.all()).extracting(Row::id).containsExactly("a", "slow", "successor");
        }
    }

    /** One failure soon after another, each noticed by another process, the first of which then dies itself. */
    @ParameterizedTest
    @EnumSource(Dialect.class)
    void failuresMayFollowEachOther(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Processes processes = cluster(tables, "a", "b", "c");
            assertThat(goOn(processes, "c", "b")).isTrue();
            processes.start("a", "", "akka://hub@a2", DEAD);
            processes.heard("a", Stage.MEMBER);
            assertThat(goOn(processes, "b", "a2")).isTrue();
            assertThat(goOn(processes, "b")).isTrue();
            assertThat(processes.all()).extracting(Row::id).containsExactly("b");
        }
    }

    @ParameterizedTest
    @EnumSource(value = Dialect.class, names = "POSTGRESQL")
    void ofManyWhoAskAtOnceOneGoesOn(Dialect dialect) throws Exception {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource();
                ExecutorService threads = Executors.newFixedThreadPool(4)) {
            String[] names = IntStream.range(0, 12).mapToObj(n -> "p" + n).toArray(String[]::new);
            Processes processes = cluster(tables, names);
            List<Callable<Boolean>> asking = Stream.of(names).map(name ->
                    (Callable<Boolean>) () -> goOn(processes, name)).toList();
            int went = 0;
            for (Future<Boolean> answer : threads.invokeAll(asking)) {
                went += answer.get() ? 1 : 0;
            }
            assertThat(went).isEqualTo(1);
        }
    }

    private static void execute(HikariDataSource tables, String sql) throws SQLException {
        try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** The version before reads the stage with an enum of two, and fails for any other word. */
    @ParameterizedTest
    @EnumSource(Dialect.class)
    void theVersionBeforeCanReadWhatADeafProcessSays(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables);
            Processes processes = new Processes(tables);
            processes.start("a", "", "akka://hub@a:1", DEAD);
            assertThat(processes.heard("a", Stage.DEAF)).isTrue();
            assertThat(processes.all()).extracting(Row::stage).containsExactly(Stage.DEAF);
            try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery("SELECT stage FROM hub_process")) {
                assertThat(row.next()).isTrue();
                assertThat(row.getString(1)).isEqualTo("MEMBER");
            }
            assertThat(processes.heard("a", Stage.MEMBER)).isTrue();
            assertThat(processes.all()).extracting(Row::stage).containsExactly(Stage.MEMBER);
        }
    }
}
