package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import lnhub.node.sandbox.processes.HubProcess;
import lnhub.node.sandbox.processes.LocalPostgres;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ctrl-C in a drill interrupts its thread, whatever that does just then. */
@Tag("proof")
class InterruptedSandboxTest {
    /** In the place of a hub. */
    public static final class Waiting {
        public static void main(String[] arguments) throws InterruptedException {
            new CountDownLatch(1).await();
        }
    }

    @Test
    void aDatabaseThatWasStartingIsNotLeftBehind(@TempDir Path folder) throws Exception {
        try (LocalPostgres postgres = new LocalPostgres(folder)) {
            postgres.crash();
            Thread.currentThread().interrupt();
            // On a machine that stalls this thread it may answer before it is waited for.
            assertThat(catchThrowable(postgres::startAgain))
                    .matches(why -> why == null || why instanceof InterruptedException);
        } finally {
            Thread.interrupted();
        }
        List<ProcessHandle> left = ProcessHandle.current().children()
                .filter(child -> child.info().commandLine().orElse("").contains(folder.toString())).toList();
        left.forEach(ProcessHandle::destroy);
        left.forEach(child -> Await.get(child.onExit()));
        assertThat(left).isEmpty();
    }

    @Test
    void aFrozenProcessIsNotWaitedFor(@TempDir Path folder) throws Exception {
        HubProcess process = HubProcess.start(Waiting.class, folder.resolve("node.conf"), folder, List.of());
        process.freeze();
        assertTimeout(Duration.ofSeconds(30), () -> process.close());
    }
}
