package lnhub.actors.cluster;

import static lnhub.actors.cluster.TestClusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.cluster.Cluster;
import akka.remote.testkit.Blackhole;
import com.typesafe.config.Config;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.concurrent.CompletableFuture;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One of two processes is told to stop, and they do not reach each other: with the settings of production. */
@Tag("proof")
@Timeout(240)
class CutWhileOneStopsTest extends ProcessesFixture {
    private static final int LOWER = 0;
    private static final int HIGHER = 1;

    @TempDir
    private Path folder;

    /** Of two the one with the lower address asks first. */
    @Test
    void whoStaysGoesOnThoughItAsksLast() throws Exception {
        stopWhileCut(LOWER, HIGHER);
    }

    @Test
    void whoStaysGoesOnWhenItAsksFirst() throws Exception {
        stopWhileCut(HIGHER, LOWER);
    }

    /** Nobody is left who could let it go. */
    @Test
    void whoStopsDoesNotWaitForADeadOne() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.H2, folder);
        try (HikariDataSource tables = database.dataSource()) {
            start(database, tables);
            systems.get(HIGHER).terminate();
            systems.get(HIGHER).getWhenTerminated().toCompletableFuture().join();

            assertThat(stop(systems.get(LOWER))).succeedsWithin(Duration.ofSeconds(60));
        }
    }

    private void stopWhileCut(int stopping, int staying) throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.H2, folder);
        try (HikariDataSource tables = database.dataSource()) {
            start(database, tables);
            ActorSystem<Void> stays = systems.get(staying);
            CompletableFuture<Object> ended = end(stays, "who stays");

            link(systems.get(stopping), stays, Blackhole.getInstance());
            stop(systems.get(stopping));

            await(() -> ended.isDone() || Cluster.get(stays).state().members().size() < 2);
            assertThat(new Processes(tables).all()).extracting(Processes.Row::id).containsExactly(id(stays));
            assertThat(ended).isNotDone();
        }
    }

    private static CompletableFuture<?> stop(ActorSystem<?> system) {
        return CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.unknownReason()).toCompletableFuture();
    }

    private void start(TestDatabase database, HikariDataSource tables) throws Exception {
        Schema.migrate(tables);
        Config settings = StopAmidFailuresTest.WAITS_TO_BE_LET_GO.withFallback(WITH_LINKS)
                .withFallback(database.config());
        process(settings);
        process(settings);
        systems.sort(Comparator.comparing(system -> address(system).getPort().orElseThrow()));
        for (ActorSystem<Void> system : systems) {
            member(system, tables);
        }
        await(() -> watches(systems.get(LOWER), systems.get(HIGHER))
                && watches(systems.get(HIGHER), systems.get(LOWER)));
    }

    private static boolean watches(ActorSystem<?> one, ActorSystem<?> other) {
        return Cluster.get(one).failureDetector().isMonitoring(address(other));
    }
}
