package lnhub.ops.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import lnhub.ops.TestAccess;
import lnhub.ops.api.ApiServer;
import lnhub.ops.api.Rpcs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What fits into the bytes that a stranger may say. */
@Tag("proof")
@Timeout(200)
class StrangersBytesTest {
    private static final int RECORDS = 16;
    private static final int UPDATES_IN_EACH = 3_000;

    /** Five bytes each, and each answer waits in hundreds. Counted, since over loopback the kernel takes megabytes. */
    @Test
    void whoPacksThousandsOfRequestsForKeysIntoARecordIsHungUpOn(@TempDir Path folder) throws Exception {
        try (ApiServer server = TestAccess.serve(new Rpcs(), folder); Socket wire = new Socket()) {
            wire.setSoTimeout(60_000);
            wire.connect(server.restAddress());
            HandMadeTls stranger = new HandMadeTls(wire);
            assertThat(stranger.ask("GET /none HTTP/1.1\r\n\r\n")).asString().startsWith("HTTP/1.1 404");
            assertThatIOException().as("hung up on before 48,000 answers are made").isThrownBy(() -> {
                for (int count = 0; count < RECORDS; count++) {
                    stranger.askForNewKeys(UPDATES_IN_EACH);
                }
                for (int count = 0; count < RECORDS * UPDATES_IN_EACH; count++) {
                    stranger.record();
                }
            }).isNotInstanceOf(SocketTimeoutException.class);
        }
    }

    /** The macaroon at its start cannot be read before the last of a record's 16,406 bytes. */
    @Test
    void aHandshakeAndOneFullRecordHaveRoomWhateverOthersDo() {
        EmbeddedChannel client = new EmbeddedChannel(new StrangersBytes(new Semaphore(0)));
        byte[] handshake = new byte[600];
        byte[] allPacketsButTheLast = new byte[11 * 1_448];
        client.writeInbound(Unpooled.wrappedBuffer(handshake), Unpooled.wrappedBuffer(allPacketsButTheLast));
        assertThat(client.isOpen()).isTrue();
    }
}
