package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import fr.acinq.bitcoin.Transaction;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.InstantSource;
import javax.sql.DataSource;
import lnhub.actors.chain.BlockListener;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Wallet.Balance;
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

/** The block of an old coin is never read again: a wallet that once takes it for unconfirmed has lost it for good. */
@Tag("proof")
class OldCoinsTest extends SeedWalletFixture {
    private static final long COIN_SAT = 50_000_000;

    @TempDir
    private Path folder;
    private HikariDataSource database;
    private volatile boolean databaseIsAway;
    private BlockListener follower;
    private ChainTransaction deposit;

    @BeforeEach
    void aDepositWaits() throws Exception {
        database = JournalConfig.dataSource(JournalConfig.h2(folder), 4);
        Schema.migrate(database);
        reopen();
        Transaction reward = regtest.nodeAt(1).orElseThrow().block().tx.getFirst();
        Transaction tx = TestMoney.spend(reward, TestMoney.pay(COIN_SAT, wallet.scriptOf(get(wallet.newAddress()))),
                TestMoney.pay(reward.txOut.getFirst().amount.toLong() - COIN_SAT - 1_000));
        deposit = ChainTransaction.parse(TestMoney.raw(tx));
        regtest.submit(tx);
        balance(0, COIN_SAT, 0);
    }

    @AfterEach
    void closeDatabase() {
        database.close();
    }

    private <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, handler));
    }

    private void reopen() throws Exception {
        wallet.close();
        DataSource tables = proxy(DataSource.class, (proxy, method, arguments) -> {
            if (databaseIsAway) {
                throw new SQLException("deliberate");
            }
            return method.invoke(database, arguments);
        });
        Chain followed = proxy(Chain.class, (proxy, method, arguments) -> {
            if (method.getName().equals("resume")) {
                follower = (BlockListener) arguments[1];
            }
            return method.invoke(chain, arguments);
        });
        wallet = SeedWallet.open(followed, TestKeys.SIGNER, BitcoinNetwork.REGTEST, () -> 0, kept.store(),
                TransactionLog.open(new WalletTransactions(tables), InstantSource.system(), changed -> { }));
        get(wallet.balance());
    }

    /** The first start reads all of it before it answers, the second begins behind the deposit. */
    private void aDayPassesAndItStartsAgain() throws Exception {
        wallet.close();
        regtest.generate(144, TestMoney.SCRIPT);
        reopen();
        reopen();
    }

    private void hasItsCoinAlsoLater() throws Exception {
        // Stores what it knows.
        get(wallet.newAddress());
        reopen();
        assertThat(get(wallet.balance())).isEqualTo(new Balance(COIN_SAT, 0, 0, 0));
    }

    @Test
    void oneThatCameWhileTheDatabaseWasAwayStays() throws Exception {
        databaseIsAway = true;
        regtest.generate(1, TestMoney.SCRIPT);
        balance(COIN_SAT, 0, 0);
        databaseIsAway = false;
        regtest.generate(144, TestMoney.SCRIPT);
        until(() -> get(wallet.utxos()).getFirst().output().confirmations() == 145);
        reopen();

        hasItsCoinAlsoLater();
    }

    /** ZMQ tells of transactions in blocks as of those in the mempool, also when bitcoind gets old ones again. */
    @Test
    void oneWhoseTransactionIsToldOfAgainStays() throws Exception {
        aDayPassesAndItStartsAgain();

        follower.unconfirmed(deposit);

        hasItsCoinAlsoLater();
    }
}
