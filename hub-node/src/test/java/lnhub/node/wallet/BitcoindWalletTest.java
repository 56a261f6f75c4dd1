package lnhub.node.wallet;

import static lnhub.node.wallet.ManualSweeper.keepOnly;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import fr.acinq.bitcoin.Transaction;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.actors.chain.WalletTakenOver;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.BitcoindRpc;
import lnhub.node.bitcoind.RealBitcoind;
import lnhub.node.bitcoind.Recording;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A wallet of a real bitcoind. */
@Tag("proof")
class BitcoindWalletTest extends WalletLeasesContract {
    private static final String NAME = "hub";

    private RealBitcoind bitcoind;

    @Override
    BitcoindConfig node() throws IOException {
        if (bitcoind == null) {
            bitcoind = RealBitcoind.start();
        }
        return bitcoind.config();
    }

    @Override
    Wallet open(Chain on, MemoryWalletStore kept) throws Exception {
        return BitcoindWallet.open(on, bitcoind.config(), NAME, kept.store(), ManualSweeper.NEVER);
    }

    @AfterEach
    void stop() throws IOException {
        if (bitcoind != null) {
            bitcoind.close();
        }
    }

    private Set<OutPoint> locked() throws InterruptedException {
        try (BitcoindWalletRpc own = new BitcoindWalletRpc(bitcoind.config(), NAME)) {
            return own.locked();
        }
    }

    @Test
    void locksSurviveARestartOfBitcoind() throws Exception {
        deposit(500_000);
        FundedTransaction funded = get(wallet.fund(FUNDING, 400_000, 253));
        deposit(600_000);
        disconnect();
        bitcoind.stop();
        bitcoind.startAgain();
        assertThat(locked()).isEqualTo(inputs(funded));
        connect();
        wallet = open(chain, kept);
        assertThat(get(wallet.unseen())).containsExactly(funded);
        assertThat(inputs(get(wallet.fund(FUNDING, 400_000, 253)))).doesNotContainAnyElementsOf(inputs(funded));
    }

    /** As after a crash between locking and writing, or the other way round. */
    @Test
    void locksAreMadeWhatTheStoreSays() throws Exception {
        deposit(500_000);
        FundedTransaction funded = get(wallet.fund(FUNDING, 400_000, 253));
        deposit(600_000);
        Set<OutPoint> reserved = inputs(funded);
        Set<OutPoint> free = Set.copyOf(get(wallet.utxos()).stream().filter(coin -> !coin.locked())
                .map(coin -> coin.output().outPoint()).toList());
        try (BitcoindWalletRpc own = new BitcoindWalletRpc(bitcoind.config(), NAME)) {
            own.unlock(reserved);
            own.lock(free);
        }
        restart();
        assertThat(locked()).isEqualTo(reserved);
    }

    /** A process that does not know yet that it is not the owner takes locks away that it knows nothing of. */
    @Test
    void whatIsReservedIsNotReservedAgainWhenItsLockIsGone() throws Exception {
        // More than are needed: how many of them pay is bitcoind's affair.
        deposit(500_000, 500_000, 500_000, 500_000, 500_000, 500_000);
        Set<OutPoint> reserved = inputs(get(wallet.fund(FUNDING, 400_000, 253)));
        try (BitcoindWalletRpc own = new BitcoindWalletRpc(bitcoind.config(), NAME)) {
            own.unlock(reserved);
            assertThat(get(fees().feeUtxos())).extracting(FeeInput::outPoint).doesNotContainAnyElementsOf(reserved);
            Set<OutPoint> kept = Set.copyOf(keepOnly(fees(), 500_000).stream()
                    .map(FeeInput::outPoint).toList());
            assertThat(kept).isNotEmpty().doesNotContainAnyElementsOf(reserved);
            own.unlock(reserved);
            own.unlock(kept);
            Set<OutPoint> second = inputs(get(wallet.fund(FUNDING, 150_000, 253)));
            assertThat(second).doesNotContainAnyElementsOf(reserved).doesNotContainAnyElementsOf(kept);
            own.unlock(reserved);
            own.unlock(kept);
            own.unlock(second);
            long freeSat = (6 - reserved.size() - kept.size() - second.size()) * 500_000L;
            assertThatThrownBy(() -> get(wallet.fund(FUNDING, Math.max(freeSat, 100_000), 253)))
                    .hasCauseInstanceOf(InsufficientFunds.class);
        }
    }

