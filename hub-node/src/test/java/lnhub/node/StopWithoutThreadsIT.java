package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.file.Path;
import java.time.Duration;
import lnhub.node.config.NodeConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The machine has no thread left at the moment when a process is to end. Java does not end for that by itself. */
@Tag("ci")
@Timeout(300)
class StopWithoutThreadsIT {
    /** Whoever has set it can make no thread. */
    private final ThreadLocal<Boolean> noThreads = new InheritableThreadLocal<>() {
        @Override
        protected Boolean childValue(Boolean parent) {
            throw new OutOfMemoryError("unable to create native thread");
        }
    };

    @Test
    void itEndsWhenThereAreThreadsAgain(@TempDir Path folder) throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            HubNode node = Await.get(HubNode.start(NodeConfig.read(network.configure("hub", ""))));
            noThreads.set(true);
            // As the heartbeat does, which tries again two seconds later.
            Throwable first = catchThrowable(node::stop);
            noThreads.remove();
            assertThat(Await.holds("the end", Duration.ofSeconds(60), node.stop().toCompletableFuture()::isDone))
                    .as("whether it has ended, after %s", first).isTrue();
        }
    }
}
