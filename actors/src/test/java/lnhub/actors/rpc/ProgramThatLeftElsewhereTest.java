package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.cluster.TestMember;
import lnhub.actors.directory.AllMembers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A program loses its connection, comes to another process, and later says goodbye while the first one is slow. */
@Tag("proof")
@Timeout(300)
class ProgramThatLeftElsewhereTest {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final Duration ONE_REPETITION = Duration.ofSeconds(12);

    @Test
    void isNotWaitedForAfterTheNextStart(@TempDir Path folder) throws Exception {
        List<TestMember> processes = TestMember.start(2);
        CompletableFuture<Void> turn = new CompletableFuture<>();
        try (TestHub first = new TestHub(folder, processes.getFirst().kit(), AllMembers::alone);
                TestHub second = new TestHub(folder, processes.getLast().kit(), AllMembers::alone)) {
            Interceptor cutOff = first.interceptor.connect(new RecordedUpdates<>());
            awaitDecided(second, true);
            cutOff.cancel();
            awaitDecided(second, false);
            Interceptor program = second.interceptor.connect(new RecordedUpdates<>());
            awaitDecided(first, true);
            first.tables.blocking().execute(turn::join);
            try {
                first.woken.expectNoMessage(ONE_REPETITION);
                program.leave();
                awaitDecided(first, false);
                second.woken.awaitAssert(SOON, () -> assertThat(second.tables.program().isThere()).isFalse());
            } finally {
                turn.complete(null);
            }
            first.awaitWritten();

            assertThat(second.tables.program().isThere()).as("the next start waits for it").isFalse();
        }
    }

    private static void awaitDecided(TestHub hub, boolean so) {
        hub.woken.awaitAssert(SOON, () -> assertThat(hub.feeds.held().isWanted()).isEqualTo(so));
    }
}