    @Test
    void aLateOwnerTakesNoLocksAway() throws Exception {
        deposit(500_000, 600_000, 700_000, 800_000);
        Wallet late = wallet;
        wallet = open(chain, kept);
        Set<OutPoint> reserved = inputs(get(wallet.fund(FUNDING, 400_000, 253)));
        assertThatThrownBy(() -> get(late.fund(FUNDING, 400_000, 253))).hasCauseInstanceOf(WalletTakenOver.class);
        assertThat(locked()).isEqualTo(reserved);
        late.close();
    }

    /** A wallet that was there before the hub may have such coins, and bitcoind chooses them like any other. */
    @Test
    void noChannelIsFundedWithACoinWhoseSpendAMinerCouldGiveAnotherId() throws Exception {
        BitcoindConfig config = bitcoind.config();
        try (BitcoindRpc own = new BitcoindRpc(config.withUri(config.uri().resolve("/wallet/" + NAME)))) {
            pay(wallet.scriptOf(own.call("getnewaddress", "", "legacy").asText()), 500_000);
        }
        mine(1, TestMoney.ADDRESS);
        balance(500_000, 0, 0);
        assertThatThrownBy(() -> get(wallet.fund(FUNDING, 400_000, 253)))
                .hasCauseInstanceOf(IllegalArgumentException.class).hasMessageContaining("is not segwit");
        balance(500_000, 0, 0);

        FundedTransaction moved = get(wallet.send(Wallet.UNNAMED, get(wallet.closingScript()), 450_000, 253));
        mine(1, TestMoney.ADDRESS);
        balance(500_000 - moved.feeSat(), 0, 0);
        get(wallet.fund(FUNDING, 400_000, 253));
    }

    @Test
    void aWalletThatIsUnloadedIsLoadedAgain() throws Exception {
        deposit(500_000);
        rpc.call("unloadwallet", NAME);
        balance(500_000, 0, 0);
    }

    @Test
    void aWalletThatCannotSignIsRefused() throws Exception {
        rpc.call("createwallet", "blind", true);
        assertThatThrownBy(() -> BitcoindWallet.open(chain, bitcoind.config(), "blind",
                new MemoryWalletStore().store()))
                .isInstanceOf(ChainException.class).hasMessageContaining("must be a descriptor wallet with private");
    }

    @Test
    void theStoreOfAnotherWalletIsRefused() throws Exception {
        deposit(500_000);
        get(wallet.fund(FUNDING, 400_000, 253));
        rpc.call("createwallet", "other");
        assertThatThrownBy(() -> BitcoindWallet.open(chain, bitcoind.config(), "other",
                kept.store())).isInstanceOf(UncheckedIOException.class);
    }

    /** Each process of a cluster may have a bitcoind of its own, and a node may be moved to another one. */
    @Test
    void theWalletOfAnotherBitcoindIsNotTakenForThisOne() throws Exception {
        deposit(500_000);
        keepOnly(fees(), 500_000);
        try (RealBitcoind other = RealBitcoind.start()) {
            assertThatThrownBy(() -> BitcoindWallet.open(chain, other.config(), NAME, kept.store()))
                    .isInstanceOf(ChainException.class).hasMessageContaining("restorewallet");
            try (BitcoindWalletRpc ofOther = new BitcoindWalletRpc(other.config(), NAME)) {
                ofOther.load(true);
            }
            assertThatThrownBy(() -> BitcoindWallet.open(chain, other.config(), NAME, kept.store()))
                    .as("it has one of that name").isInstanceOf(UncheckedIOException.class);
        }
        balance(0, 0, 500_000);
    }

