package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

/** No supervisor starts a process again that has only said that it ends. */
class LifetimeTest {
    @Test
    void itEndsThoughSomethingNeverCloses() {
        Lifetime lifetime = new Lifetime(() -> { }, Duration.ofMillis(1));
        CountDownLatch never = new CountDownLatch(1);
        lifetime.<AutoCloseable>own(never::await);

        lifetime.stop(Optional.empty());

        assertThat(lifetime.terminated()).failsWithin(Duration.ofMinutes(1))
                .withThrowableOfType(ExecutionException.class).withMessageContaining("has not stopped within");
        never.countDown();
    }
}
