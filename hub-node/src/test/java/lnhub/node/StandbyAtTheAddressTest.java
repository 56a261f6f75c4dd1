package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import lnhub.node.sandbox.processes.Await;
import lnhub.node.sandbox.processes.LoadBalancer;
import lnhub.node.sandbox.processes.LocalPostgres;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Epoch;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After a switchover the old primary is back as a standby, and answers where the hub still looks for its database. */
@Tag("proof")
class StandbyAtTheAddressTest {
    private static LocalPostgres postgres;
    private static InetSocketAddress primary;
    private static InetSocketAddress standby;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        postgres = new LocalPostgres(folder);
        primary = address(folder, "postgres");
        try (HikariDataSource tables = open(primary)) {
            Schema.migrate(tables);
        }
        postgres.addStandby();
        standby = address(folder, "standby-");
    }

    @AfterAll
    static void stop() {
        postgres.close();
    }

    private static InetSocketAddress address(Path folder, String name) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            Path data = all.filter(Files::isDirectory).filter(one -> one.getFileName().toString().startsWith(name))
                    .findFirst().orElseThrow();
            return new InetSocketAddress(InetAddress.getLoopbackAddress(),
                    Integer.parseInt(Files.readAllLines(data.resolve("postmaster.pid")).get(3)));
        }
    }

    private static HikariDataSource open(InetSocketAddress... servers) throws InterruptedException {
        String url = "jdbc:postgresql://" + String.join(",", Stream.of(servers)
                .map(server -> "127.0.0.1:" + server.getPort()).toList()) + "/postgres";
        return DatabaseStartup.open(JournalConfig.postgres(url, "postgres", "postgres").resolve(), 1, Duration.ZERO);
    }

    private static boolean writes(HikariDataSource tables) {
        try {
            return Epoch.advance(tables, new Epoch.Seen(0), 7).isPresent();
        } catch (SQLException refused) {
            return false;
        }
    }

    /** As a name in the DNS does, the address changes for new connections only. */
    @Test
    void aProcessWritesAgainOnceTheNameLeadsToThePrimary() throws Exception {
        try (LoadBalancer name = new LoadBalancer()) {
            name.behind(List.of(primary));
            try (HikariDataSource tables = open(name.address())) {
                assertThat(writes(tables)).isTrue();
                name.behind(List.of(standby));
                try (Connection ended = tables.getConnection()) {
                    ended.abort(Runnable::run);
                    tables.evictConnection(ended);
                }
                assertThat(writes(tables)).isFalse();
                name.behind(List.of(primary));
                new Await(30).until("a write", () -> writes(tables));
            }
        }
    }

    @Test
    void ofTheServersInTheUrlThePrimaryIsTaken() throws Exception {
        try (HikariDataSource tables = open(standby, primary)) {
            assertThat(Epoch.advance(tables, new Epoch.Seen(0), 7)).isPresent();
        }
    }
}
