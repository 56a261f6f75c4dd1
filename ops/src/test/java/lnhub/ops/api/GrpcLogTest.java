package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

/** What of gRPC's lines reaches the log. */
class GrpcLogTest {
    @Test
    @SuppressWarnings("serial")
    void aStrangersWarningDoesNotHideWhatAServiceHasThrown() {
        AtomicBoolean taken = new AtomicBoolean();
        GrpcLog log = new GrpcLog();
        log.publish(new LogRecord(Level.WARNING, "Exception in onHeadersRead()"));

        log.publish(new LogRecord(Level.SEVERE, "Exception while executing runnable") {
            @Override
            public Throwable getThrown() {
                taken.set(true);
                return new IllegalStateException("a fault of ours");
            }
        });

        assertThat(taken).isTrue();
    }
}
