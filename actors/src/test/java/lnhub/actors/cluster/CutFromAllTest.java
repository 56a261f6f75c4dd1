package lnhub.actors.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.remote.testkit.Blackhole;
import akka.remote.testkit.Unthrottled;
import com.typesafe.config.Config;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A process that reaches neither the others nor the database is to end: its peers may still reach it. */
@Timeout(240)
@Tag("proof")
class CutFromAllTest extends ProcessesFixture {
    @TempDir
    private Path folder;

    @Test
    void itEnds() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        Config settings = WITH_LINKS.withFallback(database.config());
        try (HikariDataSource tables = database.dataSource()) {
            Schema.migrate(tables);
            ActorSystem<Void> other = member(settings, tables);
            ActorSystem<Void> isolated = member(away(settings), tables);
            CompletableFuture<Object> ended = end(isolated, "the isolated one");
            link(other, isolated, Blackhole.getInstance());
            assertThat(join(process(settings), address(other)).join()).isEqualTo("goes on");
            assertThat(ended).succeedsWithin(Duration.ofMinutes(2));
        }
    }

    /**
     * A site fails, and with it one of three and the database, for longer than a standby takes. The two that are left
     * may miss each other for a moment meanwhile.
     */
    @Test
    void whoReachesAnotherWaitsForTheDatabase() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        Config settings = away(WITH_LINKS.withFallback(database.config()));
        try (HikariDataSource tables = database.dataSource()) {
            Schema.migrate(tables);
            ActorSystem<Void> dies = member(settings, tables);
            ActorSystem<Void> one = member(settings, tables);
            ActorSystem<Void> another = member(settings, tables);
            CompletableFuture<Object> ended = CompletableFuture.anyOf(end(one, "one"), end(another, "another"));
            dies.terminate();
            assertThat(isDoneWithin(75, ended)).isFalse();
            link(one, another, Blackhole.getInstance());
            assertThat(isDoneWithin(5, ended)).isFalse();
            link(one, another, Unthrottled.getInstance());
            assertThat(isDoneWithin(10, ended)).isFalse();
        }
    }

    private static boolean isDoneWithin(int seconds, CompletableFuture<?> future) {
        return (boolean) CompletableFuture.anyOf(future.thenApply(done -> true),
                new CompletableFuture<>().completeOnTimeout(false, seconds, TimeUnit.SECONDS)).join();
    }
}
