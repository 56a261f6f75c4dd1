package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The kept backup is read on the two threads that also wake missing channels, and list paid invoices. */
@Tag("proof")
class HungBackupFileTest {
    private final CompletableFuture<FileSystem> disk = new CompletableFuture<>();
    /** As hub-asking-dispatcher. */
    private final ExecutorService asking = Executors.newFixedThreadPool(2);

    @AfterEach
    void stop() {
        disk.cancel(false);
        asking.shutdown();
    }

    /** Whatever is done with a file begins with its file system. */
    private Path hanging() {
        return (Path) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Path.class},
                (self, method, _) -> switch (method.getName()) {
                    case "getFileSystem" -> disk.join();
                    case "toString" -> BackupFile.NAME;
                    default -> self;
                });
    }

    @Test
    void theFeedAndOneExportLeaveAThreadForOthers() {
        KeptBackup kept = new KeptBackup(hanging());
        CompletableFuture.supplyAsync(kept, asking);
        CompletableFuture.supplyAsync(kept, asking);

        assertThat(CompletableFuture.runAsync(() -> { }, asking)).as("the next look for missing channels")
                .succeedsWithin(Duration.ofMinutes(2));
    }
}
