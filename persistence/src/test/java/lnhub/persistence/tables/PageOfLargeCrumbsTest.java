package lnhub.persistence.tables;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.util.BitSet;
import lnhub.persistence.journal.JournalConfig;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stranger's crumbs stay listed for good, and GetTransactions reads this page unless it is asked for fewer. */
class PageOfLargeCrumbsTest {
    private static final int CRUMBS = 120;

    @Test
    void heDoesNotChooseHowMuchMemoryItTakes(@TempDir Path folder) throws Exception {
        try (HikariDataSource database = JournalConfig.dataSource(JournalConfig.h2(folder), 1)) {
            Schema.migrate(database);
            WalletTransactions table = new WalletTransactions(database);
            for (int n = 0; n < CRUMBS; n++) {
                Bytes32 txid = Hashes.sha256(new byte[] {(byte) n});
                table.put(new WalletTransactions.Row(txid, 1 + n, txid, 0, 294, 0, true, new BitSet(),
                        BitSet.valueOf(new byte[] {1}), Bytes.wrap(new byte[375_000])));
            }

            long bytes = table.page(0, Integer.MAX_VALUE, true, 0, WalletTransactions.MAX_LIMIT).stream()
                    .mapToLong(row -> row.raw().length()).sum();

            assertThat(bytes >> 20).as("megabytes in one page").isLessThanOrEqualTo(32);
        }
    }
}
