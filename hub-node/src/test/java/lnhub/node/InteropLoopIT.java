package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import lnhub.node.sandbox.processes.FreePort;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * An unmodified loopd, which {@code -Dinterop.loopd} names, starts against a hub. Loop's server is not public, so a
 * port that never answers stands in for it, and no swap runs.
 */
@Tag("interop")
@Timeout(600)
class InteropLoopIT {
    private static final Path LOG = Path.of("target", "loopd.log");

    @TempDir
    private Path folder;

    @Test
    void startsAndRestarts() throws Exception {
        try (TestNetwork network = new TestNetwork(folder);
                ServerSocket server = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"))) {
            HubNode hub = network.start("hub");
            network.mine(1);
            // It encrypts its macaroons' root key with a shared key, which must be the same after a restart.
            for (int start = 0; start < 2; start++) {
                Process loopd = start(hub, server.getLocalPort());
                try {
                    Await.until("loopd to start or end", () -> !loopd.isAlive() || log().contains("Starting event loop")
                            && log().contains("RPC server listening"));
                    assertThat(loopd.isAlive()).as(InteropLoopIT::log).isTrue();
                } finally {
                    loopd.destroy();
                    loopd.waitFor();
                }
            }
        }
    }

    private Process start(HubNode hub, int serverPort) throws IOException {
        return new ProcessBuilder(PeerProcess.binary("loopd"), "--network=regtest", "--experimental",
                "--loopdir=" + folder.resolve("loop"), "--server.host=127.0.0.1:" + serverPort, "--server.notls",
                "--rpclisten=127.0.0.1:" + FreePort.find(), "--restlisten=127.0.0.1:" + FreePort.find(),
                "--lnd.host=" + NodeFile.text(hub.grpcAddress()),
                "--lnd.tlspath=" + hub.dataFolder().resolve("tls.cert"),
                "--lnd.macaroonpath=" + hub.dataFolder().resolve("data/chain/bitcoin/regtest/admin.macaroon"))
                .redirectErrorStream(true).redirectOutput(LOG.toFile()).start();
    }

    private static String log() {
        try {
            return Files.readString(LOG);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
