package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import lnhub.actors.chain.Block;
import lnhub.protocol.wallet.Branch;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Schema;
import lnhub.persistence.tables.WalletTransactions;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What people are shown of the wallet's transactions follows what the wallet knows of them. */
class TransactionLogTest {
    private static final Bytes FOREIGN = Bytes.fromHex("0014" + "ab".repeat(20));
    private static final OutPoint STRANGE = new OutPoint(hash(99), 0);

    @TempDir
    private Path folder;
    private HikariDataSource database;
    private WalletTransactions table;
    private WalletLedger ledger;
    private TransactionLog log;
    private WalletKeys keys;
    private final List<Bytes32> changed = new ArrayList<>();

    @BeforeEach
    void start() throws Exception {
        database = JournalConfig.dataSource(JournalConfig.h2(folder), 4);
        Schema.migrate(database);
        table = new WalletTransactions(database);
        log = TransactionLog.open(table, () -> Instant.ofEpochSecond(77), changed::add);
        keys = new WalletKeys(TestKeys.ACCOUNTS);
        ledger = new WalletLedger(keys, log);
    }

    @AfterEach
    void stop() {
        database.close();
    }

    private static Bytes32 hash(int n) {
        return Hashes.sha256(new byte[] {(byte) n});
    }

    private static ChainTransaction tx(int n, OutPoint spent, TransactionOutput... outputs) {
        return new ChainTransaction(hash(n), 2, List.of(new ChainTransaction.Input(spent, 0, List.of())),
                Stream.of(outputs).toList(), 0, Bytes.wrap(new byte[] {(byte) n}));
    }

    private static TransactionOutput pay(long sat, Bytes script) {
        return new TransactionOutput(sat, script);
    }

    private void mine(int height, ChainTransaction... transactions) {
        log.reading(new Block(height, hash(height), hash(height - 1), 1_000 + height, List.of(transactions)));
        Stream.of(transactions).forEach(each -> ledger.confirmed(each, height));
    }

    private List<WalletTransactions.Row> rows() throws Exception {
        return table.page(0, 1_000, true, 0, 10);
    }

    @Test
    void tellsWhatThePaymentsOfTheWalletCost() throws Exception {
        mine(10, tx(1, STRANGE, pay(5_000, FOREIGN), pay(70_000, keys.takeNext(Branch.EXTERNAL))),
                tx(2, STRANGE, pay(5_000, FOREIGN)));
        ChainTransaction payment = tx(3, new OutPoint(hash(1), 1), pay(20_000, FOREIGN),
                pay(49_000, keys.takeNext(Branch.INTERNAL)));
        ledger.unconfirmed(payment);
        assertThat(rows()).extracting(WalletTransactions.Row::timeS).containsExactly(1_010L, 77L);
        mine(11, payment);
        assertThat(rows()).extracting(WalletTransactions.Row::amountSat).containsExactly(70_000L, -21_000L);
        assertThat(rows()).extracting(WalletTransactions.Row::feeSat).containsExactly(0L, 1_000L);
        assertThat(rows().getLast().ourInputs().get(0)).isTrue();
        assertThat(rows().getLast().ourOutputs().get(0)).isFalse();
        assertThat(rows().getLast().blockHash()).isEqualTo(hash(11));
        ledger.disconnected(payment);
        assertThat(rows().getLast().height()).isEqualTo(WalletTransactions.UNCONFIRMED);
        assertThat(changed).as("seen, mined, undone").containsExactly(hash(1), hash(3), hash(3), hash(3));
    }

    @Test
    void whatWillNeverConfirmIsTakenOut() throws Exception {
        Bytes script = keys.takeNext(Branch.CLOSING);
        ledger.unconfirmed(tx(1, STRANGE, pay(900, script)));
        assertThat(rows()).singleElement().satisfies(row -> assertThat(row.claim()).isTrue());
        ledger.unconfirmed(tx(2, STRANGE, pay(800, script)));
        ledger.forget(hash(1));
        assertThat(rows()).extracting(WalletTransactions.Row::txid).containsExactly(hash(2));
    }

    /** The wallet shows its payments anew with each block, also in the moment in which it gives one up. */
    @Test
    void aPaymentStaysAsItWasListedThoughItIsSeenAgainWithoutItsCoin() throws Exception {
        ChainTransaction deposit = tx(1, STRANGE,
                new TransactionOutput(500_000, keys.takeNext(Branch.EXTERNAL)));
        ChainTransaction payment = tx(2, deposit.outPoint(0), new TransactionOutput(300_000, FOREIGN),
                new TransactionOutput(199_000, keys.takeNext(Branch.INTERNAL)));
        ledger.unconfirmed(deposit);
        ledger.unconfirmed(payment);
        ledger.thrownOut(deposit.txid());

        ledger.unconfirmed(payment);
        ledger.thrownOut(payment.txid());

        assertThat(table.find(payment.txid()).map(WalletTransactions.Row::amountSat)).hasValue(-301_000L);
    }
}
