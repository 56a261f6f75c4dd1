package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.DispatcherSelector;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import lnhub.actors.cluster.TestClusters;
import lnhub.actors.rpc.TestStates;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.ForwardingHistory;
import lnhub.persistence.tables.PlantedFaults;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.channel.ForwardRecord;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The forwarding history takes long over one write, and a channel repeats with each look what was not confirmed. */
@Timeout(120)
class RepeatedForwardsTest {
    private static final int LOOKS_IN_A_MINUTE = 12;
    /** As many as go into one transaction. */
    private static final int FORWARDS = 1_000;
    private static final int CHANNELS = 50;
    private static final ChannelRef BUSY = TestStates.ref(1);
    private static final ChannelRef OTHER = TestStates.ref(2);

    private final ActorTestKit kit = ActorTestKit.create("repeated",
            TestClusters.config("akka.actor.provider = local"));

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void whatWasRepeatedMeanwhileIsWrittenOnce(@TempDir Path folder) throws Exception {
        try (HikariDataSource tables = JournalConfig.dataSource(JournalConfig.h2(folder), 2)) {
            Schema.migrate(tables);
            PlantedFaults faults = new PlantedFaults(tables);
            CompletableFuture<Void> writing = new CompletableFuture<>();
            CompletableFuture<Void> back = new CompletableFuture<>();
            faults.beforeCommit(() -> {
                writing.complete(null);
                back.join();
            });
            TestProbe<ChannelRef> confirmed = kit.createTestProbe();
            ActorRef<ForwardLog.Store> log = ChannelLogs.forwards(kit.system(), faults.dataSource(), (to, told) -> {
                if (to.equals(OTHER)) {
                    confirmed.ref().tell(to);
                }
            });
            log.tell(store(BUSY, 1));
            writing.join();
            for (int look = 1; look <= LOOKS_IN_A_MINUTE; look++) {
                log.tell(store(BUSY, FORWARDS - 1 - LOOKS_IN_A_MINUTE + look));
            }
            log.tell(store(OTHER, 1));
            back.complete(null);
            confirmed.expectMessage(Duration.ofSeconds(90), OTHER);
            // The slow one, and one for the rest; two where the moment of gathering ends amid it.
            assertThat(faults.commits()).isBetween(2, 3);
            assertThat(new ForwardingHistory(tables).totals(0, 2).forwards()).isEqualTo(FORWARDS);
        }
    }

    /** The revoked HTLCs and the directory: each write gives up after the pool's five seconds, and the next begins. */
    @Test
    void theHistoryDoesNotWaitForOtherTablesThatStall(@TempDir Path folder) throws Exception {
        CompletableFuture<Void> back = new CompletableFuture<>();
        try (HikariDataSource tables = JournalConfig.dataSource(JournalConfig.h2(folder), 2)) {
            Schema.migrate(tables);
            TestProbe<ChannelRef> confirmed = kit.createTestProbe();
            ActorRef<ForwardLog.Store> log = ChannelLogs.forwards(kit.system(), tables,
                    (to, told) -> confirmed.ref().tell(to));
            Executor blocking = kit.system().dispatchers().lookup(
                    DispatcherSelector.fromConfig("hub-blocking-dispatcher"));
            stall(blocking, back);
            stall(blocking, back);
            IntStream.rangeClosed(1, CHANNELS).forEach(channel -> log.tell(store(TestStates.ref(channel), 1)));
            assertThat(confirmed.receiveSeveralMessages(CHANNELS, Duration.ofSeconds(30))).doesNotHaveDuplicates();
        } finally {
            back.complete(null);
        }
    }

    private static void stall(Executor blocking, CompletableFuture<Void> back) {
        blocking.execute(() -> {
            back.copy().completeOnTimeout(null, 5, TimeUnit.SECONDS).join();
            if (!back.isDone()) {
                stall(blocking, back);
            }
        });
    }

    private static ForwardLog.Store store(ChannelRef channel, int forwards) {
        List<ForwardRecord> records = LongStream.range(0, forwards)
                .mapToObj(id -> new ForwardRecord(channel, id, TestStates.ref(3), 1_001, 1_000, 1)).toList();
        return new ForwardLog.Store(channel, records);
    }
}
