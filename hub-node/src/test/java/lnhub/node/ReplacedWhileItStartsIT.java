package lnhub.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.node.config.NodeConfig;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Processes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A process has to end while its start waits for a busy bitcoind. */
@Tag("ci")
@Timeout(300)
class ReplacedWhileItStartsIT {
    @Test
    void itsStartEndsWithItAndBlamesNothingElse(@TempDir Path folder) throws Exception {
        CompletableFuture<Void> asked = new CompletableFuture<>();
        HttpServer busy = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        busy.createContext("/", call -> {
            call.sendResponseHeaders(503, -1);
            call.close();
            asked.complete(null);
        });
        busy.start();
        try {
            Path config = Files.writeString(folder.resolve("node.conf"), """
                    hub { data-folder = "%s", chain { rpc-url = "http://127.0.0.1:%d", user = u, password = p } }
                    """.formatted(folder, busy.getAddress().getPort()));
            CompletionStage<HubNode> started = HubNode.start(NodeConfig.read(config));
            Await.get(CompletableFuture.anyOf(asked, started.toCompletableFuture()));

            strikeOff(folder);

            assertThatThrownBy(() -> Await.get(started)).hasMessageContaining("stopped while it started");
        } finally {
            busy.stop(0);
        }
    }

    private static void strikeOff(Path folder) throws SQLException {
        try (HikariDataSource tables = JournalConfig.dataSource(
                JournalConfig.h2(folder).withFallback(ConfigFactory.load()).resolve(), 1)) {
            Processes processes = new Processes(tables);
            processes.gone(processes.all().getFirst().id());
        }
    }
}
