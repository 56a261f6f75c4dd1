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
 * While the database is away each question keeps one of two threads for five seconds. Clients that ask more often make
 * the queue grow, and the look for missing channels waits in it.
 */
@Tag("ci")
@Timeout(120)
class ReserveBehindWaitingCallsTest {
    private static final int FAILURES_A_MINUTE = 24;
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

    @ParameterizedTest(name = "{0} calls a minute")
    @ValueSource(ints = {12, 60})
    void aChannelThatCouldNotWriteStillCounts(int calls) throws Exception {
        channels.update(REF, BUSY, true, 1);
        MissingChannels missing = whoseDatabaseIsGone();
        channels.left(REF);
        missing.wake(ref -> { }, Duration.ofMillis(1));
        int waiting = 0;
        int aheadOfTheLook = 0;

        for (int minute = 1; minute <= 60; minute++) {
            waiting = Math.max(0, waiting + calls - FAILURES_A_MINUTE);
            aheadOfTheLook -= FAILURES_A_MINUTE;
            if (aheadOfTheLook < 0) {
                looks.take().run();
                aheadOfTheLook = waiting;
            }
            nanos.addAndGet(Duration.ofMinutes(1).toNanos());

            assertThat(channels.withAnchors()).as("channels with a reserve in minute %d", minute).isEqualTo(1);
            assertThat(channels.promisedWeight()).as("promised to its HTLC").isEqualTo(BUSY.claimWeight());
            assertThat(channels.missesOne()).as("whether payments on chain wait for it").isTrue();
        }
    }

    private MissingChannels whoseDatabaseIsGone() throws SQLException {
        try (HikariDataSource database = JournalConfig.dataSource(JournalConfig.h2(folder), 4)) {
            Schema.migrate(database);
            return new MissingChannels(kit.system(), Tables.of(database, looks::add), channels);
        }
    }
}
