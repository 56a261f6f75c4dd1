package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.typesafe.config.Config;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import lnhub.actors.directory.Tables;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.actors.wakeup.MissingChannels;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A process froze before a channel's first record. The successor found nothing, and had sharding forget it. The frozen
 * one wakes up with the peer's connection, opens the channel, and ends before its row is written.
 */
@Tag("proof")
@Timeout(300)
class OpenedByALateProcessTest extends ChannelEntityFixture {
    @TempDir
    private Path folder;
    private HikariDataSource source;

    @Override
    Config database() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        source = database.dataSource();
        Schema.migrate(source);
        return database.config();
    }

    @AfterEach
    void closeTables() {
        source.close();
    }

    @Test
    void aChannelThatOnlyTheJournalHasIsWoken() throws SQLException {
        ActorRef<ChannelCommand> successor = spawned(REF);
        passivated.expectMessage(Duration.ofMinutes(1), successor);
        kit.stop(successor, SOON);
        journal(List.copyOf(TestStates.normalEvents(1).subList(0, 2)));
        TestProbe<ChannelRef> woken = kit.createTestProbe();

        new MissingChannels(kit.system(), Tables.of(source, kit.system().executionContext()), directory)
                .wake(woken.ref()::tell, Duration.ofMillis(50));

        woken.expectMessage(SOON, REF);
    }

    @Test
    void untilThenOnlyOtherPeersHearThatAChannelIsUnknown() throws SQLException {
        journal(List.copyOf(TestStates.normalEvents(1).subList(0, 2)));
        var missing = new MissingChannels(kit.system(), Tables.of(source, kit.system().executionContext()), directory);
        BooleanSupplier ofItsPeer = missing.lacksNoneOf(REF.peerMark());
        BooleanSupplier ofAnother = missing.lacksNoneOf(REF.peerMark() ^ 1);

        assertThat(ofAnother.getAsBoolean()).as("before a search").isFalse();

        passivated.awaitAssert(Duration.ofMinutes(2), () -> assertThat(ofAnother.getAsBoolean()).isTrue());
        assertThat(ofItsPeer.getAsBoolean()).isFalse();
    }
}