    /** Before, it was kept under its name alone. */
    @Test
    void oneThatWasKeptUnderItsNameAloneIsTakenOver() throws Exception {
        deposit(500_000);
        FundedTransaction funded = get(wallet.fund(FUNDING, 400_000, 253));
        wallet.close();
        String name = Bytes.wrap(NAME.getBytes(StandardCharsets.UTF_8)).toHex();
        kept.put(kept.text().replaceFirst("\"account\":\"[0-9a-f]+\"", "\"account\":\"" + name + "\""));
        wallet = open(chain, kept);
        assertThat(get(wallet.unseen())).containsExactly(funded);
        assertThat(kept.text()).doesNotContain("\"account\":\"" + name + "\"");
    }

    /** bitcoind itself tries again after up to 36 hours: so long the change would pay for no claim. */
    @Test
    void aPaymentThatTheMempoolHasThrownOutIsPublishedWithTheNextBlock() throws Exception {
        deposit(500_000);
        // Or a late look at the deposit's block would publish the payment again before the next one.
        restart();
        FundedTransaction sent = get(wallet.send(Wallet.UNNAMED, FUNDING, 400_000, 253));
        // What is older than two weeks goes when the next transaction comes.
        rpc.call("setmocktime", Instant.now().plus(Duration.ofDays(15)).getEpochSecond());
        pay(FUNDING, 10_000);
        rpc.call("setmocktime", 0);
        assertThat(get(chain.unmined(sent.txid()))).isEmpty();
        mine(1, TestMoney.ADDRESS);
        balance(0, 100_000 - sent.feeSat(), 0);
    }

