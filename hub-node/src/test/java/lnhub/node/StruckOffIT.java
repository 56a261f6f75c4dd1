package lnhub.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.time.Duration;
import lnhub.node.config.NodeConfig;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Processes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node whose place another process has taken, since it was frozen, ends by itself and says why. */
@Tag("ci")
@Timeout(300)
class StruckOffIT {
    @Test
    void aNodeEndsWhenAnotherProcessHasTakenItsPlace(@TempDir Path folder) throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            HubNode node = Await.get(HubNode.start(NodeConfig.read(network.configure("hub", ""))));
            try (HikariDataSource tables = JournalConfig.dataSource(JournalConfig.h2(network.folder("hub")), 1)) {
                new Processes(tables).start("successor", "", "", Duration.ZERO);
            }
            assertThatThrownBy(() -> Await.get(node.terminated()))
                    .hasStackTraceContaining("another process runs this node in place of this one");
        }
    }
}
