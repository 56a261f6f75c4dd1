package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.zaxxer.hikari.HikariDataSource;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import lnhub.node.sandbox.processes.FreePort;
import lnhub.node.sandbox.processes.LoadBalancer;
import lnhub.persistence.journal.JournalConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A database that is not there yet. */
@Tag("proof")
@Timeout(120)
class DatabaseStartupTest {
    private static final Duration WITHIN = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    @Test
    void oneThatComesLaterIsWaitedForAndOneThatRefusesIsNot() throws Exception {
        try (EmbeddedPostgres postgres = DurablePostgres.start(folder.resolve("postgres"));
                LoadBalancer name = new LoadBalancer()) {
            name.behind(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), postgres.getPort())));
            AtomicInteger refused = new AtomicInteger();
            name.refuse(anybody -> refused.incrementAndGet() > 0);
            String url = "jdbc:postgresql://127.0.0.1:" + name.address().getPort() + "/";
            Config journal = JournalConfig.postgres(url + "postgres", "postgres", "postgres");
            CompletableFuture<Boolean> opened = CompletableFuture.supplyAsync(() -> answers(journal),
                    Thread::startVirtualThread);
            Await.until("a second try", () -> refused.get() > 1);
            assertThat(opened).isNotDone();
            name.refuse(anybody -> false);
            assertThat(opened.join()).isTrue();
            assertThatThrownBy(() -> DatabaseStartup.open(JournalConfig.postgres(url + "missing", "postgres",
                    "postgres"), 1, Duration.ofDays(1))).isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("\"missing\" does not exist").hasMessageContaining("hub.journal");
        }
    }

    @ParameterizedTest
    @CsvSource({"scram-sha-256, ''", "scram-sha-256, wrong", "md5, ''", "password, ''"})
    void aMissingOrWrongPasswordIsNotWaitedFor(String method, String password) throws Exception {
        Path rules = Files.writeString(folder.resolve("hba.conf"),
                "host all postgres all trust\nhost all hub all " + method + "\n");
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        try (EmbeddedPostgres postgres = EmbeddedPostgres.builder().setPort(FreePort.find())
                .setServerConfig("hba_file", rules.toString()).start();
                Connection admin = postgres.getPostgresDatabase().getConnection()) {
            admin.createStatement().execute("CREATE ROLE hub LOGIN PASSWORD '" + UUID.randomUUID() + "'");
            Config journal = JournalConfig.postgres("jdbc:postgresql://127.0.0.1:" + postgres.getPort() + "/postgres",
                    "hub", password);

            assertThatThrownBy(() -> DatabaseStartup.open(journal, 1, Duration.ofDays(1)))
                    .isInstanceOf(IllegalStateException.class).hasMessageContaining("HUB_JOURNAL_PASSWORD");
        }
    }

    private static boolean answers(Config journal) {
        try (HikariDataSource database = DatabaseStartup.open(journal, 1, WITHIN);
                Connection connection = database.getConnection()) {
            return connection.isValid(1);
        } catch (Exception failed) {
            throw new IllegalStateException(failed);
        }
    }
}
