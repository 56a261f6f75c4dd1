package lnhub.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Processes.Stage;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A process that is meant to be alone has been refused again and again. It is the first to find the database back. */
@Tag("proof")
@Timeout(120)
class SecondProcessAfterAnOutageTest {
    @TempDir
    private Path folder;

    /** @param address of the one that runs the node: alone, or in a cluster */
    @ParameterizedTest
    @ValueSource(strings = {"", "akka://hub@127.0.0.1:2"})
    void itStrikesNobodyOffWhoseNextHeartbeatIsOnItsWay(String address) throws Exception {
        try (HikariDataSource tables = JournalConfig.dataSource(
                JournalConfig.h2(folder).withFallback(ConfigFactory.load()).resolve(), 4)) {
            Schema.migrate(tables);
            Processes processes = new Processes(tables);
            processes.start("healthy", "", address, Processes.DEAD);
            processes.heard("healthy", Stage.MEMBER);
            try (Connection connection = tables.getConnection(); Statement outage = connection.createStatement()) {
                outage.execute("UPDATE hub_process SET heard_at = heard_at - INTERVAL '15' SECOND");
            }
            FutureTask<Boolean> listed = new FutureTask<>(() -> processes.heard("healthy", Stage.MEMBER));
            // Its pool tries every five seconds, and two more may pass until its next heartbeat.
            CompletableFuture.delayedExecutor(7, TimeUnit.SECONDS, Thread::startVirtualThread).execute(listed);

            try (Membership second = new Membership(processes, "second", "", () -> { })) {
                Throwable refusal = catchThrowable(second::alone);

                assertThat(listed.get()).as("whether the healthy one goes on").isTrue();
                assertThat(refusal).hasMessageContaining("another process runs this node");
            }
        }
    }
}
