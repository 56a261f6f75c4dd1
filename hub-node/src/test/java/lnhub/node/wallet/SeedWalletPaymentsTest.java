package lnhub.node.wallet;

import static lnhub.node.wallet.ManualSweeper.keepOnly;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import fr.acinq.bitcoin.Transaction;
import fr.acinq.bitcoin.TxOut;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.Coin;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.node.bitcoind.BitcoindChain;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.EmbeddedChainTest;
import lnhub.node.bitcoind.Recording;
import lnhub.node.bitcoind.TestMoney;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.sandbox.chain.RegtestServer;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What becomes of payments that the wallet has signed: each is made, and once only. */
@Tag("ci")
class SeedWalletPaymentsTest extends SeedWalletFixture {
    private final CompletableFuture<Void> asked = new CompletableFuture<>();
    private final CompletableFuture<Void> mayAnswer = new CompletableFuture<>();

    @Test
    void sendsToAnyAddress() throws Exception {
        deposit(1_000_000);
        Bytes taproot = wallet.scriptOf("bcrt1p0xlxvlhemja6c4dqv22uapctqupfhlxm9h8z3k2e72q4k9hcz7vqc8gma6");
        assertThat(taproot.toHex()).startsWith("5120").hasSize(68);
        FundedTransaction sent = get(wallet.send(Wallet.UNNAMED, taproot, 250_000, 2_500));
        assertThat(regtest.unconfirmed()).extracting(entry -> TestMoney.txid(entry.tx())).contains(sent.txid());
        balance(0, 750_000 - sent.feeSat(), 0);
        regtest.generate(1, TestMoney.SCRIPT);
        balance(750_000 - sent.feeSat(), 0, 0);
        List<Coin> coins = get(wallet.utxos());
        assertThat(coins).hasSize(1);
        assertThat(coins.getFirst().output().confirmations()).isEqualTo(1);
        assertThat(wallet.scriptOf(coins.getFirst().address())).isEqualTo(coins.getFirst().output().scriptPubkey());
    }

    @Test
    void aRemovedPaymentIsNeitherRepeatedNorReportedAsPaidAfterARestart() throws Exception {
        Bytes32 request = Bytes32.fromHex("c7".repeat(32));
        deposit(1_000_000);
        FundedTransaction sent = get(wallet.send(request, FUNDING, 250_000, 253));
        regtest.mempoolMinimum(50_000);
        get(wallet.remove(sent.txid()));
        regtest.mempoolMinimum(1_000);

        restart();

        assertThatThrownBy(() -> get(wallet.send(request, FUNDING, 250_000, 253))).hasMessageContaining("was removed");
        assertThat(regtest.unconfirmed()).isEmpty();
        balance(1_000_000, 0, 0);
    }

    @Test
    void aChannelsFundingIsNotRemoved() throws Exception {
        deposit(1_000_000);
        FundedTransaction funding = get(wallet.fund(FUNDING, 400_000, 253));

        assertThatThrownBy(() -> get(wallet.remove(funding.txid()))).hasMessageContaining("funds a channel");
        assertThat(get(wallet.utxos())).singleElement().matches(Coin::locked);
    }

    @Test
    void publishesAPaymentAgainThatWasLost() throws Exception {
        deposit(1_000_000);
        FundedTransaction sent = get(wallet.send(Wallet.UNNAMED, TestMoney.SCRIPT, 250_000, 2_500));
        wallet.close();
        RegtestChain other = RegtestChain.inMemory(InstantSource.system());
        for (int height = 1; height <= regtest.tip().height(); height++) {
            other.accept(regtest.nodeAt(height).orElseThrow().block());
        }
        try (RegtestServer elsewhere = RegtestServer.start(other, 0, "user", "secret");
                Chain theirs = new BitcoindChain(EmbeddedChainTest.config(elsewhere,
                        BitcoindConfig.Credentials.of("user", "secret")))) {
            assertThat(other.unconfirmed()).isEmpty();
            try (SeedWallet again = SeedWallet.open(
                    theirs, TestKeys.SIGNER, BitcoinNetwork.REGTEST, () -> 0, kept.store())) {
                Recording told = new Recording();
                theirs.subscribe(other.tip().height(), told);
                assertThat(Recording.next(told.transactions).txid()).isEqualTo(sent.txid());
                assertThat(get(again.utxos())).isNotNull();
            }
        }
    }

