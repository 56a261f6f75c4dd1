package lnhub.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import akka.cluster.sharding.ShardRegion;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.core.spi.FilterReply;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sharding's warnings, in Akka's words, while a process waits for its coordinator. */
class CoordinatorFilterTest {
    private final Logger region = new LoggerContext().getLogger(ShardRegion.class);
    private long seconds;
    private final CoordinatorFilter filter = new CoordinatorFilter(() -> TimeUnit.SECONDS.toNanos(seconds));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        No coordinator found to register. Probably, no seed-nodes configured and manual cluster | 60 | 0
        Trying to register to coordinator at [hub], but no acknowledgement.                     | 10 | 0
        Trying to register to coordinator at [hub], but no acknowledgement.                     | 45 | 15
        Requested shard homes [61] from coordinator at [hub].                                   | 10 | 0
        Buffer is full, dropping message for shard [7]                                          | 10 | 10
        """)
    void onlyALongWaitIsLogged(String warning, int lasts, int logged) {
        for (int wait = 0; wait < 2; wait++) {
            int lines = 0;
            for (int second = 0; second < lasts; second++, seconds++) {
                FilterReply reply = filter.decide(null, region, Level.WARN, "channel: " + warning, null, null);
                lines += reply == FilterReply.DENY ? 0 : 1;
            }
            assertThat(lines).isEqualTo(logged);
            seconds += CoordinatorFilter.NORMAL_WAIT.toSeconds();
        }
    }
}
