package lnhub.persistence.journal;

import static jdk.net.ExtendedSocketOptions.TCP_KEEPCOUNT;
import static jdk.net.ExtendedSocketOptions.TCP_KEEPIDLE;
import static jdk.net.ExtendedSocketOptions.TCP_KEEPINTERVAL;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import org.junit.jupiter.api.Test;

class ImpatientSocketsTest {
    /**
     * A migration waits without a limit, and PostgreSQL drops its connection unheard when the network is away for six
     * seconds. A test cannot take the network away: it looks at what the kernel is told.
     */
    @Test
    void theKernelGivesUpOnAConnectionThatIsGoneAfterNineSeconds() throws IOException {
        try (Socket socket = new ImpatientSockets().createSocket()) {
            socket.setKeepAlive(true);

            assertThat(socket.getOption(TCP_KEEPIDLE)
                    + socket.getOption(TCP_KEEPINTERVAL) * socket.getOption(TCP_KEEPCOUNT)).isEqualTo(9);
        }
    }
}
