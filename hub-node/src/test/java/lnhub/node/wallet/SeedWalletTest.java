package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import fr.acinq.bitcoin.Transaction;
import lnhub.protocol.wallet.Branch;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.actors.chain.WalletTakenOver;
import lnhub.node.bitcoind.TestMoney;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Schema;
import lnhub.persistence.tables.WalletTransactions;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the wallet counts its coins, and funds channels with them. */
@Tag("proof")
class SeedWalletTest extends SeedWalletFixture {
    private static final long REWARD_SAT = 5_000_000_000L;

    @Test
    void receivesAndCountsMaturity() throws Exception {
        String address = get(wallet.newAddress());
        assertThat(address).startsWith("bcrt1q");
        regtest.generate(1, wallet.scriptOf(address));
        balance(0, REWARD_SAT, 0);
        assertThatThrownBy(() -> get(wallet.fund(FUNDING, 100_000, 253)))
                .hasCauseInstanceOf(InsufficientFunds.class);
        regtest.generate(99, TestMoney.SCRIPT);
        balance(REWARD_SAT, 0, 0);
        check(get(wallet.fund(FUNDING, 100_000, 253)), FUNDING, 100_000, 253);
    }

    @Test
    void fundsLocksAndConfirms() throws Exception {
        deposit(1_000_000, 300_000, 200_000);
        FundedTransaction first = get(wallet.fund(FUNDING, 150_000, 1_000));
        balance(1_300_000, 0, 200_000);
        FundedTransaction second = get(wallet.fund(FUNDING, 150_000, 1_000));
        assertThat(inputs(first)).doesNotContainAnyElementsOf(inputs(second));
        Transaction tx = check(first, FUNDING, 150_000, 1_000);
        assertThat(tx.txIn.getFirst().sequence).isEqualTo(0xFFFFFFFDL);
        check(second, FUNDING, 150_000, 1_000);
        regtest.generate(1, TestMoney.SCRIPT);
        balance(1_500_000 - 300_000 - first.feeSat() - second.feeSat(), 0, 0);
        assertThat(chain.unspentOutput(new OutPoint(first.txid(), first.outputIndex())).toCompletableFuture().join())
                .isPresent();
    }

    @Test
    void combinesCoinsWhenNoneSufficesAndDropsDust() throws Exception {
        deposit(100_000, 200_000, 300_000);
        FundedTransaction funded = get(wallet.fund(FUNDING, 450_000, 2_500));
        assertThat(inputs(funded)).hasSize(2);
        check(funded, FUNDING, 450_000, 2_500);
        FundedTransaction withoutChange = get(wallet.fund(FUNDING, 100_000 - 500, 1_000));
        assertThat(check(withoutChange, FUNDING, 99_500, 1_000).txOut).hasSize(1);
        assertThat(withoutChange.feeSat()).isEqualTo(500);
    }

    @Test
    void givesCoinsBackWhenReleased() throws Exception {
        deposit(500_000);
        FundedTransaction funded = get(wallet.fund(FUNDING, 400_000, 253));
        assertThat(get(wallet.unseen())).containsExactly(funded);
        assertThatThrownBy(() -> get(wallet.fund(FUNDING, 400_000, 253)))
                .isInstanceOf(ExecutionException.class)
                .cause().isInstanceOfSatisfying(InsufficientFunds.class,
                        failed -> assertThat(failed.availableSat()).isZero());
        get(wallet.release(funded.txid()));
        get(wallet.release(Bytes32.ZEROES));
        balance(500_000, 0, 0);
        check(get(wallet.fund(FUNDING, 400_000, 253)), FUNDING, 400_000, 253);
    }

