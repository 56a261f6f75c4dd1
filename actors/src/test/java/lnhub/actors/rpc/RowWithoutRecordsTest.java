package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import lnhub.actors.wakeup.MissingChannels;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A failover has lost all records of a channel that was just opened. Its row in the directory is written behind them,
 * and tried until a database takes it: the new one. Read anew, the channel is nothing, and never says that it ended.
 */
class RowWithoutRecordsTest {
    private static final Duration SOON = Duration.ofSeconds(20);

    @TempDir
    private Path folder;
    private TestHub hub;

    @BeforeEach
    void aChannelIsWrittenDownAndLeaves() throws SQLException {
        hub = new TestHub(folder);
        hub.startLog();
        hub.show(1, TestStates.accepted(1));
        hub.awaitLogged(1, 1);
        hub.channels.left(TestStates.ref(1));
    }

    @AfterEach
    void stop() {
        hub.close();
    }

    private void lookForMissing() throws SQLException {
        new MissingChannels(hub.kit.system(), hub.tables, hub.channels)
                .wake(hub.woken.ref()::tell, Duration.ofMillis(50));
    }

    /** As by lists and backups after each start, and by what cannot be undone always. */
    @Test
    void itIsNotWaitedForForEver() throws SQLException {
        hub.awake = false;
        lookForMissing();

        hub.woken.awaitAssert(SOON, () -> {
            assertThatCode(() -> TestHub.get(hub.channelQueries.open())).doesNotThrowAnyException();
            return null;
        });
    }

    @Test
    void oneWithARecordAndNoRowIsWoken() throws SQLException {
        hub.journal(2, 1);
        lookForMissing();
        assertThat(hub.woken.receiveSeveralMessages(3, SOON)).contains(TestStates.ref(2));
    }

    @Test
    void oneThatHasARecordKeepsItsRowAndIsWoken() throws SQLException {
        hub.journal(1, 1);
        lookForMissing();

        assertThat(hub.woken.receiveSeveralMessages(3, SOON)).containsOnly(TestStates.ref(1));
        assertThat(hub.tables.directory().get(TestStates.ref(1).toHex())).isPresent();
    }
}
