package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import lnhub.protocol.wallet.Branch;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import lnhub.actors.chain.Block;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Schema;
import lnhub.persistence.tables.WalletTransactions;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The row of a deposit is committed, and the connection breaks before it has said so. */
class DepositWhoseCommitIsUnansweredTest {
    private final AtomicBoolean breaks = new AtomicBoolean();

    @Test
    void isToldToWhoFollowsTheWallet(@TempDir Path folder) throws Exception {
        try (HikariDataSource database = JournalConfig.dataSource(JournalConfig.h2(folder), 4)) {
            Schema.migrate(database);
            List<Bytes32> told = new ArrayList<>();
            WalletTransactions table = new WalletTransactions(
                    proxy(DataSource.class, (self, method, args) -> breaking(database.getConnection())));
            TransactionLog log = TransactionLog.open(table, InstantSource.system(), told::add);
            WalletKeys keys = new WalletKeys(TestKeys.ACCOUNTS);
            ChainTransaction deposit = new ChainTransaction(hash(1), 2,
                    List.of(new ChainTransaction.Input(new OutPoint(hash(99), 0), 0, List.of())),
                    List.of(new TransactionOutput(70_000, keys.takeNext(Branch.EXTERNAL))), 0,
                    Bytes.fromHex("01"));

            log.reading(new Block(10, hash(10), hash(9), 1_010, List.of(deposit)));
            breaks.set(true);
            new WalletLedger(keys, log).confirmed(deposit, 10);
            log.reading(new Block(11, hash(11), hash(10), 1_011, List.of()));

            assertThat(table.find(deposit.txid())).isPresent();
            assertThat(told).contains(deposit.txid());
        }
    }

    private Connection breaking(Connection real) {
        return proxy(Connection.class, (self, method, args) -> {
            Object answer = method.invoke(real, args);
            if (method.getName().equals("commit") && breaks.getAndSet(false)) {
                throw new SQLException("the connection has broken", "08006");
            }
            return answer;
        });
    }

    private <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static Bytes32 hash(int n) {
        return Hashes.sha256(new byte[] {(byte) n});
    }
}
