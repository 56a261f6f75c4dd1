package lnhub.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import lnhub.protocol.crypto.PublicKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Whoever has begun a channel is dialled by the names that he announces, and his name server need not answer. A lookup
 * keeps one of the 256 threads that carry all virtual ones: those that follow the chain and write the journal too.
 */
@Tag("ci")
class SlowNamesTest {
    private static final int NAMES = 300;
    private static final int WITHIN_SECONDS = 20;

    /** In a process of its own, whose names are read from a pipe that nobody writes to. */
    @Test
    void namesThatAreNeverAnsweredStopNeitherOtherWorkNorDiallingByAddress(@TempDir Path folder) throws Exception {
        Path hosts = folder.resolve("hosts");
        Path log = folder.resolve("log");
        assertThat(new ProcessBuilder("mkfifo", hosts.toString()).start().waitFor()).isZero();
        Process hub = new ProcessBuilder(ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1", "-Djdk.net.hosts.file=" + hosts,
                "-cp", System.getProperty("java.class.path"), SlowNamesTest.class.getName())
                .redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            assertThat(hub.waitFor(5, TimeUnit.MINUTES)).isTrue();
            // Not by lines: another thread may be in the middle of a warning.
            assertThat(Files.readString(log)).contains("other work is done: true", "an address is dialled");
        } finally {
            hub.destroyForcibly();
        }
    }

    public static void main(String[] none) throws Exception {
        PublicKey peer = PublicKey.wrap(HexFormat.of().parseHex(
                "0279be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798"));
        try (ServerSocket honest = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            LightningTransport hub = new LightningTransport(RecordingPeer.secret(2),
                    connection -> null, TransportSettings.DEFAULT, new SecureRandom());
            for (int i = 0; i < NAMES; i++) {
                hub.dialAgain(peer, i + ".stranger.invalid", 9735);
            }
            Thread other = Thread.startVirtualThread(() -> { });
            other.join(TimeUnit.SECONDS.toMillis(WITHIN_SECONDS));
            System.out.println("other work is done: " + !other.isAlive());
            if (!other.isAlive()) {
                hub.dialAgain(peer, honest.getInetAddress().getHostAddress(), honest.getLocalPort());
                honest.setSoTimeout(WITHIN_SECONDS * 1_000);
                honest.accept().close();
                System.out.println("an address is dialled");
            }
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }
}