    /** A full mempool throws out what pays little; a bitcoind that is started again may have lost all of it. */
    @Test
    void publishesAPaymentAgainThatTheMempoolHasForgotten() throws Exception {
        deposit(1_000_000);
        FundedTransaction sent = get(wallet.send(Wallet.UNNAMED, TestMoney.SCRIPT, 250_000, 253));
        balance(0, 750_000 - sent.feeSat(), 0);
        regtest.mempoolMinimum(50_000);
        assertThat(regtest.unconfirmed()).isEmpty();
        regtest.mempoolMinimum(1_000);
        regtest.generate(1, TestMoney.SCRIPT);
        until(() -> !regtest.unconfirmed().isEmpty());
        regtest.generate(1, TestMoney.SCRIPT);
        balance(750_000 - sent.feeSat(), 0, 0);
    }

    /** Somebody else was quicker, and the mempool forgets the claim without telling: its coin is whole again. */
    @Test
    void aCoinOfAClaimThatLostPaysForTheNext() throws Exception {
        deposit(100_000);
        FeeInput coin = keepOnly(wallet, 100_000).getFirst();
        Transaction own = regtest.nodeAt(regtest.tip().height() - 99).orElseThrow().block().tx.getFirst();
        long ownSat = own.txOut.getFirst().amount.toLong();
        Transaction claim = TestMoney.sign(new Transaction(2,
                List.of(TestMoney.input(coin.outPoint()), TestMoney.input(own)), List.of(TestMoney.pay(ownSat)), 0),
                1, own);
        regtest.submit(get(wallet.signFeeInputs(TestMoney.raw(claim), Optional.empty())));
        balance(0, 0, 0);
        regtest.submit(TestMoney.spend(own, TestMoney.pay(ownSat - 200_000)));
        regtest.generate(1, TestMoney.SCRIPT);
        keepOnly(wallet);
        balance(100_000, 0, 0);
        assertThat(get(wallet.feeUtxos())).containsExactly(coin);
    }

    @Test
    void crumbsThatAStrangerOffersAreNotAllLookedUp() throws Exception {
        Bytes address = get(wallet.closingScript());
        Transaction reward = regtest.nodeAt(regtest.tip().height() - 100).orElseThrow().block().tx.getFirst();
        List<TxOut> outputs = new ArrayList<>(
                Collections.nCopies(SeedWallet.MAX_UNCONFIRMED + 10, TestMoney.pay(300, address)));
        outputs.add(TestMoney.pay(100_000, address));
        outputs.add(TestMoney.pay(reward.txOut.getFirst().amount.toLong() - 400_000));

        regtest.submit(TestMoney.spend(reward, outputs.toArray(TxOut[]::new)));

        balance(0, 100_000 + 300L * (SeedWallet.MAX_UNCONFIRMED - 1), 0);
        regtest.generate(1, TestMoney.SCRIPT);
        balance(100_000 + 300L * (SeedWallet.MAX_UNCONFIRMED + 10), 0, 0);
    }

