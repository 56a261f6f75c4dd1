package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import lnhub.node.sandbox.processes.LoadBalancer;
import lnhub.node.sandbox.processes.LocalPostgres;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Epoch;
import lnhub.persistence.tables.Identity;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The URL names both servers, so that nobody has to change an address when the standby takes over. */
@Tag("proof")
class SeveralServersInTheUrlTest {
    @TempDir
    private Path folder;

    /** Its machine has started again, and with it PostgreSQL: nobody has made that a standby yet. */
    @Test
    void anOldPrimaryThatComesBackByItselfIsNotTaken() throws Exception {
        try (LocalPostgres postgres = new LocalPostgres(folder)) {
            postgres.addStandby();
            int old = port("postgres");
            int promoted = port("standby-");
            postgres.crash();
            promote(promoted);
            postgres.startAgain();
            assertThat(portBehind(url(old, promoted))).as("the server taken; the old one has %d", old)
                    .isEqualTo(promoted);
        }
    }

    /** It takes connections and says nothing, as a machine does that is frozen. The pool waits five seconds. */
    @Test
    void aSilentServerDoesNotKeepThePoolFromTheNext() throws Exception {
        try (LocalPostgres _ = new LocalPostgres(folder);
                ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                HikariDataSource tables = open(url(silent.getLocalPort(), port("postgres")) + "?hostRecheckSeconds=0",
                        "postgres")) {
            tables.evictConnection(tables.getConnection());
            assertThat(portBehind(tables)).isEqualTo(port("postgres"));
        }
    }

    /** Somebody tries out a standby. Connections to both would write one half of the events here and one there. */
    @Test
    void aProcessStaysWithAPrimaryThatHasRunAllTheWhile() throws Exception {
        try (LocalPostgres postgres = new LocalPostgres(folder)) {
            postgres.addStandby();
            String url = url(port("standby-"), port("postgres"));
            assertThat(portBehind(url)).isEqualTo(port("postgres"));
            promote(port("standby-"));
            assertThat(portBehind(url)).isEqualTo(port("postgres"));
        }
    }

    /** The primary runs on and is named first; one new connection does not get through to it. */
    @Test
    void oneConnectionThatFailsDoesNotLeaveAProcessWritingToTwoServers() throws Exception {
        try (LocalPostgres postgres = new LocalPostgres(folder); LoadBalancer way = new LoadBalancer()) {
            postgres.addStandby();
            InetAddress loopback = InetAddress.getLoopbackAddress();
            way.behind(List.of(new InetSocketAddress(loopback, port("postgres"))));
            String url = url(way.address().getPort(), port("standby-"));
            try (HikariDataSource pool = open(url, "postgres")) {
                Connection kept = pool.getConnection();
                promote(port("standby-"));
                assertThat(kept.isValid(0)).isTrue();
                way.behind(List.of(new InetSocketAddress(loopback, 1)));
                portBehind(url);
                way.behind(List.of(new InetSocketAddress(loopback, port("postgres"))));

                assertThat(portBehind(url)).as("the server of new connections").isEqualTo(port("standby-"));
                assertThat(kept.isValid(0)).as("what leads to the other one").isFalse();
            }
        }
    }

    /** Somebody tries out a standby. The primary runs on, is named first, and has all that the node has written. */
    @Test
    void aProcessThatStartsDoesNotTakeAStandbyThatIsTriedOut() throws Exception {
        try (LocalPostgres postgres = new LocalPostgres(folder)) {
            postgres.addStandby();
            String url = url(port("postgres"), port("standby-"));
            promote(port("standby-"));
            assertThatThrownBy(() -> portBehind(url)).as("it may as well have taken over")
                    .hasMessageContaining("shut one off");
            goOnWith(port("postgres"));
            assertThat(portBehind(url)).as("the server of a process that starts").isEqualTo(port("postgres"));
        }
    }

    /** A restore is rehearsed on it: the operator's word puts its epoch years ahead of the primary's. */
    @Test
    void norOneThatWasTrustedWhileItWasTriedOut() throws Exception {
        try (LocalPostgres postgres = new LocalPostgres(folder)) {
            postgres.addStandby();
            int promoted = port("standby-");
            promote(promoted);
            goOnWith(promoted);
            try (HikariDataSource tables = open("jdbc:postgresql://127.0.0.1:" + promoted + "/postgres", "postgres")) {
                Epoch.accept(tables, new Epoch.Seen(2));
                Epoch.advance(tables, new Epoch.Seen(2), 8);
            }
            for (int i = 0; i < 5; i++) {
                goOnWith(port("postgres"));
            }
            assertThatThrownBy(() -> portBehind(url(port("postgres"), promoted)))
                    .hasStackTraceContaining("two servers of the URL can write");
        }
    }

