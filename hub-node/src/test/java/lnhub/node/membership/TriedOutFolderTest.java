package lnhub.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import lnhub.node.config.NodeConfig.OlderDatabase;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A process is added to a cluster. Its first start lacks {@code hub.journal}, and so has an embedded database: its
 * folder knows that one's epoch when the setting is put right, and nothing of the node's.
 */
class TriedOutFolderTest {
    @TempDir
    private Path folder;
    private final List<String> told = new ArrayList<>();

    @Test
    void itIsRefusedAndTheOthersGoOn() throws Exception {
        try (HikariDataSource shared = database("member"); HikariDataSource embedded = database("added")) {
            Throwable refused;
            try (DatabaseEpoch member = open("member", shared, OlderDatabase.REFUSE)) {
                open("added", embedded, OlderDatabase.REFUSE).close();
                refused = catchThrowable(() -> open("added", shared, OlderDatabase.REFUSE).close());
                member.advance();
            }
            assertThat(told).as("why the member ends").isEmpty();
            assertThatCode(() -> open("member", shared, OlderDatabase.REFUSE).close()).as("its next start")
                    .doesNotThrowAnyException();
            assertThat(refused).hasMessageContaining("another database");
        }
    }

    /** The node has gone on with an empty database, so whatever is left of the first one is old. */
    @Test
    void aFolderThatWasRecoveredStillEndsWhoeverRunsOnTheFormerDatabase() throws Exception {
        try (HikariDataSource former = database("fresh"); HikariDataSource empty = database("recovered")) {
            open("recovered", former, OlderDatabase.REFUSE).close();
            open("recovered", empty, OlderDatabase.RECOVER).close();
            try (DatabaseEpoch fresh = open("fresh", former, OlderDatabase.REFUSE)) {
                assertThatThrownBy(() -> open("recovered", former, OlderDatabase.REFUSE).close())
                        .hasMessageContaining("older backup");
                fresh.advance();
            }
            assertThat(told).as("why the other one ends").hasSize(1);
        }
    }

    private DatabaseEpoch open(String name, HikariDataSource tables, OlderDatabase policy) throws Exception {
        return DatabaseEpoch.open(folder.resolve(name), tables, policy, told::add);
    }

    private HikariDataSource database(String name) throws Exception {
        HikariDataSource tables = JournalConfig.dataSource(JournalConfig.h2(Files.createDirectory(folder.resolve(name)))
                .withFallback(ConfigFactory.load()).resolve(), 2);
        Schema.migrate(tables);
        return tables;
    }
}
