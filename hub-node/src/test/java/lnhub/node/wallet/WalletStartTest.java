package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import fr.acinq.bitcoin.Transaction;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntPredicate;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.Subscription;
import lnhub.actors.chain.Tip;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.Balance;
import lnhub.node.bitcoind.BitcoindChain;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.EmbeddedChainTest;
import lnhub.node.bitcoind.TestMoney;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.sandbox.chain.RegtestServer;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How much of the chain a wallet of our own seed reads before it answers: claims wait for it. */
class WalletStartTest {
    private static final Instant FIRST = Instant.parse("2026-03-01T00:00:00Z");

    private final MemoryWalletStore kept = new MemoryWalletStore();
    private final List<Integer> beginnings = new ArrayList<>();
    private Instant now = FIRST;
    private final RegtestChain regtest = RegtestChain.inMemory(() -> now);
    private RegtestServer server;
    private BitcoindChain chain;
    private Wallet wallet;
    private Instant born = FIRST;
    WalletFault fault = WalletFault.NONE;

    @BeforeEach
    void start() throws Exception {
        regtest.generate(101, TestMoney.SCRIPT);
        server = RegtestServer.start(regtest, 0, "user", "secret");
        chain = new BitcoindChain(
                EmbeddedChainTest.config(server, BitcoindConfig.Credentials.of("user", "secret")));
    }

    @AfterEach
    void stop() {
        if (wallet != null) {
            wallet.close();
        }
        chain.close();
        server.close();
    }

    /** Notes from which block on the chain is read. */
    private void open() {
        InvocationHandler noting = (proxy, method, arguments) -> {
            if (method.getName().equals("subscribe")) {
                beginnings.add((Integer) arguments[0]);
            } else if (method.getName().equals("resume")) {
                beginnings.add(((Tip) arguments[0]).height() + 1);
            }
            return method.invoke(chain, arguments);
        };
        wallet = fault.open((Chain) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {Chain.class}, noting), () -> BirthHeight.of(chain, born), kept.store());
    }

    private static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    private void hasConfirmed(long sat) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        Balance balance = get(wallet.balance());
        while (balance.confirmedSat() != sat && System.nanoTime() < end) {
            balance = get(wallet.balance());
        }
        assertThat(balance).isEqualTo(new Balance(sat, 0, 0, 0));
    }

    private void deposit(long sat) throws Exception {
        Transaction reward = regtest.nodeAt(regtest.tip().height() - 100).orElseThrow().block().tx.getFirst();
        long changeSat = reward.txOut.getFirst().amount.toLong() - sat - 1_000;
        regtest.submit(TestMoney.spend(reward,
                TestMoney.pay(sat, wallet.scriptOf(get(wallet.closingAddress()))), TestMoney.pay(changeSat)));
        regtest.generate(1, TestMoney.SCRIPT);
    }

    @Tag("proof")
    @Test
    void itBeginsHoursBeforeTheLastBlockAndHasTheSameCoins() throws Exception {
        open();
        deposit(500_000);
        regtest.generate(300, TestMoney.SCRIPT);
        deposit(70_000);
        hasConfirmed(570_000);
        wallet.close();
        regtest.generate(200, TestMoney.SCRIPT);
        open();
        hasConfirmed(570_000);
        int tip = 101 + 1 + 300 + 1;
        assertThat(beginnings).hasSize(2).startsWith(0);
        assertThat(beginnings.getLast()).as("where it reads on").isBetween(tip - 100 - 6, tip - 99);
    }

    /** What was spent in a block that is abandoned while the wallet is closed is there again. */
    @Tag("proof")
    @Test
    void whatHappensToTheLastBlocksMeanwhileIsSeen() throws Exception {
        open();
        deposit(500_000);
        regtest.generate(300, TestMoney.SCRIPT);
        hasConfirmed(500_000);
        long feeSat = get(wallet.send(Wallet.UNNAMED, TestMoney.SCRIPT, 400_000, 253)).feeSat();
        Bytes32 spent = regtest.generate(1, TestMoney.SCRIPT).getFirst();
        hasConfirmed(100_000 - feeSat);
        get(wallet.newAddress());
        wallet.close();
        regtest.invalidate(spent);
        open();
        assertThat(get(wallet.balance()).confirmedSat()).isZero();
        regtest.generate(2, TestMoney.SCRIPT);
        hasConfirmed(100_000 - feeSat);
    }

    @Test
    void aNewSeedLooksAtNoOldBlock() {
        now = FIRST.plus(Duration.ofDays(10));
        regtest.generate(60, TestMoney.SCRIPT);
        assertThat(BirthHeight.of(chain, Instant.EPOCH)).isZero();
        assertThat(BirthHeight.of(chain, FIRST)).isZero();
        assertThat(BirthHeight.of(chain, now)).isEqualTo(101);
        assertThat(BirthHeight.of(chain, now.plus(Duration.ofDays(3)))).isEqualTo(161);
    }

    /** Who brings a seed back has all blocks since its day, and need not have as many again before it. */
    @Test
    void theBirthdayIsFoundWhereOlderBlocksArePruned() {
        now = FIRST.plus(Duration.ofDays(10));
        regtest.generate(70, TestMoney.SCRIPT);
        assertThat(BirthHeight.of(prunedBelow(40), now)).isEqualTo(101);
        assertThat(BirthHeight.of(prunedBelow(90), now)).isEqualTo(101);
        assertThat(BirthHeight.of(prunedBelow(101), now)).isEqualTo(101);
        // The first block that is left is no birthday: coins before it would be missed for good.
        assertThatThrownBy(() -> BirthHeight.of(prunedBelow(120), now)).hasMessage("pruned");
    }

    @Test
    void aBlockThatCouldNotBeReadOnceIsNoBirthday() {
        now = FIRST.plus(Duration.ofDays(10));
        regtest.generate(70, TestMoney.SCRIPT);
        AtomicBoolean first = new AtomicBoolean(true);
        Chain failing = lacking(height -> first.getAndSet(false));
        assertThatThrownBy(() -> BirthHeight.of(failing, now)).hasMessageContaining("looked for again");
        assertThat(BirthHeight.of(failing, now)).isEqualTo(101);
    }

    private Chain prunedBelow(int height) {
        return lacking(asked -> asked < height);
    }

    private Chain lacking(IntPredicate isMissing) {
        InvocationHandler pruning = (proxy, method, arguments) ->
                method.getName().equals("block") && isMissing.test((Integer) arguments[0])
                        ? CompletableFuture.failedFuture(
                                new ChainException(ChainException.Kind.UNKNOWN_BLOCK, "pruned"))
                        : method.invoke(chain, arguments);
        return (Chain) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Chain.class}, pruning);
    }

    @Test
    void theFirstReadingBeginsAtTheBirthday() {
        now = FIRST.plus(Duration.ofDays(10));
        regtest.generate(60, TestMoney.SCRIPT);
        born = now;
        open();
        assertThat(beginnings).as("where it begins").containsExactly(101);
    }

    /** A bitcoind that prunes may not have the blocks any more: what is claimed on chain has to go somewhere. */
    @Test
    void itSaysWhereChannelsCloseToBeforeItHasReadTheChain() {
        InvocationHandler silent = (proxy, method, arguments) -> (Subscription) () -> { };
        wallet = SeedWallet.open((Chain) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {Chain.class}, silent), TestKeys.SIGNER, BitcoinNetwork.REGTEST, () -> 0,
                kept.store());
        assertThat(wallet.balance().toCompletableFuture()).isNotDone();
        assertThat(wallet.closingScript().toCompletableFuture()).isCompleted();
    }
}
