package lnhub.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.encoder.EchoEncoder;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ImpatientConsoleTest {
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private final CompletableFuture<Void> readAgain = new CompletableFuture<>();

    @Test
    void aThousandLinesWaitAndTheOthersAreCounted() throws InterruptedException {
        Logger log = hanging();
        log.warn("first");
        assertThat(lines.take()).isEqualTo("first");
        for (int i = 0; i < 1_005; i++) {
            log.warn("line {}", i);
        }

        readAgain.complete(null);

        assertThat(lines.take()).startsWith("5 lines are lost");
        for (int i = 0; i < 1_000; i++) {
            assertThat(lines.take()).isEqualTo("line " + i);
        }
    }

    private Logger hanging() {
        LoggerContext logs = new LoggerContext();
        logs.setMDCAdapter(new LogbackMDCAdapter());
        ImpatientConsole console = new ImpatientConsole();
        console.setContext(logs);
        console.setEncoder(new EchoEncoder<>() {
            @Override
            public byte[] encode(ILoggingEvent line) {
                lines.add(line.getFormattedMessage());
                readAgain.join();
                return new byte[0];
            }
        });
        console.start();
        Logger log = logs.getLogger("hub");
        log.addAppender(console);
        return log;
    }
}
