package lnhub.persistence.tables;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import lnhub.persistence.journal.TestDatabase;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class UnrecordedChannelsTest {
    private static final PublicKey PEER =
            PublicKey.fromHex("0279be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798");

    @ParameterizedTest
    @EnumSource
    void onlyAnOpenChannelWithoutRecordsIsRemoved(Dialect dialect, @TempDir Path folder) throws Exception {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables);
            ChannelDirectory directory = new ChannelDirectory(tables);
            for (String id : List.of("event", "lost", "closed")) {
                directory.put(new ChannelDirectory.Listing(id, 1, Bytes32.ZEROES, PEER, Optional.empty(), 1, "",
                        id.equals("closed")));
            }
            Sql.transaction(tables, connection -> Sql.update(connection, """
                    INSERT INTO "event_journal" ("persistence_id", "sequence_number", "writer", "write_timestamp",
                        "adapter_manifest", "event_payload", "event_ser_id", "event_ser_manifest")
                    VALUES ('c|event', 1, '', 0, '', ?, 0, '')""", new byte[1]));

            assertThat(directory.removeUnrecorded("c|")).isOne();
            assertThat(directory.get("lost")).isEmpty();
        }
    }
}
