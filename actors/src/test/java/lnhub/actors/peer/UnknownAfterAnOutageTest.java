package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorRefWithCell;
import akka.actor.typed.javadsl.Adapter;
import com.typesafe.config.Config;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.wire.ChannelReady;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The journal could not be read when a peer spoke of a channel that is unknown. Its entity lives on. */
class UnknownAfterAnOutageTest extends PeerFixture {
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
    @ValueSource(strings = {"snapshot", "event_journal"})
    void thePeerIsToldOverItsNextConnection(String table) throws Exception {
        awaitChannels(0);
        rename(table, "away");
        comesAndAsks();
        connection.awaitAssert(SOON, () -> assertThat(((ActorRefWithCell) Adapter.toClassic(peer)).children().size())
                .as("reads that have not failed yet").isZero());
        rename("away", table);

        comesAndAsks();
        assertThat(connection.expectMessageClass(ConnectionCommand.Send.class, SOON).message())
                .isInstanceOf(ErrorMessage.class);
    }

    private void comesAndAsks() {
        connection = kit.createTestProbe();
        connected();
        connection.expectMessageClass(ConnectionCommand.Attach.class, SOON);
        peer.tell(new PeerCommand.Unrouted(connection.ref(), new ChannelReady(UNKNOWN, PEER, TlvStream.EMPTY)));
        awaitChannels(0);
    }

    private void rename(String from, String to) throws SQLException {
        try (Connection session = tables.getConnection(); Statement statement = session.createStatement()) {
            statement.execute("ALTER TABLE " + from + " RENAME TO " + to);
        }
    }
}
