package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.Script;
import fr.acinq.bitcoin.Transaction;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Wallet.Balance;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.node.bitcoind.BitcoindChain;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.EmbeddedChainTest;
import lnhub.node.bitcoind.TestMoney;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.sandbox.chain.RegtestServer;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** The wallet over the embedded chain; whatever it signs is judged by bitcoin-kmp's interpreter there. */
abstract class SeedWalletFixture {
    /** A funding output as BOLT 3 has it: P2WSH. */
    static final Bytes FUNDING = TestMoney.script(Script.pay2wsh(new byte[] {0x51}));

    final MemoryWalletStore kept = new MemoryWalletStore();
    final RegtestChain regtest = RegtestChain.inMemory(InstantSource.system());
    private RegtestServer server;
    Chain chain;
    SeedWallet wallet;

    @BeforeEach
    void start() throws Exception {
        regtest.generate(101, TestMoney.SCRIPT);
        server = RegtestServer.start(regtest, 0, "user", "secret");
        chain = new BitcoindChain(
                EmbeddedChainTest.config(server, BitcoindConfig.Credentials.of("user", "secret")));
        wallet = open();
    }

    @AfterEach
    void stop() {
        wallet.close();
        chain.close();
        server.close();
    }

    SeedWallet open() {
        return ManualSweeper.seedWallet(chain, kept.store());
    }

    void restart() {
        wallet.close();
        wallet = open();
    }

    static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    /** Asks until the wallet, which follows the chain in its own time, has got there. */
    Balance balance(Predicate<Balance> reached) throws Exception {
        until(() -> reached.test(get(wallet.balance())));
        return get(wallet.balance());
    }

    void until(Callable<Boolean> reached) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!reached.call()) {
            assertThat(System.nanoTime()).as("the wallet shows %s", get(wallet.balance())).isLessThan(end);
        }
    }

    Balance balance(long confirmedSat, long unconfirmedSat, long lockedSat) throws Exception {
        Balance expected = new Balance(confirmedSat, unconfirmedSat, lockedSat, 0);
        return balance(expected::equals);
    }

    /** Pays the wallet from the test's own coins, each a transaction of its own, and confirms it. */
    void deposit(long... amountsSat) throws Exception {
        long before = get(wallet.balance()).confirmedSat();
        long sum = before;
        for (int i = 0; i < amountsSat.length; i++) {
            Transaction reward = regtest.nodeAt(regtest.tip().height() - 100).orElseThrow().block().tx.getFirst();
            long changeSat = reward.txOut.getFirst().amount.toLong() - amountsSat[i] - 1_000;
            regtest.submit(TestMoney.spend(reward, TestMoney.pay(amountsSat[i], get(wallet.closingScript())),
                    TestMoney.pay(changeSat)));
            regtest.generate(1, TestMoney.SCRIPT);
            sum += amountsSat[i];
        }
        balance(sum, 0, 0);
    }

    Set<OutPoint> inputs(FundedTransaction funded) {
        Set<OutPoint> inputs = new HashSet<>();
        ChainTransaction.parse(funded.signedTx()).inputs()
                .forEach(input -> inputs.add(input.outPoint()));
        return inputs;
    }

    /** The chain accepts it, it pays what was asked, and its fee rate is what was asked, or hardly above. */
    Transaction check(FundedTransaction funded, Bytes script, long amountSat, int feeratePerKw) {
        Transaction tx = Transaction.read(funded.signedTx().toArray());
        assertThat(regtest.submit(funded.signedTx())).isEqualTo(funded.txid());
        var paid = tx.txOut.get(funded.outputIndex());
        assertThat(paid.amount.toLong()).isEqualTo(amountSat);
        assertThat(paid.publicKeyScript.toByteArray()).isEqualTo(script.toArray());
        long feeSat = regtest.unconfirmed(tx.txid).orElseThrow().feeSat();
        assertThat(feeSat).isEqualTo(funded.feeSat());
        long floorSat = Math.ceilDiv((long) tx.weight() * feeratePerKw, 1_000L);
        long slackSat = tx.txIn.size() * 3L * feeratePerKw / 1_000 + 2;
        if (tx.txOut.size() > 1) {
            assertThat(feeSat).isBetween(floorSat, floorSat + slackSat);
        } else {
            assertThat(feeSat).isBetween(floorSat, floorSat + slackSat + 294 + 124L * feeratePerKw / 1_000);
        }
        return tx;
    }
}
