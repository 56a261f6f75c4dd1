package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.typesafe.config.Config;
import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Publisher;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.fsm.Barrier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A primary that has started again shows a close by force whose commit was still waiting for the synchronous standby.
 * Until that is back no write ends: here a lock stands for it.
 */
@Tag("ci")
@Timeout(300)
class CloseThatTheStandbyLacksTest extends ChannelEntityFixture {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    private Path folder;
    private HikariDataSource tables;
    private OnChain closing;
    private final CompletableFuture<Object> published = new CompletableFuture<>();

    @Override
    Config database() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        tables = database.dataSource();
        Schema.migrate(tables);
        return database.config();
    }

    @BeforeEach
    void closeByForceInVain() {
        ActorRef<ChannelCommand> channel = besideASilentChain(TestStates.normalEvents(1));
        channel.tell(new ChannelCommand.Tell(new Command.ForceClose("the operator's wish")));
        closing = (OnChain) state(channel);
        kit.stop(channel, PATIENCE);
        publisher = new Publisher((Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(),
                new Class<?>[] {Chain.class}, (proxy, method, arguments) -> {
                    if (method.getName().startsWith("publish")) {
                        published.complete(arguments[0]);
                    }
                    return new CompletableFuture<>();
                }), null);
    }

    @AfterEach
    void closeTables() {
        tables.close();
    }

    @Test
    void whenTheStandbyTakesOverTheChannelGoesOnAndNothingIsPublished() throws SQLException {
        ActorRef<ChannelCommand> channel = readWhileNoWriteEnds(Stream.of(2, 3).map(record ->
                "DELETE FROM event_journal WHERE sequence_number = " + record + " AND persistence_id = '"
                        + ChannelEntity.persistenceId(REF) + "'").toList());

        assertThat(published).as("what the channel could revoke from now on").isNotDone();
        kit.createTestProbe().expectTerminated(channel, PATIENCE);
        assertThat(state(spawned(REF))).isInstanceOf(Normal.class);
        assertThat(published).isNotDone();
    }

    @Test
    void whenTheStandbyCatchesUpTheCommitmentIsPublished() throws SQLException {
        readWhileNoWriteEnds(List.of());

        assertThat(published).succeedsWithin(PATIENCE).isEqualTo(closing.transaction().orElseThrow());
    }

    /** A second guard: the journal refuses a first record behind another than the one that was read. */
    @Test
    void whereAnotherHostHasWrittenInItsPlaceTheRecordClosesTheChannelAllTheSame() {
        Decision first = Barrier.afterRecovery(closing,
                Decision.of(Link.DOWN, new Effect.PublishAgain(closing.transaction().orElseThrow())));

        assertThat(first.appliedTo(TestStates.normal(1).apply(new Event.WriteBarrier()))).isEqualTo(closing);
        assertThat(first.appliedTo(closing)).isSameAs(closing);
        ChannelState lost = closing.apply(new Event.DataLost("the peer has its secret"));
        assertThat(first.appliedTo(lost)).as("what must not be published any more").isSameAs(lost);
    }

    /** @param failover what becomes of the journal before writes go on */
    private ActorRef<ChannelCommand> readWhileNoWriteEnds(List<String> failover) throws SQLException {
        try (Connection standby = tables.getConnection(); Statement holding = standby.createStatement()) {
            standby.setAutoCommit(false);
            holding.execute("SET LOCAL idle_in_transaction_session_timeout = 0");
            // No trigger protects records from a failover.
            holding.execute("SET LOCAL session_replication_role = replica");
            holding.execute("LOCK TABLE event_journal IN EXCLUSIVE MODE");
            ActorRef<ChannelCommand> channel = spawned(REF);
            while (!published.isDone() && !isWaitedFor()) {
                Thread.onSpinWait();
            }
            for (String statement : failover) {
                assertThat(holding.executeUpdate(statement)).isOne();
            }
            standby.commit();
            return channel;
        }
    }

    private boolean isWaitedFor() throws SQLException {
        try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT 1 FROM pg_stat_activity "
                        + "WHERE datname = current_database() AND wait_event_type = 'Lock'")) {
            return rows.next();
        }
    }

    private ChannelState state(ActorRef<ChannelCommand> channel) {
        TestProbe<ChannelCommand.Snapshot> asked = kit.createTestProbe();
        channel.tell(new ChannelCommand.Query(asked.ref()));
        return asked.receiveMessage(PATIENCE).state();
    }
}
