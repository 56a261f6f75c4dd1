package lnhub.actors.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Processes die one after another: with the settings of production. */
@Tag("proof")
@Timeout(120)
class CascadeTest extends ProcessesFixture {
    @TempDir
    private Path folder;

    /** @param die how many of four @param apart milliseconds from one death to the next */
    @ParameterizedTest
    @CsvSource({"2, 2000", "3, 2500", "3, 3000"})
    void thoseThatAreLeftGoOn(int die, int apart) throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        try (HikariDataSource tables = database.dataSource()) {
            Schema.migrate(tables);
            for (int i = 0; i < 4; i++) {
                member(database.config(), tables);
            }
            ActorSystem<Void> left = systems.getLast();
            CompletableFuture<Object> ended = end(left, "who is left");
            for (int i = 0; i < die; i++) {
                int next = i;
                CompletableFuture.delayedExecutor((long) apart * i, TimeUnit.MILLISECONDS)
                        .execute(() -> systems.get(next).terminate());
            }
            CompletableFuture<Object> joined = CompletableFuture.supplyAsync(() -> process(database.config()),
                    CompletableFuture.delayedExecutor((long) apart * die, TimeUnit.MILLISECONDS,
                            Thread::startVirtualThread))
                    .thenCompose(system -> join(system, address(left)));
            assertThat(CompletableFuture.anyOf(ended, joined).join()).isEqualTo("goes on");
            // One that is left on the list could strike off those who live, if it was only frozen.
            assertThat(new Processes(tables).all()).extracting(Processes.Row::address)
                    .containsExactlyElementsOf(systems.subList(die, 4).stream()
                            .map(system -> address(system).toString()).toList());
        }
    }
}
