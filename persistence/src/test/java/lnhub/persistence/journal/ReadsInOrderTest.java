package lnhub.persistence.journal;

import static org.assertj.core.api.Assertions.assertThat;

import akka.dispatch.ExecutionContexts;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import scala.concurrent.Future;
import scala.concurrent.Promise;
import scala.util.Failure;
import scala.util.Success;

class ReadsInOrderTest {

    private final ReadsInOrder reads = new ReadsInOrder();
    private final AtomicLong inTheDatabase = new AtomicLong(3);

    private Future<Object> start(String id, Future<Object> read) {
        return reads.highest(id, () -> read, () -> Future.successful(inTheDatabase.get()),
                ExecutionContexts.fromExecutor(Runnable::run));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStartThatHasOvertakenAnotherIsReadAgainBehindIt(boolean theOtherFails) {
        Promise<Object> earlier = Promise.apply();
        start("channel|1", earlier.future());
        Future<Object> later = start("channel|1", Future.successful(3L));
        assertThat(later.isCompleted()).isFalse();

        inTheDatabase.set(2);
        earlier.complete(theOtherFails ? new Failure<>(new SQLException("a failover")) : new Success<>(2L));

        assertThat(later.value().get().get()).isEqualTo(2L);
    }

    @Test
    void anyOtherIsReadOnce() {
        start("channel|1", Promise.apply().future());
        start("channel|2", Future.successful(1L));
        Future<Object> read = Future.successful(1L);

        assertThat(start("channel|2", read)).isSameAs(read);
    }
}
