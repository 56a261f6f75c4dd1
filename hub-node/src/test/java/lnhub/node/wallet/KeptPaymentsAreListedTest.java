package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.WalletTakenOver;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Schema;
import lnhub.persistence.tables.WalletTransactions;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Who does not know whether a payment was made is told to look at the wallet's transactions, and pays again when it is
 * not among them. So all is there that the wallet will publish, whether or not a mempool has ever had it.
 */
@Tag("proof")
class KeptPaymentsAreListedTest extends SeedWalletFixture {
    @TempDir
    private Path folder;
    private HikariDataSource database;
    private WalletTransactions table;
    private final CompletableFuture<Published> answer = new CompletableFuture<>();
    private CompletionStage<Wallet.FundedTransaction> payment;
    private Bytes32 txid;

    @BeforeEach
    void aPaymentIsKeptAndBitcoindDoesNotAnswer() throws Exception {
        database = JournalConfig.dataSource(JournalConfig.h2(folder), 4);
        Schema.migrate(database);
        table = new WalletTransactions(database);
        deposit(500_000);
        CompletableFuture<Bytes> handed = new CompletableFuture<>();
        reopen((Chain) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> {
                    if (!method.getName().equals("publish")) {
                        return method.invoke(chain, arguments);
                    }
                    handed.complete((Bytes) arguments[0]);
                    return answer;
                }));
        payment = wallet.send(Wallet.UNNAMED, FUNDING, 250_000, 253);
        txid = ChainTransaction.parse(get(handed)).txid();
    }

    @AfterEach
    void closeDatabase() {
        database.close();
    }

    private void reopen(Chain on) throws Exception {
        wallet.close();
        wallet = SeedWallet.open(on, TestKeys.SIGNER, BitcoinNetwork.REGTEST, () -> 0, kept.store(),
                TransactionLog.open(table, InstantSource.system(), changed -> { }));
        get(wallet.balance());
    }

    @Test
    void whileBitcoindIsAway() throws Exception {
        assertThat(table.find(txid)).isPresent();
        answer.completeExceptionally(new ChainException(ChainException.Kind.UNREACHABLE, "deliberate"));
        assertThat(table.find(txid)).isPresent();
    }

    @Test
    void afterACrashWhileTheMempoolIsFull() throws Exception {
        // The wallet's own record is written first.
        table.remove(txid);
        regtest.mempoolMinimum(50_000);
        reopen(chain);
        assertThat(table.find(txid)).isPresent();
    }

    /** The successor has read the payment, and publishes it until a block has it. */
    @Test
    void alsoWhatWasRefusedToAnOwnerThatHasBeenReplaced() throws Exception {
        reopen(chain);
        assertThat(table.find(txid)).isPresent();

        answer.complete(new Published.Rejected(Published.Cause.FEE_TOO_LOW, "mempool min fee not met"));
        assertThatThrownBy(() -> get(payment)).hasCauseInstanceOf(WalletTakenOver.class);
        assertThat(get(wallet.balance()).confirmedSat()).as("what the successor has not spent").isZero();
        assertThat(table.find(txid)).as("the payment in the list").isPresent();
    }

    @Test
    void notWhatTheNetworkHasRefused() throws Exception {
        answer.complete(new Published.Rejected(Published.Cause.FEE_TOO_LOW, "mempool min fee not met"));
        balance(500_000, 0, 0);
        assertThat(table.find(txid)).isEmpty();
    }
}
