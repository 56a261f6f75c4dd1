package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import lnhub.actors.chain.WalletTakenOver;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The wallet's owner is frozen while it opens the wallet, and wakes up when the other process has gone on alone. */
class FrozenWhileOpeningTest {
    private static final Bytes CONTENT = Bytes.fromHex("01");

    @TempDir
    private Path folder;
    private HikariDataSource tables;
    private Processes processes;
    private final List<String> ended = new ArrayList<>();

    @BeforeEach
    void start() throws SQLException {
        tables = JournalConfig.dataSource(JournalConfig.h2(folder), 4);
        Schema.migrate(tables);
        processes = new Processes(tables);
        for (String id : List.of("frozen", "well")) {
            processes.start(id, "", id, Duration.ofSeconds(10));
            processes.heard(id, Processes.Stage.MEMBER);
        }
    }

    @AfterEach
    void stop() {
        tables.close();
    }

    private DatabaseWalletStore store(String id) {
        return new DatabaseWalletStore(tables, "seed", folder.resolve(id),
                () -> processes.all().stream().anyMatch(row -> row.id().equals(id)), () -> ended.add(id));
    }

    @Test
    void itDoesNotTakeTheWalletFromItsSuccessor() {
        DatabaseWalletStore well = store("well");
        Throwable late = catchThrowable(() -> store("frozen").take(CONTENT, read -> goOnAlone(well)));
        assertThatCode(() -> well.write(CONTENT)).as("the only process that is left").doesNotThrowAnyException();
        assertThat(late).isInstanceOf(WalletTakenOver.class);
        assertThat(ended).containsExactly("frozen");
    }

    private void goOnAlone(DatabaseWalletStore well) {
        try {
            if (processes.all().size() > 1) {
                processes.goOnWith("well", Set.of("well"), Set.of());
                well.take(CONTENT, read -> { });
            }
        } catch (SQLException failed) {
            throw new IllegalStateException(failed);
        }
    }
}
