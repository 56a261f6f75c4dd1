package lnhub.actors.cluster;

import static lnhub.actors.cluster.TestClusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.cluster.MemberStatus;
import akka.cluster.typed.ClusterSingleton;
import akka.cluster.typed.SingletonActor;
import akka.remote.testkit.Blackhole;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Of three or more processes some stop while not all reach each other: with the settings of production. */
@Tag("proof")
@Timeout(240)
class StopAmidFailuresTest extends ProcessesFixture {
    /** Ten seconds in production: here no slow machine can be taken for it. */
    static final Config WAITS_TO_BE_LET_GO = ConfigFactory.parseString(
            "akka.coordinated-shutdown.phases.cluster-exiting.timeout = 10 minutes");
    /** Of the two ends of a link one is the first to miss the other. */
    private static final Config NOTICES_LATER =
            ConfigFactory.parseString("akka.cluster.failure-detector.acceptable-heartbeat-pause = 4500 ms");

    @TempDir
    private Path folder;

    /** They hear of it at their next heartbeat, which is before the smaller side asks, and stop for that reason. */
    @Test
    void twoThatWereStruckOffDoNotWaitForEachOther() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.H2, folder);
        try (HikariDataSource tables = database.dataSource()) {
            Schema.migrate(tables);
            for (int i = 0; i < 5; i++) {
                member(WAITS_TO_BE_LET_GO.withFallback(WITH_LINKS).withFallback(database.config()), tables);
            }
            await(this::allWatchEachOther);
            List<ActorSystem<Void>> smaller = systems.subList(3, 5);
            smaller.forEach(one -> systems.subList(0, 3).forEach(other -> link(one, other, Blackhole.getInstance())));
            await(() -> new Processes(tables).all().size() == 3);

            assertThat(CompletableFuture.allOf(stop(smaller.getFirst()), stop(smaller.getLast())))
                    .succeedsWithin(Duration.ofSeconds(60));
        }
    }

    /** It waits to hand a singleton over, and says meanwhile that it does not reach who is to have it. */
    @Test
    void whoHasLeftIsRemovedThoughItMissedAnotherAtLast() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.H2, folder);
        Config settings = WITH_LINKS.withFallback(database.config());
        try (HikariDataSource tables = database.dataSource()) {
            Schema.migrate(tables);
            ActorSystem<Void> leaves = process(settings);
            for (int i = 0; i < 2; i++) {
                process(NOTICES_LATER.withFallback(settings));
            }
            // The next eldest is not the leader, which would not mind what is said of itself.
            systems.subList(1, 3).sort(Comparator.comparing(system -> -address(system).getPort().orElseThrow()));
            for (ActorSystem<Void> system : systems) {
                ClusterSingleton.get(member(system, tables)).init(SingletonActor.of(Behaviors.ignore(), "wallet"));
            }
            await(this::allWatchEachOther);
            ActorSystem<Void> next = systems.get(1);

            link(leaves, next, Blackhole.getInstance());
            stop(leaves).join();
            new Processes(tables).gone(id(leaves));

            assertThat(join(process(settings), address(systems.get(2)))).succeedsWithin(Duration.ofSeconds(60));
            assertThat(Cluster.get(next).selfMember().status()).isEqualTo(MemberStatus.up());
        }
    }

    private boolean allWatchEachOther() {
        return systems.stream().allMatch(one -> systems.stream().allMatch(other ->
                one == other || Cluster.get(one).failureDetector().isMonitoring(address(other))));
    }

    private static CompletableFuture<?> stop(ActorSystem<?> system) {
        return CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.unknownReason()).toCompletableFuture();
    }
}