    @Test
    void keepsWhatIsReservedOverARestart() throws Exception {
        deposit(500_000, 600_000);
        FundedTransaction funded = get(wallet.fund(FUNDING, 400_000, 253));
        String address = get(wallet.newAddress());
        restart();
        balance(600_000, 0, 500_000);
        FundedTransaction other = get(wallet.fund(FUNDING, 500_000, 253));
        assertThat(inputs(other)).doesNotContainAnyElementsOf(inputs(funded));
        assertThat(get(wallet.newAddress())).isNotEqualTo(address);
        check(funded, FUNDING, 400_000, 253);
        assertThat(get(wallet.unseen())).contains(other);
        regtest.generate(7, TestMoney.SCRIPT);
        long changeSat = 100_000 - funded.feeSat();
        balance(changeSat, 0, 600_000);
        until(() -> get(wallet.utxos()).stream().anyMatch(coin -> coin.output().confirmations() == 7));
        assertThat(get(wallet.unseen())).containsExactly(other);
        assertThat(kept.text()).doesNotContain(funded.signedTx().toHex());
    }

    @Test
    void neverHandsOutAKeyTwice() throws Exception {
        Set<String> seen = new HashSet<>();
        for (int restart = 0; restart < 3; restart++) {
            for (int i = 0; i < 5; i++) {
                assertThat(seen.add(get(wallet.newAddress()))).isTrue();
                assertThat(seen.add(get(wallet.closingScript()).toHex())).isTrue();
            }
            restart();
        }
        regtest.generate(1, wallet.scriptOf(get(wallet.newAddress())));
        balance(0, REWARD_SAT, 0);
        wallet.close();
        kept.delete();
        wallet = open();
        balance(0, REWARD_SAT, 0);
        assertThat(seen).doesNotContain(get(wallet.newAddress()));
    }

    /** A shop asks for an address for each invoice on chain, and most of those are paid over Lightning, or never. */
    @Test
    void findsWhatWasPaidAfterMoreThanAWindowOfAddressesThatWereNot() throws Exception {
        String address = "";
        for (int i = 0; i < SeedWallet.RECOVERY_WINDOW + 20; i++) {
            address = get(wallet.newAddress());
        }
        regtest.generate(1, wallet.scriptOf(address));
        balance(0, REWARD_SAT, 0);
        wallet.close();
        kept.delete();
        wallet = open();
        balance(0, REWARD_SAT, 0);
    }

    /** The address with that number is the only one that is paid. Each block that is read adds one to the window. */
    @ParameterizedTest
    @CsvSource({"1200, 2500, true", "2500, 2500, true", "4000, 2500, false", "4000, 4000, true"})
    void aRestoreLooksAsFarAsItsWindow(int number, int window, boolean found, @TempDir Path tables) throws Exception {
        WalletKeys keys = new WalletKeys(TestKeys.ACCOUNTS);
        keys.advance(Branch.EXTERNAL, number - 1);
        wallet.close();
        kept.delete();
        regtest.generate(1, keys.takeNext(Branch.EXTERNAL));
        try (HikariDataSource database = JournalConfig.dataSource(JournalConfig.h2(tables), 2)) {
            Schema.migrate(database);
            wallet = SeedWallet.open(chain, TestKeys.SIGNER, BitcoinNetwork.REGTEST,
                    () -> 0, kept.store(),
                    TransactionLog.open(new WalletTransactions(database), InstantSource.system(), _ -> { }), window);

            assertThat(get(wallet.utxos())).hasSize(found ? 1 : 0);
        }
    }

    /** Reading the chain takes hours, in which the process may end or another one take the wallet over. */
    @Test
    void findsItAlsoWhenTheRecoveryIsInterrupted() throws Exception {
        String address = "";
        for (int i = 0; i < SeedWallet.RECOVERY_WINDOW + 150; i++) {
            address = get(wallet.newAddress());
        }
        wallet.close();
        kept.delete();
        regtest.generate(100, TestMoney.SCRIPT);
        SeedCoins first = new SeedCoins(TestKeys.ACCOUNTS, kept.store(), LedgerListener.NOBODY);
        for (int height = 0; height <= regtest.tip().height(); height++) {
            first.connect(get(chain.block(height)).orElseThrow(), false);
        }
        regtest.generate(1, wallet.scriptOf(address));
        wallet = open();
        assertThat(get(wallet.utxos())).extracting(coin -> coin.address()).containsExactly(address);
    }

