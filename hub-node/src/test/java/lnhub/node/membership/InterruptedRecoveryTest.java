package lnhub.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import lnhub.actors.channel.ChannelEntity;
import lnhub.node.config.NodeConfig.OlderDatabase;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Channels are never marked as lost without the jump of the epoch, by which other processes hear of it. */
class InterruptedRecoveryTest {
    private static final ChannelRef CHANNEL = new ChannelRef(Bytes32.ZEROES);

    @TempDir
    private Path folder;
    private final List<String> told = new ArrayList<>();

    private static void execute(HikariDataSource tables, String sql) throws SQLException {
        try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Test
    void aProcessThatStartedBeforeEndsThoughTheFirstAttemptFailed() throws Exception {
        Path first = Files.createDirectory(folder.resolve("first"));
        Path second = Files.createDirectory(folder.resolve("second"));
        try (HikariDataSource tables = JournalConfig.dataSource(
                JournalConfig.h2(folder).withFallback(ConfigFactory.load()).resolve(), 2)) {
            Schema.migrate(tables);
            execute(tables, """
                    INSERT INTO "snapshot" ("persistence_id", "sequence_number", "created", "snapshot_ser_id",
                    "snapshot_ser_manifest", "snapshot_payload") VALUES ('%s', 1, 1, 1, '', X'00')"""
                    .formatted(ChannelEntity.persistenceId(CHANNEL)));
            try (DatabaseEpoch starting = DatabaseEpoch.open(first, tables, OlderDatabase.REFUSE, told::add)) {
                // The database fails just when the epoch is to jump.
                execute(tables, "ALTER TABLE hub_epoch ADD CONSTRAINT fails CHECK (epoch < 1000)");
                assertThatThrownBy(() -> DatabaseEpoch.open(second, tables, OlderDatabase.RECOVER, told::add))
                        .isInstanceOf(SQLException.class);
                execute(tables, "ALTER TABLE hub_epoch DROP CONSTRAINT fails");
                try (DatabaseEpoch again = DatabaseEpoch.open(second, tables, OlderDatabase.RECOVER, told::add)) {
                    assertThat(again.isLost(CHANNEL)).isTrue();
                }
                starting.advance();
                assertThat(starting.isLost(CHANNEL)).isFalse();
                assertThat(told).as("why the process ends that takes the channel for the latest").hasSize(1);
            }
        }
    }
}