    private void publishNothing() throws Exception {
        wallet.close();
        Chain deaf = (Chain) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {Chain.class}, (proxy, method, arguments) -> method.getName().equals("publish")
                        ? CompletableFuture.failedFuture(
                                new ChainException(ChainException.Kind.UNREACHABLE, "deliberate"))
                        : method.invoke(chain, arguments));
        wallet = open(deaf, kept);
    }

    /** Who was not told what became of a payment looks for it among bitcoind's transactions, and pays again. */
    @Test
    void nobodyIsPaidAgainWhileBitcoindDoesNotListTheFirstPayment() throws Exception {
        deposit(500_000, 500_000, 500_000, 500_000, 500_000);
        publishNothing();
        FundedTransaction first = get(wallet.send(Wallet.UNNAMED, FUNDING, 400_000, 253));
        assertThatThrownBy(() -> get(wallet.send(Wallet.UNNAMED, FUNDING, 400_000, 253)))
                .hasCauseInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(first.txid().reversed().toString());
        get(wallet.send(Wallet.UNNAMED, TestMoney.SCRIPT, 100_000, 253));
        get(chain.publish(first.signedTx()));
        get(wallet.send(Wallet.UNNAMED, FUNDING, 100_000, 253));
    }

    /** It spends what a claim has brought in a block that is undone. The hub goes on publishing it. */
    @Test
    void norWhileBitcoindListsTheFirstAsAbandoned() throws Exception {
        deposit(500_000, 600_000);
        FeeInput coin = keepOnly(fees(), 600_000).getFirst();
        Bytes claim = get(wallet.signFeeInputs(TestMoney.raw(new Transaction(2,
                List.of(TestMoney.input(coin.outPoint())),
                List.of(TestMoney.pay(coin.amountSat() - 500, get(wallet.closingScript()))), 0)), Optional.empty()));
        publish(claim);
        Bytes32 undone = mine(1, TestMoney.ADDRESS);
        keepOnly(fees());
        balance(1_099_500, 0, 0);
        FundedTransaction first = get(wallet.send(Wallet.UNNAMED, FUNDING, 1_000_000, 253));
        rpc.call("invalidateblock", undone.reversed().toHex());
        mineEmpty(2);
        rpc.call("setmocktime", Instant.now().plus(Duration.ofDays(15)).getEpochSecond());
        pay(get(wallet.closingScript()), 5_000_000);
        rpc.call("setmocktime", 0);
        mine(1, TestMoney.ADDRESS);
        restart();
        BitcoindConfig config = bitcoind.config();
        try (BitcoindRpc own = new BitcoindRpc(config.withUri(config.uri().resolve("/wallet/" + NAME)))) {
            if (own.call("gettransaction", first.txid().reversed().toHex()).findPath("abandoned").asBoolean()) {
                get(wallet.send(Wallet.UNNAMED, FUNDING, 1_000_000, 20_000).exceptionally(refused -> first));
            }
        }
        publish(claim);
        publish(first.signedTx());
        mine(1, TestMoney.ADDRESS);
        assertThat(get(chain.block(get(chain.tip()).height())).orElseThrow().transactions().stream()
                .flatMap(tx -> tx.outputs().stream()).filter(output -> output.scriptPubkey().equals(FUNDING))
                .mapToLong(output -> output.amountSat()).sum()).isEqualTo(1_000_000);
    }

    @Test
    void aPaymentThatCouldNotBePublishedIsPublishedLater() throws Exception {
        deposit(500_000);
        publishNothing();
        FundedTransaction payment = get(wallet.send(Wallet.UNNAMED, FUNDING, 400_000, 253));
        assertThat(payment.outputIndex()).isNotNegative();
        balance(0, 100_000 - payment.feeSat(), 0);
        assertThat(get(wallet.unseen())).isEmpty();
        wallet.close();
        Recording told = new Recording();
        chain.resume(get(chain.tip()), told);
        wallet = open(chain, kept);
        assertThat(Recording.next(told.transactions).outputs()).anyMatch(output ->
                output.scriptPubkey().equals(FUNDING) && output.amountSat() == 400_000);
    }

    /** Channels take on HTLCs for what is confirmed or locked. No claim ever gets what the payee does. */
    @Test
    void whatAPaymentWillTakeIsNotThereForClaims() throws Exception {
        deposit(10_000_000);
        publishNothing();
        get(wallet.send(Wallet.UNNAMED, FUNDING, 9_700_000, 253));
        Wallet.Balance shown = get(wallet.balance());
        assertThat(get(wallet.unseen())).isEmpty();
        assertThat(shown.confirmedSat() + shown.lockedSat()).isZero();
    }

    /** A block is undone, and miners leave what it paid to the wallet in the mempool for a day. */
    @Test
    void keepsATransactionWhoseCoinOnlyWaits() throws Exception {
        deposit(5_000_000, 200_000);
        FundedTransaction funded = get(wallet.fund(FUNDING, 5_100_000, 253));
        rpc.call("invalidateblock", get(chain.tip()).hash().reversed().toHex());
        mineEmpty(2);
        restart();
        mineEmpty(ReservedCoins.ABANDONED + 20);
        assertThat(get(wallet.unseen())).containsExactly(funded);
    }

    /** A miner still had a claim that our mempool has thrown out, and whose coin was to fund a channel now. */
    @Test
    void freesTheOtherCoinsOfAFundingThatCanNeverBePublished() throws Exception {
        deposit(500_000, 500_000);
        FundedTransaction funding = get(wallet.fund(FUNDING, 900_000, 253));
        Transaction claim = new Transaction(2, List.of(TestMoney.input(inputs(funding).iterator().next())),
                List.of(TestMoney.pay(499_000)), 0);
        publish(get(wallet.signFeeInputs(TestMoney.raw(claim), Optional.empty())));
        mine(1, TestMoney.ADDRESS);
        restart();
        mineEmpty(ReservedCoins.ABANDONED + 1);
        balance(500_000, 0, 0);
    }

    private void mineEmpty(int blocks) throws Exception {
        for (int i = 0; i < blocks; i++) {
            rpc.call("generateblock", TestMoney.ELSEWHERE, JsonNodeFactory.instance.arrayNode());
            get(wallet.leases());
        }
    }
}
