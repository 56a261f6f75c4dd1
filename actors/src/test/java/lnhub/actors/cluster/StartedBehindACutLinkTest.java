package lnhub.actors.cluster;

import static lnhub.actors.cluster.TestClusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.remote.testkit.Blackhole;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A process is added, or started again, that reaches only some of the members: one of those lets it in. */
@Tag("proof")
@Timeout(240)
@Isolated("seconds decide who asks first")
class StartedBehindACutLinkTest extends ProcessesFixture {
    /** One second in production, where gossip and the beat of two timers decide who misses the other first. */
    private static final Config NOTICES_LATER =
            ConfigFactory.parseString("akka.cluster.failure-detector.expected-response-after = 2500 ms");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"2, 1", "4, 2"})
    void thoseWhoHaveTheChannelsGoOn(int members, int cut) throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.H2, folder);
        Config settings = WITH_LINKS.withFallback(database.config());
        try (HikariDataSource tables = database.dataSource()) {
            Schema.migrate(tables);
            Processes processes = new Processes(tables);
            for (int i = 0; i < members; i++) {
                member(NOTICES_LATER.withFallback(settings), tables);
            }
            List<ActorSystem<Void>> atWork = List.copyOf(systems);
            ActorSystem<Void> fresh = process(settings);
            shakeHands();
            atWork.subList(0, cut).forEach(other -> link(fresh, other, Blackhole.getInstance()));
            CompletableFuture<Object> ended = end(fresh, "who was let in");

            processes.start(id(fresh), "", address(fresh).toString(), Duration.ofMinutes(1));
            CompletableFuture.anyOf(ended, join(fresh, address(atWork.getLast()))).join();
            processes.heard(id(fresh), Processes.Stage.MEMBER);

            await(() -> ended.isDone() || processes.all().size() <= members);
            assertThat(processes.all()).extracting(Processes.Row::id)
                    .containsAll(atWork.stream().map(ProcessesFixture::id).toList());
        }
    }

    /** Once any link is cut, Akka's test mode drops the answers of all that it does not know yet. */
    private void shakeHands() {
        systems.forEach(one -> systems.forEach(other -> Adapter.toClassic(one)
                .actorSelection(address(other) + "/system").resolveOne(Duration.ofMinutes(1))
                .toCompletableFuture().join()));
    }
}
