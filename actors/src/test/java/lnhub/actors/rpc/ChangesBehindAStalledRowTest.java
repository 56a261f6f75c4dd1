package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import akka.actor.typed.ActorRef;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.DistinctMailbox;
import lnhub.actors.cluster.TestMember;
import lnhub.actors.directory.AllMembers;
import lnhub.actors.directory.DirectoryLog;
import lnhub.actors.directory.Tables;
import lnhub.persistence.kryo.ClusterVersion;
import lnhub.persistence.tables.PlantedFaults;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Event;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A write of the directory hangs, and a stranger whose funding never comes connects again and again. */
@Timeout(120)
class ChangesBehindAStalledRowTest {
    private static final int CONNECTIONS = 500;

    @Test
    void doNotAllWaitInMemoryBeforeTheRowOfAnotherChannel(@TempDir Path folder) throws Exception {
        try (TestHub hub = new TestHub(folder, TestMember.start(1).getFirst().kit(), AllMembers::alone)) {
            connectWhileStalled(hub);
        }
    }

    private static void connectWhileStalled(TestHub hub) throws Exception {
        PlantedFaults faults = new PlantedFaults(hub.database);
        CompletableFuture<Void> stalled = new CompletableFuture<>();
        CompletableFuture<Void> back = new CompletableFuture<>();
        faults.beforeCommit(() -> {
            stalled.complete(null);
            back.join();
        });
        ActorRef<DirectoryLog.Message> log = hub.kit.spawn(DirectoryLog.create(
                Tables.of(faults.dataSource(), Runnable::run), hub.chain, hub.view, hub.closingListeners,
                TestStates::signer, ref -> { }, Duration.ofMillis(20), ClusterVersion.latest()), DistinctMailbox.PROPS);
        hub.channels.stateChanges().listen(change -> log.tell(new DirectoryLog.StateChanged(change)));

        ChannelState unfunded = hub.show(1, TestStates.accepted(1));
        stalled.get();
        for (int i = 0; i < CONNECTIONS; i++) {
            unfunded = hub.show(1, unfunded.apply(new Event.WriteBarrier()));
        }
        hub.show(2, TestStates.normal(2));
        back.complete(null);

        hub.woken.awaitAssert(Duration.ofSeconds(60), () -> assertThat(assertDoesNotThrow(() ->
                hub.tables.directory().get(TestStates.ref(2).toHex()))).isPresent());
        assertThat(faults.commits()).as("writes for two rows").isLessThan(10);
    }
}
