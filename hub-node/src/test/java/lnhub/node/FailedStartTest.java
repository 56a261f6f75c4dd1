package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A start that fails is to end, whatever it fails of: no supervisor starts a process again that is still there. */
class FailedStartTest {
    static Stream<Throwable> failures() {
        return Stream.of(new IllegalStateException("refused"), new OutOfMemoryError("Java heap space"),
                new NoClassDefFoundError("of a build that was replaced meanwhile"));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void whoWaitsForItIsTold(Throwable failure) {
        Config fails = (Config) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Config.class},
                (_, _, _) -> {
                    throw failure;
                });
        assertThat(HubNode.start(fails).handle((_, why) -> why)).succeedsWithin(Duration.ofSeconds(10))
                .isSameAs(failure);
    }
}
