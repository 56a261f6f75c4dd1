package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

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

/** A program is started anew, and comes to another process while the first one's note still waits for its turn. */
@Tag("proof")
@Timeout(300)
class ProgramThatCameBackElsewhereTest {
    private static final Duration SOON = Duration.ofSeconds(30);

    @Test
    void isWaitedForAfterTheNextStart(@TempDir Path folder) throws Exception {
        List<TestMember> processes = TestMember.start(2);
        CompletableFuture<Void> turn = new CompletableFuture<>();
        try (TestHub first = new TestHub(folder, processes.getFirst().kit(), AllMembers::alone);
                TestHub second = new TestHub(folder, processes.getLast().kit(), AllMembers::alone)) {
            Interceptor program = first.interceptor.connect(new RecordedUpdates<>());
            awaitDecided(second, true);
            first.awaitWritten();
            first.tables.blocking().execute(turn::join);
            try {
                program.leave();
                awaitDecided(second, false);
                second.interceptor.connect(new RecordedUpdates<>());
                second.awaitWritten();
                awaitDecided(first, true);
            } finally {
                turn.complete(null);
            }
            first.awaitWritten();

            second.woken.awaitAssert(SOON, () ->
                    assertThat(assertDoesNotThrow(second.tables.program()::isThere)).isTrue());
        }
    }

    private static void awaitDecided(TestHub hub, boolean so) {
        hub.woken.awaitAssert(SOON, () -> assertThat(hub.feeds.held().isWanted()).isEqualTo(so));
    }
}