    /** This call it answers only when the test lets it. */
    private void openOnASlowChain(String call) {
        wallet.close();
        Chain slow = (Chain) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> {
                    if (!method.getName().equals(call)) {
                        return method.invoke(chain, arguments);
                    }
                    asked.complete(null);
                    return mayAnswer.thenCompose(now -> arguments[0] instanceof OutPoint coin
                            ? chain.spendableOutput(coin).thenApply(Object.class::cast)
                            : chain.publish((Bytes) arguments[0]).thenApply(Object.class::cast));
                });
        wallet = SeedWallet.open(slow, TestKeys.SIGNER, BitcoinNetwork.REGTEST, () -> 0, kept.store());
    }

    /** Whoever heard that the coins do not suffice would pay otherwise, while the first request goes on with them. */
    @Test
    void aRequestThatIsRepeatedWhileTheFirstIsUnderWayFindsIt() throws Exception {
        deposit(500_000);
        openOnASlowChain("spendableOutput");
        Bytes32 request = Bytes32.fromHex("a1".repeat(32));
        CompletionStage<FundedTransaction> first = wallet.send(request, TestMoney.SCRIPT, 250_000, 253);
        get(asked);
        CompletionStage<FundedTransaction> again = wallet.send(request, TestMoney.SCRIPT, 250_000, 253);
        mayAnswer.complete(null);
        assertThat(get(first).txid()).isEqualTo(get(again).txid());
    }

    /** Whoever is given its id takes the payment for made. */
    @Test
    void aRequestThatIsRepeatedIsNotToldOfAPaymentThatTheNetworkThenRefuses() throws Exception {
        deposit(500_000);
        regtest.mempoolMinimum(50_000);
        openOnASlowChain("publish");
        Bytes32 request = Bytes32.fromHex("a1".repeat(32));
        CompletionStage<FundedTransaction> first = wallet.send(request, TestMoney.SCRIPT, 250_000, 253);
        get(asked);
        CompletionStage<Optional<FundedTransaction>> again = wallet.sent(request, TestMoney.SCRIPT);
        mayAnswer.complete(null);
        assertThatThrownBy(() -> get(first)).hasMessageContaining("nothing was paid");
        assertThat(get(again)).isEmpty();
    }

    /** A block makes room in the mempool while the refusal is on its way. Who is told no pays again, with more. */
    @Test
    void aPaymentThatIsRefusedIsNotMadeByABlockThatOvertakesTheAnswer() throws Exception {
        deposit(500_000, 600_000);
        regtest.mempoolMinimum(50_000);
        wallet.close();
        Chain late = (Chain) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> {
                    if (!method.getName().equals("publish")) {
                        return method.invoke(chain, arguments);
                    }
                    return chain.publish((Bytes) arguments[0]).thenCompose(answer -> asked.complete(null)
                            ? mayAnswer.thenApply(now -> answer) : CompletableFuture.completedFuture(answer));
                });
        wallet = SeedWallet.open(late, TestKeys.SIGNER, BitcoinNetwork.REGTEST, () -> 0, kept.store());
        CompletionStage<FundedTransaction> first = wallet.send(Wallet.UNNAMED, TestMoney.SCRIPT, 250_000, 253);
        get(asked);
        regtest.mempoolMinimum(1_000);
        for (int block = 0; block < 3; block++) {
            regtest.generate(1, TestMoney.SCRIPT);
            until(() -> get(wallet.utxos()).stream().anyMatch(coin ->
                    coin.output().height() + coin.output().confirmations() - 1 == regtest.tip().height()));
        }
        mayAnswer.complete(null);
        assertThatThrownBy(() -> get(first)).hasMessageContaining("nothing was paid");
        assertThat(regtest.unconfirmed()).isEmpty();
        assertThat(get(wallet.balance()).confirmedSat()).isEqualTo(1_100_000);
    }

    /** A block that comes while the coins are being looked up must not let the payment be made twice. */
    @Test
    void paysOnceWhateverHappensMeanwhile() throws Exception {
        deposit(500_000, 600_000);
        openOnASlowChain("spendableOutput");
        CompletionStage<FundedTransaction> sending = wallet.send(Wallet.UNNAMED, TestMoney.SCRIPT, 250_000, 2_500);
        get(asked);
        regtest.generate(2, TestMoney.SCRIPT);
        until(() -> get(wallet.utxos()).stream().anyMatch(coin ->
                coin.output().height() + coin.output().confirmations() - 1 == regtest.tip().height()));
        mayAnswer.complete(null);
        FundedTransaction sent = get(sending);
        assertThat(regtest.unconfirmed()).extracting(entry -> TestMoney.txid(entry.tx())).containsExactly(sent.txid());
    }

    /** The database is away for a moment, after the coins were reserved and before the payment was recorded. */
    @Test
    void aPaymentThatCouldNotBeRecordedLocksNoCoins() throws Exception {
        deposit(500_000);
        wallet.close();
        AtomicBoolean once = new AtomicBoolean(true);
        Chain chainOfAFailingDatabase = (Chain) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {Chain.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("spendableOutput") && once.getAndSet(false)) {
                        kept.refuse(true);
                    }
                    return method.invoke(chain, arguments);
                });
        wallet = SeedWallet.open(chainOfAFailingDatabase, TestKeys.SIGNER, BitcoinNetwork.REGTEST,
                () -> 0, kept.store());
        assertThatThrownBy(() -> get(wallet.send(Wallet.UNNAMED, TestMoney.SCRIPT, 250_000, 2_500)))
                .hasCauseInstanceOf(UncheckedIOException.class);
        kept.refuse(false);
        FundedTransaction sent = get(wallet.send(Wallet.UNNAMED, TestMoney.SCRIPT, 250_000, 2_500));
        assertThat(regtest.unconfirmed()).extracting(entry -> TestMoney.txid(entry.tx())).containsExactly(sent.txid());
    }
}
