package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.cluster.TestClusters;
import lnhub.actors.rpc.TestStates;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.PlantedFaults;
import lnhub.persistence.tables.RevokedTraffic;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.RevokedQueue;
import lnhub.protocol.claims.RevokedHtlc;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The table of revoked HTLCs stalls, and a channel repeats with each look what was not confirmed. */
@Tag("ci")
@Timeout(120)
class RepeatedChunksTest {
    private static final int LOOKS_IN_AN_HOUR = 720;
    private static final List<RevokedHtlc> CHUNK = new RevokedTraffic(1).next(RevokedQueue.CHUNK);

    private final ActorTestKit kit = ActorTestKit.create("repeated",
            TestClusters.config("akka.actor.provider = local"));

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void aPenaltyDoesNotWaitForEachRepetition(@TempDir Path folder) throws Exception {
        try (HikariDataSource tables = JournalConfig.dataSource(JournalConfig.h2(folder), 2)) {
            Schema.migrate(tables);
            PlantedFaults faults = new PlantedFaults(tables);
            CompletableFuture<Void> back = new CompletableFuture<>();
            CompletableFuture<Void> stalled = new CompletableFuture<>();
            faults.beforeCommit(() -> {
                stalled.complete(null);
                back.join();
            });
            TestProbe<Command> breached = kit.createTestProbe();
            ActorRef<RevokedLog.Message> log = ChannelLogs.revoked(kit.system(), faults.dataSource(), (to, told) -> {
                if (to.equals(TestStates.ref(2))) {
                    breached.ref().tell(told);
                }
            });
            // The log starts in its own time, and its first sweep would stand behind whatever it was told until then.
            stalled.get();
            for (int look = 0; look < LOOKS_IN_AN_HOUR; look++) {
                log.tell(new RevokedLog.Store(TestStates.ref(1), 0, CHUNK));
                log.tell(new RevokedLog.Store(TestStates.ref(1), CHUNK.size(), CHUNK));
            }
            log.tell(new RevokedLog.Load(TestStates.ref(2), 3));
            back.complete(null);
            breached.expectMessageClass(Command.RevokedHtlcsFound.class, Duration.ofSeconds(90));
            assertThat(faults.commits()).as("the first sweep, and each chunk once").isEqualTo(3);
        }
    }
}
