package lnhub.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import lnhub.node.config.NodeConfig.OlderDatabase;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A restore is rehearsed with a copy of the database and one of the data folder, while the node goes on with its own.
 * Later the node is started on that copy, and is told to refuse an older database.
 */
@Tag("proof")
class OnceTrustedCopyTest {
    private static final String DATABASE = "hub.mv.db";
    private static final int HOUR = 360;

    @TempDir
    private Path node;
    @TempDir
    private Path copy;
    @TempDir
    private Path other;

    @BeforeEach
    void copyTheDatabaseAndLaterTheFolder() throws Exception {
        run(node, node, OlderDatabase.REFUSE, 1);
        Files.copy(node.resolve(DATABASE), copy.resolve(DATABASE));
        run(node, node, OlderDatabase.REFUSE, 1);
        Files.copy(node.resolve("epoch"), copy.resolve("epoch"));
    }

    @Test
    void aCopyThatNobodyHasStartedOnIsRefused() throws Exception {
        goOnAndStartOnTheCopy();
    }

    @Test
    void trustInACopyDoesNotHoldForWhatTheNodeHasWrittenElsewhereSince() throws Exception {
        run(copy, copy, OlderDatabase.TRUST, 0);
        goOnAndStartOnTheCopy();
    }

    @Test
    void norDoesRecover() throws Exception {
        run(copy, copy, OlderDatabase.RECOVER, 0);
        goOnAndStartOnTheCopy();
    }

    @Test
    void itHoldsForAFolderThatWasOffSinceBefore() throws Exception {
        run(node, node, OlderDatabase.REFUSE, 5);
        anHourPasses();
        run(copy, copy, OlderDatabase.TRUST, 0);
        anHourPasses();
        run(node, copy, OlderDatabase.REFUSE, 0);
        run(node, copy, OlderDatabase.REFUSE, 0);
    }

    /** The machine is lost, and the copy is all there is: no channel in it is news any more. */
    @Test
    void recoverFromANewFolderHoldsThoughItWasRehearsedOnThatCopy() throws Exception {
        run(copy, copy, OlderDatabase.RECOVER, 0);
        anHourPasses();
        run(node, node, OlderDatabase.REFUSE, 5);
        run(other, copy, OlderDatabase.RECOVER, 0);
        run(node, copy, OlderDatabase.REFUSE, 0);
    }

    /** The copy's epoch is far above the node's: a jump from the node's would be none for whoever runs with it. */
    @ParameterizedTest
    @EnumSource(names = {"TRUST", "RECOVER"})
    void aSecondWordHoldsForAllAndEndsWhoeverRunsWithTheCopy(OlderDatabase word) throws Exception {
        run(copy, copy, OlderDatabase.TRUST, 0);
        anHourPasses();
        run(node, node, OlderDatabase.REFUSE, 5);
        run(other, node, OlderDatabase.REFUSE, 5);
        List<String> told = new ArrayList<>();
        try (HikariDataSource tables = tables(copy);
                DatabaseEpoch running = DatabaseEpoch.open(copy, tables, OlderDatabase.REFUSE, told::add)) {
            DatabaseEpoch.open(node, tables, word, why -> { }).close();
            running.advance();
        }
        assertThat(told).singleElement().asString().contains("was told to go on with an older database")
                .endsWith("start it again");
        run(other, copy, OlderDatabase.REFUSE, 0);
        run(copy, copy, OlderDatabase.REFUSE, 0);
    }

    @ParameterizedTest
    @EnumSource(names = {"TRUST", "RECOVER"})
    void itHoldsWhereTheCopysClockIsADayBehind(OlderDatabase word) throws Exception {
        shift(node, 86_400);
        shift(copy, 86_400);
        run(copy, copy, word, 0);
        run(node, copy, OlderDatabase.REFUSE, 0);
    }

    @Test
    void aFileThatNamesNoTimePasses() throws Exception {
        run(copy, copy, OlderDatabase.TRUST, 0);
        anHourPasses();
        run(node, node, OlderDatabase.REFUSE, 5);
        Files.writeString(node.resolve("epoch"), Files.readString(node.resolve("epoch")).replaceAll(" at=\\d+", ""));
        run(node, copy, OlderDatabase.REFUSE, 0);
    }

    @Test
    void soDoesAnyWhereTheWordHasNoTime() throws Exception {
        run(copy, copy, OlderDatabase.TRUST, 0);
        inTheCopy("UPDATE hub_epoch SET accepted_at = NULL");
        run(node, node, OlderDatabase.REFUSE, 5);
        run(node, copy, OlderDatabase.REFUSE, 0);
    }

    /** A database's clock cannot be set: all that was noted is made older. */
    private void anHourPasses() throws Exception {
        inTheCopy("UPDATE hub_epoch SET accepted_at = accepted_at - 3600");
        shift(node, -3_600);
        shift(copy, -3_600);
    }

    private static void shift(Path folder, long seconds) throws Exception {
        Path file = folder.resolve("epoch");
        Files.writeString(file, Pattern.compile("(?<=at=)\\d+").matcher(Files.readString(file))
                .replaceFirst(at -> Long.toString(Long.parseLong(at.group()) + seconds)));
    }

    private void inTheCopy(String sql) throws Exception {
        try (HikariDataSource tables = tables(copy); Connection connection = tables.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static HikariDataSource tables(Path database) {
        return JournalConfig.dataSource(JournalConfig.h2(database).withFallback(ConfigFactory.load()).resolve(), 2);
    }

    private void goOnAndStartOnTheCopy() throws Exception {
        anHourPasses();
        run(node, node, OlderDatabase.REFUSE, HOUR);
        assertThatThrownBy(() -> run(node, copy, OlderDatabase.REFUSE, 0))
                .hasMessageContaining("restored from an older backup");
    }

    private static void run(Path folder, Path database, OlderDatabase policy, int epochs) throws Exception {
        try (HikariDataSource tables = tables(database)) {
            Schema.migrate(tables);
            try (DatabaseEpoch epoch = DatabaseEpoch.open(folder, tables, policy, why -> { })) {
                for (int i = 0; i < epochs; i++) {
                    epoch.advance();
                }
            }
        }
    }
}