    /** It was cut off and not shut off, and can be reached again. The node has gone on with the standby. */
    @Test
    void aProcessThatStartsDoesNotTakeAnOldPrimaryThatHasNeverStopped() throws Exception {
        try (LocalPostgres postgres = new LocalPostgres(folder)) {
            postgres.addStandby();
            promote(port("standby-"));
            goOnWith(port("standby-"));
            assertThat(portBehind(url(port("postgres"), port("standby-")))).isEqualTo(port("standby-"));
        }
    }

    /** A process has found that it lacks something. The old one lacks more, and the operator's word would be for it. */
    @Test
    void norWhereTheNewOneIsMarkedAsOlder() throws Exception {
        try (LocalPostgres postgres = new LocalPostgres(folder)) {
            postgres.addStandby();
            int promoted = port("standby-");
            promote(promoted);
            goOnWith(promoted);
            try (HikariDataSource tables = open("jdbc:postgresql://127.0.0.1:" + promoted + "/postgres", "postgres")) {
                assertThat(Epoch.advanceOrMark(tables, Identity.owner(tables), new Epoch.Seen(2, 7), 7)).isEmpty();
            }
            assertThat(portBehind(url(port("postgres"), promoted))).as("the server taken; the old one has %d",
                    port("postgres")).isEqualTo(promoted);
        }
    }

    @Test
    void itFollowsAFailoverAndDoesNotGoBackWhileTheNewPrimaryIsAway() throws Exception {
        try (LocalPostgres postgres = new LocalPostgres(folder); LoadBalancer way = new LoadBalancer()) {
            postgres.addStandby();
            int promoted = port("standby-");
            way.behind(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), promoted)));
            String url = url(port("postgres"), way.address().getPort());
            assertThat(portBehind(url)).isEqualTo(port("postgres"));
            postgres.crash();
            promote(promoted);
            postgres.startAgain();
            assertThat(portBehind(url)).isEqualTo(promoted);

            way.behind(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1)));
            assertThatThrownBy(() -> portBehind(url)).hasMessageContaining("was replaced");
        }
    }

    @Test
    void aRefusalIsToldThoughAnotherServerIsAway() throws Exception {
        try (LocalPostgres _ = new LocalPostgres(folder)) {
            assertThatThrownBy(() -> open(url(1, port("postgres")), "nobody")).hasMessageContaining("nobody");
        }
    }

    /** Without waiting for a standby. */
    private void goOnWith(int port) throws Exception {
        try (HikariDataSource tables = open("jdbc:postgresql://127.0.0.1:" + port + "/postgres", "postgres");
                Connection connection = DriverManager.getConnection(tables.getJdbcUrl(), "postgres", "postgres");
                Statement statement = connection.createStatement()) {
            statement.execute("ALTER SYSTEM SET synchronous_standby_names = ''");
            statement.execute("SELECT pg_reload_conf()");
            Schema.migrate(tables);
            Epoch.advance(tables, new Epoch.Seen(0), 7);
        }
    }

    private static String url(int first, int second) {
        return "jdbc:postgresql://127.0.0.1:" + first + ",127.0.0.1:" + second + "/postgres";
    }

    /** Not by {@link LocalPostgres}, which would forget how to start the old one. */
    private static void promote(int port) throws SQLException {
        try (Connection standby = DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/postgres",
                "postgres", "postgres"); Statement statement = standby.createStatement()) {
            statement.execute("SELECT pg_promote()");
        }
    }

    private int port(String name) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            Path data = all.filter(Files::isDirectory).filter(one -> one.getFileName().toString().startsWith(name))
                    .findFirst().orElseThrow();
            return Integer.parseInt(Files.readAllLines(data.resolve("postmaster.pid")).get(3));
        }
    }

    private static HikariDataSource open(String url, String user) throws InterruptedException {
        return DatabaseStartup.open(JournalConfig.postgres(url, user, "postgres").resolve(), 1, Duration.ZERO);
    }

    private static int portBehind(String url) throws SQLException, InterruptedException {
        try (HikariDataSource tables = open(url, "postgres")) {
            return portBehind(tables);
        }
    }

    private static int portBehind(HikariDataSource tables) throws SQLException {
        try (Connection connection = tables.getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT inet_server_port()")) {
            row.next();
            return row.getInt(1);
        }
    }
}
