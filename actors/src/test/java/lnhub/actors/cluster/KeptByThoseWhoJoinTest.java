package lnhub.actors.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.cluster.typed.Cluster;
import com.typesafe.config.Config;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.Dialect;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * One of two dies with the database, and the other does not find the standby. Whoever is started for the dead one is
 * let in, waits in vain until that is given up, ends, and is started again at another address.
 */
@Timeout(240)
@Tag("proof")
class KeptByThoseWhoJoinTest extends ProcessesFixture {
    @TempDir
    private Path folder;

    @Test
    void theLastMemberEndsWithoutTheDatabaseThoughOthersWaitBesideIt() throws Exception {
        Config settings = TestDatabase.fresh(Dialect.POSTGRESQL, folder).config();
        CompletableFuture<Object> unasked = end(lastMember(settings), "one that nobody joins");
        ActorSystem<Void> last = lastMember(settings);
        CompletableFuture<Object> ended = end(last, "the last one");
        for (int start = 0; start < 2 && !ended.isDone(); start++) {
            ActorSystem<Void> fresh = process(settings);
            CompletableFuture<Object> up = join(fresh, address(last));
            ended.copy().completeOnTimeout("not yet", 45, TimeUnit.SECONDS).join();
            assertThat(up).isNotDone();
            fresh.terminate();
        }
        assertThat(unasked).isDone();
        assertThat(ended).as("the end of the one that keeps all others waiting").isDone();
    }

    private ActorSystem<Void> lastMember(Config settings) throws Exception {
        ActorSystem<Void> last = process(away(settings));
        ActorSystem<Void> dies = process(away(settings));
        join(last, address(last)).join();
        join(dies, address(last)).join();
        dies.terminate();
        TestClusters.await(() -> !Cluster.get(last).state().getUnreachable().isEmpty());
        return last;
    }
}
