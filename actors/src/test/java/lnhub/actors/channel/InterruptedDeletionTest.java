package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.typesafe.config.Config;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.channel.Command;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A channel fails by a mistake while its old events are being deleted, and the journal's answer comes while it waits to
 * be started again.
 */
@Tag("proof")
@Timeout(300)
class InterruptedDeletionTest extends ChannelEntityFixture {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir
    private Path folder;
    private HikariDataSource tables;

    @Override
    Config database() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        tables = database.dataSource();
        Schema.migrate(tables);
        return database.config();
    }

    @AfterEach
    void closeTables() {
        tables.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theChannelComesBack(boolean deletionEndsMeanwhile) throws Exception {
        ActorRef<ChannelCommand> channel = recovered(TestStates.normalEvents(1));
        channel.tell(new ChannelCommand.Tell(new Command.CaughtUp(view.height())));
        try (Connection slow = tables.getConnection(); Statement holding = slow.createStatement()) {
            slow.setAutoCommit(false);
            holding.execute("SET LOCAL idle_in_transaction_session_timeout = 0");
            holding.execute("SELECT 1 FROM event_journal FOR UPDATE");
            TestProbe<ConnectionCommand> peer;
            do {
                peer = append(channel);
                assertAnswers(channel);
            } while (!isWaitedFor());

            // Its clock throws.
            later = null;
            channel.tell(new ChannelCommand.Tick());
            peer.fishForMessage(PATIENCE, said -> said instanceof ConnectionCommand.Close
                    ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore());
            later = Duration.ZERO;
            if (deletionEndsMeanwhile) {
                slow.rollback();
            }

            assertAnswers(channel);
        }
    }

    /** Each connection begins with an event. */
    private TestProbe<ConnectionCommand> append(ActorRef<ChannelCommand> channel) {
        TestProbe<ConnectionCommand> connection = kit.createTestProbe();
        connect(channel, connection);
        return connection;
    }

    private void assertAnswers(ActorRef<ChannelCommand> channel) {
        TestProbe<ChannelCommand.Snapshot> answered = kit.createTestProbe();
        channel.tell(new ChannelCommand.Query(answered.ref()));
        assertThat(answered.receiveMessage(PATIENCE).state().name()).isEqualTo("Normal");
    }

    private boolean isWaitedFor() throws SQLException {
        try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT 1 FROM pg_stat_activity "
                        + "WHERE datname = current_database() AND wait_event_type = 'Lock'")) {
            return rows.next();
        }
    }
}