    /** With the reserve of a hundred channels the change is a hundred coins. A peer agrees, and then never signs. */
    @Test
    void findsItsChangeAfterOpeningsThatCameToNothing() throws Exception {
        deposit(10_000_000);
        wallet.feeReserve(() -> 5_000_000);
        for (int i = 0; i < 10; i++) {
            get(wallet.release(get(wallet.fund(FUNDING, 1_000_000, 253)).txid()));
        }
        FundedTransaction funded = get(wallet.fund(FUNDING, 1_000_000, 253));
        regtest.submit(funded.signedTx());
        regtest.generate(1, TestMoney.SCRIPT);
        wallet.close();
        kept.delete();
        wallet = open();
        assertThat(get(wallet.balance()).confirmedSat()).isEqualTo(9_000_000 - funded.feeSat());
    }

    /** An operator tries again after a restart; in a cluster the wallet moves with each process that ends. */
    @Test
    void findsItsChangeAlsoWhereEachOfThoseWasFollowedByARestart() throws Exception {
        deposit(10_000_000);
        for (int i = 0; i < 10; i++) {
            wallet.feeReserve(() -> 5_000_000);
            get(wallet.release(get(wallet.fund(FUNDING, 1_000_000, 253)).txid()));
            restart();
        }
        FundedTransaction funded = get(wallet.fund(FUNDING, 1_000_000, 253));
        regtest.submit(funded.signedTx());
        regtest.generate(1, TestMoney.SCRIPT);

        wallet.close();
        kept.delete();
        wallet = open();

        assertThat(get(wallet.balance()).confirmedSat()).isEqualTo(9_000_000 - funded.feeSat());
    }

    /** Each of them would split a hundred coins off its change, and blocks take them in any order. */
    @Test
    void findsItsChangeAfterManyOpeningsAtOnce() throws Exception {
        long[] coinsSat = new long[13];
        Arrays.fill(coinsSat, 10_000_000);
        deposit(coinsSat);
        wallet.feeReserve(() -> 5_000_000);
        List<FundedTransaction> openings = new ArrayList<>();
        while (openings.size() < coinsSat.length) {
            openings.add(get(wallet.fund(FUNDING, 1_000_000, 253)));
        }
        for (FundedTransaction opening : openings.reversed()) {
            regtest.submit(opening.signedTx());
            regtest.generate(1, TestMoney.SCRIPT);
        }
        wallet.close();
        kept.delete();
        wallet = open();
        assertThat(get(wallet.balance()).confirmedSat())
                .isEqualTo(openings.stream().mapToLong(opening -> 9_000_000 - opening.feeSat()).sum());
    }

    @Test
    void paysChangeToNoKeyTwice() throws Exception {
        deposit(500_000, 500_000, 500_000, 500_000);
        FundedTransaction buried = get(wallet.fund(FUNDING, 400_000, 253));
        regtest.submit(buried.signedTx());
        regtest.generate(ReservedCoins.BURIED, TestMoney.SCRIPT);
        until(() -> get(wallet.utxos()).stream().anyMatch(coin -> coin.output().outPoint().txid().equals(buried.txid())
                && coin.output().confirmations() == ReservedCoins.BURIED));
        FundedTransaction first = get(wallet.fund(FUNDING, 400_000, 253));
        FundedTransaction second = get(wallet.fund(FUNDING, 400_000, 253));
        restart();
        assertThat(List.of(buried, first, second, get(wallet.fund(FUNDING, 400_000, 253))))
                .map(made -> Transaction.read(made.signedTx().toArray()).txOut.get(1 - made.outputIndex()))
                .map(change -> change.publicKeyScript).doesNotHaveDuplicates();
    }

    @Test
    void spendsNoCoinThatTheMempoolSpendsEvenWithoutItsStore() throws Exception {
        deposit(500_000, 600_000);
        FundedTransaction funded = get(wallet.fund(FUNDING, 400_000, 253));
        regtest.submit(funded.signedTx());
        wallet.close();
        kept.delete();
        wallet = open();
        FundedTransaction other = get(wallet.fund(FUNDING, 400_000, 253));
        assertThat(inputs(other)).doesNotContainAnyElementsOf(inputs(funded));
        check(other, FUNDING, 400_000, 253);
    }

