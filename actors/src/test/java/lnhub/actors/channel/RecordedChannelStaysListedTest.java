package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.Optional;
import lnhub.actors.directory.Tables;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.actors.wakeup.MissingChannels;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.ChannelDirectory;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.channel.Command;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A channel without a row is not woken at a start: what the entity itself has written must keep that row. */
@Tag("ci")
@Timeout(300)
class RecordedChannelStaysListedTest extends ChannelEntityFixture {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final ChannelRef LOST = TestStates.ref(2);

    @TempDir
    private Path folder;
    private HikariDataSource source;
    private ActorRef<ChannelCommand> channel;

    @Override
    Config database() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        source = database.dataSource();
        Schema.migrate(source);
        return database.config();
    }

    @BeforeEach
    void itIsOpen() {
        channel = recovered(TestStates.normalEvents(1));
        channel.tell(new ChannelCommand.Tell(new Command.CaughtUp(view.height())));
    }

    @AfterEach
    void closeTables() {
        source.close();
    }

    @Test
    void withEventsAlone() throws SQLException {
        append();
        kit.stop(channel, PATIENCE);
        // The first one is the fixture's.
        assertThat(finds("DELETE FROM event_journal WHERE sequence_number = 1 RETURNING 1")).isTrue();
        assertThat(finds("SELECT 1 FROM snapshot")).isFalse();

        assertOnlyTheLostOneIsRemoved();
    }

    @Test
    void withASnapshotAlone() throws SQLException {
        while (!finds("SELECT 1 FROM snapshot")) {
            append();
        }
        kit.stop(channel, PATIENCE);
        assertThat(finds("DELETE FROM event_journal RETURNING 1")).isTrue();

        assertOnlyTheLostOneIsRemoved();
    }

    /** Each connection begins with an event, and a query is answered behind it. */
    private void append() {
        connect(channel, kit.createTestProbe());
        TestProbe<ChannelCommand.Snapshot> answered = kit.createTestProbe();
        channel.tell(new ChannelCommand.Query(answered.ref()));
        answered.receiveMessage(PATIENCE);
    }

    private void assertOnlyTheLostOneIsRemoved() throws SQLException {
        Tables tables = Tables.of(source, kit.system().executionContext());
        tables.directory().put(row(REF));
        tables.directory().put(row(LOST));
        directory.left(REF);
        TestProbe<ChannelRef> woken = kit.createTestProbe();

        new MissingChannels(kit.system(), tables, directory).wake(woken.ref()::tell, Duration.ofMillis(50));

        // The third is of the second look.
        assertThat(woken.receiveSeveralMessages(3, PATIENCE)).containsExactlyInAnyOrder(REF, LOST, REF);
        assertThat(tables.directory().page(false, "", 2)).containsExactly(row(REF));
    }

    private static ChannelDirectory.Listing row(ChannelRef ref) {
        return new ChannelDirectory.Listing(ref.toHex(), 1, Bytes32.ZEROES, TestStates.key(30), Optional.empty(), 1,
                "Normal", false);
    }

    private boolean finds(String sql) throws SQLException {
        try (Connection connection = source.getConnection(); Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            return rows.next();
        }
    }
}
