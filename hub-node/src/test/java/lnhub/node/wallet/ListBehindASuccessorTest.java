package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.InstantSource;
import lnhub.actors.chain.BlockListener;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Wallet;
import lnhub.node.bitcoind.TestMoney;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Schema;
import lnhub.persistence.tables.WalletTransactions;
import lnhub.protocol.claims.ChainTransaction;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An owner of the wallet that was frozen hears first what the mempool has got meanwhile, and may end before it has read
 * the blocks. Its successor has listed those, and does not do so again.
 */
@Tag("proof")
class ListBehindASuccessorTest extends SeedWalletFixture {
    @TempDir
    private Path folder;
    private HikariDataSource database;
    private WalletTransactions table;
    private BlockListener owner;
    private BlockListener former;
    private ChainTransaction payment;

    @BeforeEach
    void theSuccessorPaysAndABlockHasIt() throws Exception {
        database = JournalConfig.dataSource(JournalConfig.h2(folder), 4);
        Schema.migrate(database);
        table = new WalletTransactions(database);
        deposit(500_000);
        takeOver();
        former = owner;
        takeOver();
        payment = ChainTransaction.parse(get(wallet.send(Wallet.UNNAMED, FUNDING, 250_000, 253)).signedTx());
        regtest.generate(1, TestMoney.SCRIPT);
        balance(now -> now.confirmedSat() > 0);
    }

    @AfterEach
    void closeDatabase() {
        database.close();
    }

    private void takeOver() throws Exception {
        Chain heard = (Chain) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> {
                    if (arguments != null && arguments[arguments.length - 1] instanceof BlockListener listener) {
                        owner = listener;
                    }
                    return method.invoke(chain, arguments);
                });
        wallet.close();
        wallet = SeedWallet.open(heard, TestKeys.SIGNER, BitcoinNetwork.REGTEST, () -> 0, kept.store(),
                TransactionLog.open(table, InstantSource.system(), changed -> { }));
        get(wallet.balance());
    }

    private void assertItStaysInItsBlockWhenToldLate(BlockListener who) throws Exception {
        int height = regtest.tip().height();
        assertThat(table.find(payment.txid()).orElseThrow().height()).isEqualTo(height);

        who.unconfirmed(payment);

        regtest.generate(110, TestMoney.SCRIPT);
        until(() -> get(wallet.utxos()).getFirst().output().confirmations() > 110);
        takeOver();
        assertThat(table.find(payment.txid()).orElseThrow().height()).as("in the list").isEqualTo(height);
    }

    @Test
    void aFormerOwnerTakesNoPaymentOutOfItsBlock() throws Exception {
        assertItStaysInItsBlockWhenToldLate(former);
    }

    @Test
    void norDoesTheOwner() throws Exception {
        assertItStaysInItsBlockWhenToldLate(owner);
    }

    /** ZMQ tells of old transactions when bitcoind gets their blocks once more. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void norIsAnOldPaymentStruckThatIsToldOfAgain(boolean changeIsSpent) throws Exception {
        WalletTransactions.Row listed = table.find(payment.txid()).orElseThrow();
        if (changeIsSpent) {
            get(wallet.send(Wallet.UNNAMED, FUNDING, 100_000, 253));
        }
        wallet.close();
        regtest.generate(144, TestMoney.SCRIPT);
        takeOver();
        takeOver();

        owner.unconfirmed(payment);
        get(wallet.balance());

        assertThat(table.find(payment.txid())).as("in the list").contains(listed);
    }
}
