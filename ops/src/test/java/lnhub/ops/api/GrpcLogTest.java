package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

/** What of gRPC's lines reaches the log. */
class GrpcLogTest {
    @Test
    void aStrangersWarningHidesHisNextButNotWhatAServiceHasThrown() {
        GrpcLog log = new GrpcLog();
        assertThat(takes(log, Level.WARNING)).isTrue();
        assertThat(takes(log, Level.WARNING)).isFalse();
        assertThat(takes(log, Level.SEVERE)).isTrue();
    }

    @SuppressWarnings("serial")
    private static boolean takes(GrpcLog log, Level level) {
        AtomicBoolean taken = new AtomicBoolean();
        log.publish(new LogRecord(level, "Exception while executing runnable") {
            @Override
            public Throwable getThrown() {
                taken.set(true);
                return new IllegalStateException("a fault of ours");
            }
        });

        return taken.get();
    }
}
