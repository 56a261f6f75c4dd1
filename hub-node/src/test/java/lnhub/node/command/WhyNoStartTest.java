package lnhub.node.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import lnhub.node.transport.LightningTransport;
import lnhub.node.transport.TransportSettings;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** What a copied data folder meets first: the original's port, and files of whoever copied it. */
@Isolated("it counts lines of the log, which all tests share")
class WhyNoStartTest {
    @TempDir
    private Path folder;

    private String lineOf(Exception why) throws IOException {
        Path config = Files.writeString(folder.resolve("node.conf"), "hub { data-folder = \"" + folder.resolve("data")
                + "\", chain { user = u, password = p } }");
        Logger logger = (Logger) LoggerFactory.getLogger(StartCommand.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        try {
            HubCommand.toStart((_, _) -> CompletableFuture.failedFuture(why))
                    .execute("start", "--config", config.toString());
        } finally {
            logger.detachAppender(log);
        }
        return log.list.getFirst().getFormattedMessage();
    }

    /** As Java throws it; tests may run as root, to whom nothing is denied. */
    @Test
    void aFileOfAnotherUser() throws IOException {
        assertThat(lineOf(new AccessDeniedException("/data/lock"))).containsPattern("(?i)denied|permission|may not");
    }

    @Test
    void aPortThatIsTaken() throws IOException {
        SecureRandom random = new SecureRandom();
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                LightningTransport transport = new LightningTransport(NodeSeed.of(Bytes.wrap(random.generateSeed(32)))
                        .nodeKey(), connection -> null, TransportSettings.DEFAULT, random)) {
            String host = taken.getInetAddress().getHostAddress();
            Exception failed = catchException(() -> transport.listen(host, taken.getLocalPort()));
            assertThat(lineOf(failed)).contains(failed.getCause().getCause().getMessage(), "hub.listen")
                    .doesNotContain("Exception");
        }
    }
}
