package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.time.InstantSource;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.node.bitcoind.TestMoney;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Schema;
import lnhub.persistence.tables.WalletTransactions;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** bitcoind begins with the chain of its last flush, up to a day ago: further back than the wallet reads again. */
@Tag("proof")
class WalletAfterAPowerCutTest extends SeedWalletFixture {
    @TempDir
    private Path folder;
    private HikariDataSource database;
    private WalletTransactions table;
    private int readFromBirthday;
    private FundedTransaction payment;

    @BeforeEach
    void aPaymentWasMadeYesterday() throws Exception {
        database = JournalConfig.dataSource(JournalConfig.h2(folder), 4);
        Schema.migrate(database);
        table = new WalletTransactions(database);
        reopen();
        deposit(500_000);
        regtest.generate(20, TestMoney.SCRIPT);
        payment = get(wallet.send(Wallet.UNNAMED, TestMoney.SCRIPT, 300_000, 253));
        regtest.generate(130, TestMoney.SCRIPT);
        hasReadAll();
        readFromBirthday = 0;
    }

    @AfterEach
    void closeDatabase() {
        database.close();
    }

    private void hasReadAll() throws Exception {
        until(() -> get(wallet.utxos()).stream().anyMatch(coin -> coin.output().confirmations() == 130));
    }

    private int birthHeight() {
        readFromBirthday++;
        return 0;
    }

    private void reopen() throws Exception {
        wallet.close();
        wallet = SeedWallet.open(chain, TestKeys.SIGNER, BitcoinNetwork.REGTEST,
                this::birthHeight, kept.store(),
                TransactionLog.open(table, InstantSource.system(), changed -> { }));
        get(wallet.balance());
    }

    /** @return the first block that bitcoind has, and has not connected again */
    private Bytes32 bothStartAgain(int blocksBack) throws Exception {
        wallet.close();
        Bytes32 first = get(chain.blockHash(regtest.tip().height() - blocksBack + 1)).orElseThrow();
        regtest.invalidate(first);
        reopen();
        return first;
    }

    @ParameterizedTest
    @ValueSource(ints = {90, 140})
    void itStillKnowsWhereToReadOn(int blocksBack) throws Exception {
        Bytes32 first = bothStartAgain(blocksBack);
        // Each channel that is closing asks for one at a start.
        get(wallet.closingAddress());
        wallet.close();
        regtest.reconsider(first);
        reopen();
        hasReadAll();
        assertThat(readFromBirthday).as("readings from the seed's birthday").isZero();
    }

    /** Who does not know whether he has paid is told to look there. */
    @ParameterizedTest
    @ValueSource(ints = {90, 140})
    void thePaymentIsStillListedAsOne(int blocksBack) throws Exception {
        regtest.reconsider(bothStartAgain(blocksBack));
        hasReadAll();
        assertThat(table.find(payment.txid()).map(WalletTransactions.Row::amountSat))
                .hasValue(-300_000 - payment.feeSat());
    }
}
