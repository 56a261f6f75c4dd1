package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.InstantSource;
import javax.sql.DataSource;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Schema;
import lnhub.persistence.tables.WalletTransactions;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A block comes while the database is away. The process lives on, so nobody opens the wallet anew. */
class ListedAfterAnOutageTest extends SeedWalletFixture {

    @Test
    void itsTransactionsAreListedByTheNextBlock(@TempDir Path folder) throws Exception {
        try (HikariDataSource database = JournalConfig.dataSource(JournalConfig.h2(folder), 4)) {
            Schema.migrate(database);
            WalletTransactions table = new WalletTransactions(database);
            wallet.close();
            wallet = SeedWallet.open(chain, TestKeys.SIGNER, BitcoinNetwork.REGTEST, () -> 0,
                    kept.store(), TransactionLog.open(table, InstantSource.system(), txid -> { }));
            balance(0, 0, 0);

            rename(database, "wallet_transaction", "away");
            deposit(70_000);
            rename(database, "away", "wallet_transaction");
            deposit(9_000);

            assertThat(table.page(1, 1_000, false, 0, 10)).extracting(WalletTransactions.Row::amountSat)
                    .containsExactly(70_000L, 9_000L);
        }
    }

    private static void rename(DataSource database, String from, String to) throws SQLException {
        try (Connection session = database.getConnection(); Statement statement = session.createStatement()) {
            statement.execute("ALTER TABLE " + from + " RENAME TO " + to);
        }
    }
}
