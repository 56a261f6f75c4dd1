package lnhub.actors.cluster;

import static lnhub.actors.cluster.TestClusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import akka.event.EventStream;
import akka.remote.FailureDetector;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The network of one process fails for just so long that it is noticed: it counts to five before the others do. */
@Tag("proof")
@Timeout(120)
class FlappingTest extends ProcessesFixture {
    private static final List<Link> LINKS = new CopyOnWriteArrayList<>();
    private static final int FLAPPING_LOOKS = 10;
    /** More than the patience of the smaller side. */
    private static final int CALM_LOOKS = 10;

    @TempDir
    private Path folder;

    /** Akka makes one for each other member. */
    public static final class Link implements FailureDetector {
        private final AtomicInteger looksLeft = new AtomicInteger();

        Link(Config settings, EventStream events) {
            LINKS.add(this);
        }

        @Override
        public boolean isAvailable() {
            List<String> callers = StackWalker.getInstance().walk(calls ->
                    calls.map(StackWalker.StackFrame::getMethodName).toList());
            if (!callers.containsAll(List.of("look", "lost"))) {
                return true;
            }
            int left = looksLeft.getAndDecrement();
            return left <= CALM_LOOKS || left % 2 != 0;
        }

        @Override
        public boolean isMonitoring() {
            return true;
        }

        @Override
        public void heartbeat() {
            // The test says when they are missed.
        }
    }

    @Test
    void whoLosesAllOthersFiveTimesStrikesNoneOff() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.H2, folder);
        try (HikariDataSource tables = database.dataSource()) {
            Schema.migrate(tables);
            Processes processes = new Processes(tables);
            member(database.config().withValue("akka.cluster.failure-detector.implementation-class",
                    ConfigValueFactory.fromAnyRef(Link.class.getName())), tables);
            member(database.config(), tables);
            member(database.config(), tables);
            await(() -> LINKS.size() >= 2);

            LINKS.forEach(link -> link.looksLeft.set(FLAPPING_LOOKS + CALM_LOOKS));

            await(() -> processes.all().size() < 3 || LINKS.stream().anyMatch(link -> link.looksLeft.get() <= 0));
            assertThat(processes.all()).as("who goes on").hasSize(3);
        }
    }
}
