package lnhub.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.concurrent.GlobalEventExecutor;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Netty tells of the end of its threads on one more, which it starts for that. If the machine has none, it never tries
 * again. Here that thread is only held, since other tests need it afterwards.
 */
@Tag("ci")
@Isolated
class CloseWithoutThreadsTest {
    @Test
    void itClosesThoughNettyHasNoThreadToSaySo() throws InterruptedException {
        LightningTransport hub = new LightningTransport(RecordingPeer.secret(2), connection -> null,
                TransportSettings.DEFAULT, new SecureRandom());
        hub.listen("127.0.0.1", 0);
        CompletableFuture<Void> over = new CompletableFuture<>();
        GlobalEventExecutor.INSTANCE.execute(over::join);
        try {
            assertThat(Thread.ofPlatform().daemon().start(hub::close).join(Duration.ofSeconds(30)))
                    .as("whether it has closed").isTrue();
        } finally {
            over.complete(null);
        }
    }
}