    @Test
    void followsReorganisations() throws Exception {
        deposit(500_000);
        FundedTransaction funded = get(wallet.fund(FUNDING, 400_000, 253));
        regtest.submit(funded.signedTx());
        Bytes32 block = regtest.generate(1, TestMoney.SCRIPT).getFirst();
        long changeSat = 100_000 - funded.feeSat();
        balance(changeSat, 0, 0);
        regtest.invalidate(block);
        balance(0, changeSat, 0);
        regtest.generate(2, TestMoney.SCRIPT);
        balance(changeSat, 0, 0);
    }

    @Test
    void reservesNothingThatIsNotStored() throws Exception {
        deposit(500_000);
        kept.refuse(true);
        assertThatThrownBy(() -> get(wallet.fund(FUNDING, 400_000, 253)))
                .hasCauseInstanceOf(UncheckedIOException.class);
        assertThatThrownBy(() -> get(wallet.newAddress())).hasCauseInstanceOf(UncheckedIOException.class);
        assertThat(get(wallet.unseen())).isEmpty();
        balance(500_000, 0, 0);
        kept.refuse(false);
        check(get(wallet.fund(FUNDING, 400_000, 253)), FUNDING, 400_000, 253);
    }

    @Test
    void doesNotTakeADamagedOrForeignStoreForAnEmptyOne() throws Exception {
        get(wallet.newAddress());
        wallet.close();
        assertThatThrownBy(() -> SeedWallet.open(
                chain, WalletSigner.local(TestKeys.SEED, true), BitcoinNetwork.REGTEST, () -> 0, kept.store()))
                .isInstanceOf(UncheckedIOException.class).hasRootCauseMessage("it belongs to another account key");
        for (String damaged : List.of("", "{", "{\"version\":2}", "[]")) {
            kept.put(damaged);
            assertThatThrownBy(this::open).isInstanceOf(UncheckedIOException.class);
        }
        kept.delete();
        wallet = open();
    }

    @Test
    void fundsFromManyThreadsWithoutSharingACoin() throws Exception {
        long[] amounts = new long[8];
        Arrays.fill(amounts, 300_000);
        deposit(amounts);
        List<CompletionStage<FundedTransaction>> asked = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            asked.add(wallet.fund(FUNDING, 200_000 + i, 1_000));
        }
        Set<OutPoint> spent = new HashSet<>();
        for (int i = 0; i < 8; i++) {
            FundedTransaction funded = get(asked.get(i));
            inputs(funded).forEach(input -> assertThat(spent.add(input)).isTrue());
            check(funded, FUNDING, 200_000 + i, 1_000);
        }
        assertThat(spent).hasSize(8);
    }

    @Test
    void aLateOwnerHandsOutNothingAndSaysSo() throws Exception {
        deposit(500_000, 600_000);
        CompletableFuture<Void> told = new CompletableFuture<>();
        wallet.close();
        wallet = SeedWallet.open(chain, TestKeys.SIGNER, BitcoinNetwork.REGTEST, () -> 0,
                kept.store(() -> told.complete(null)));
        SeedWallet late = wallet;
        balance(1_100_000, 0, 0);
        wallet = open();
        FundedTransaction funded = get(wallet.fund(FUNDING, 550_000, 253));
        assertThatThrownBy(() -> get(late.fund(FUNDING, 550_000, 253))).hasCauseInstanceOf(WalletTakenOver.class);
        get(told);
        int published = regtest.unconfirmed().size();
        assertThatThrownBy(() -> get(late.send(Wallet.UNNAMED, FUNDING, 100_000, 253)))
                .hasCauseInstanceOf(WalletTakenOver.class);
        assertThatThrownBy(() -> get(late.newAddress())).hasCauseInstanceOf(WalletTakenOver.class);
        assertThat(regtest.unconfirmed()).hasSize(published);
        late.close();
        restart();
        assertThat(get(wallet.unseen())).containsExactly(funded);
    }
}
