package lnhub.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import akka.io.TcpListener;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

class AcceptFilterTest {

    /** So Akka asks before it queues a stack trace. */
    @Test
    void acceptsThatFailWithoutAPauseDoNotFillTheLoggersQueue() throws Exception {
        LoggerContext logs = new LoggerContext();
        JoranConfigurator shipped = new JoranConfigurator();
        shipped.setContext(logs);
        shipped.doConfigure(OutageFilter.class.getResource("/logback.xml"));
        Logger listener = logs.getLogger(TcpListener.class);

        assertThat(IntStream.range(0, 1_000).filter(_ -> listener.isErrorEnabled()).count()).isEqualTo(1);
    }
}
