package lnhub.persistence.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.security.KeyStore;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import lnhub.persistence.tables.Dialect;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The driver speaks TLS wherever PostgreSQL offers it, and to close TLS is to speak and to listen once more. Here TLS
 * ends in front of the database; our side is as in a node.
 */
@Tag("proof")
class DeadDatabaseOverTlsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(4);
    private static final String PASSWORD = "postgres";
    private static final int SSL_REQUEST_BYTES = 8;
    private static final int TAKEN_UNREAD = 16_384;

    @TempDir
    private static Path folder;
    private static SSLContext tls;

    /** Takes one connection. Once it is dead it closes nothing and answers nothing. */
    private static final class Machine implements AutoCloseable {
        private final ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        private final List<Socket> sockets = new CopyOnWriteArrayList<>();
        private volatile boolean dead;

        Machine(int database, String protocol) throws IOException {
            listener.setReceiveBufferSize(TAKEN_UNREAD);
            thread(() -> {
                Socket plain = listener.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), database);
                sockets.addAll(List.of(plain, server));
                plain.getInputStream().skipNBytes(SSL_REQUEST_BYTES);
                plain.getOutputStream().write('S');
                SSLSocket client = (SSLSocket) tls.getSocketFactory().createSocket(plain, null, false);
                client.setEnabledProtocols(new String[] {protocol});
                client.startHandshake();
                thread(() -> copy(server, client));
                return copy(client, server);
            });
        }

        private static void thread(Callable<?> work) {
            Thread.ofVirtual().start(new FutureTask<>(work));
        }

        private Void copy(Socket from, Socket to) throws IOException {
            byte[] some = new byte[TAKEN_UNREAD];
            for (int n = from.getInputStream().read(some); n >= 0 && !dead; n = from.getInputStream().read(some)) {
                to.getOutputStream().write(some, 0, n);
            }
            return null;
        }

        @Override
        public void close() throws IOException {
            listener.close();
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    @BeforeAll
    static void certificate() throws Exception {
        Path store = folder.resolve("keys.p12");
        assertThat(new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair", "-keyalg", "EC", "-dname", "CN=localhost", "-keystore", store.toString(),
                "-storepass", PASSWORD).start().waitFor()).isZero();
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray()), PASSWORD.toCharArray());
        tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
    }

    /** @param bytes of the statement: a million do not fit into the socket */
    @ParameterizedTest
    @CsvSource({"TLSv1.3, 1", "TLSv1.3, 1000000", "TLSv1.2, 1"})
    void aDeadMachineIsWaitedForOnlyOnce(String protocol, int bytes) throws Exception {
        URI direct;
        try (HikariDataSource tables = TestDatabase.fresh(Dialect.POSTGRESQL, folder).dataSource();
                Connection connection = tables.getConnection()) {
            direct = URI.create(connection.getMetaData().getURL().substring("jdbc:".length()));
        }
        try (Machine machine = new Machine(direct.getPort(), protocol);
                Connection connection = connect(machine, direct.getPath());
                PreparedStatement statement = connection.prepareStatement("SELECT length(?)")) {
            statement.setBytes(1, new byte[bytes]);
            assertThat(statement.execute()).isTrue();

            machine.dead = true;
            long died = System.nanoTime();
            assertThatThrownBy(statement::execute).isInstanceOf(SQLException.class);

            assertThat(Duration.ofNanos(System.nanoTime() - died)).isBetween(PATIENCE, PATIENCE.multipliedBy(2));
        }
    }

    private static Connection connect(Machine machine, String path) throws SQLException {
        String url = "jdbc:postgresql://127.0.0.1:" + machine.listener.getLocalPort() + path
                + "?sslmode=require&sendBufferSize=43520&socketTimeout=" + PATIENCE.toSeconds();
        return DriverManager.getConnection(JournalConfig.postgres(url, "postgres", PASSWORD)
                .getString("akka-persistence-jdbc.shared-databases.slick.db.url"), "postgres", PASSWORD);
    }
}
