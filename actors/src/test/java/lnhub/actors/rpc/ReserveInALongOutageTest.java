package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import lnhub.actors.directory.Tables;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.wakeup.MissingChannels;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A channel that could not write has no host for as long as the database is away, and cannot end meanwhile. The wallet
 * pays again as soon as that is back, seconds before the channel is: it must still keep the reserve.
 */
@Tag("ci")
@Timeout(120)
class ReserveInALongOutageTest {
    private static final ChannelRef REF = TestStates.ref(1);
    private static final ChannelState BUSY = TestStates.withOutgoing(TestStates.normal(1), 30_000_000);

    private final ActorTestKit kit = ActorTestKit.create();
    private final AtomicLong nanos = new AtomicLong();
    private final NodeChannels channels = new NodeChannels(TestHub.DEFAULTS, nanos::get);
    private final BlockingQueue<Runnable> looks = new LinkedBlockingQueue<>();

    @TempDir
    private Path folder;

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @ParameterizedTest(name = "{0} minutes")
    @ValueSource(ints = {9, 60})
    void aChannelThatCouldNotWriteStillCounts(int minutes) throws Exception {
        channels.update(REF, BUSY, true, 1);
        MissingChannels missing = whoseDatabaseIsGone();
        channels.left(REF);
        missing.wake(ref -> { }, Duration.ofMillis(1));

        for (int minute = 1; minute <= minutes; minute++) {
            looks.take().run();
            nanos.addAndGet(Duration.ofMinutes(1).toNanos());

            assertThat(channels.withAnchors()).as("channels with a reserve in minute %d", minute).isEqualTo(1);
            assertThat(channels.promisedWeight()).as("promised to its HTLC").isEqualTo(BUSY.claimWeight());
            assertThat(channels.missesOne()).as("whether payments on chain wait for it").isTrue();
        }
        looks.take(); // so that no further look begins
        channels.remote().databaseAnswered();
        assertThat(channels.withAnchors()).as("when the database is back").isEqualTo(1);
        nanos.addAndGet(Duration.ofMinutes(10).toNanos());
        assertThat(channels.withAnchors()).as("ten minutes later").isZero();
    }

    private MissingChannels whoseDatabaseIsGone() throws SQLException {
        try (HikariDataSource database = JournalConfig.dataSource(JournalConfig.h2(folder), 4)) {
            Schema.migrate(database);
            return new MissingChannels(kit.system(), Tables.of(database, looks::add), channels);
        }
    }
}
