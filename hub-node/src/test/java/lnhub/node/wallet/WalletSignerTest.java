package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import lnhub.actors.api.Refused;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Publisher;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.actors.services.Refusals;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.EmbeddedChainTest;
import lnhub.node.bitcoind.TestMoney;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.sandbox.chain.RegtestServer;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.transactions.CoinChoice;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The seed's wallet with a validating signer, which each test plays. It has one UTXO. */
@Tag("ci")
class WalletSignerTest extends WalletFixture {
    private static final long UTXO_SAT = 1_000_000;
    private static final SignerAnswer.Refused OVER_BUDGET = new SignerAnswer.Refused(Rule.DAILY_BUDGET, "too much");
    private static final SignerAnswer.Refused LAGGING = new SignerAnswer.Refused(Rule.KNOWN_INPUTS, "no such UTXO");

    private final BlockingQueue<Asked> asked = new LinkedBlockingQueue<>();
    private RegtestServer server;
    private WalletSigner signer = remote(Duration.ofMinutes(1));

    private record Asked(WalletRequest request, CompletableFuture<SignerAnswer> answer) {
        WalletRequest grant() throws Exception {
            answer.complete(get(TestKeys.SIGNER.answers().apply(request)));
            return request;
        }
    }

    private WalletSigner remote(Duration within) {
        return WalletSigner.remote(TestKeys.ACCOUNTS, request -> {
            Asked question = new Asked(request, new CompletableFuture<>());
            asked.add(question);
            return question.answer;
        }, within);
    }

    @Override
    BitcoindConfig node() throws IOException {
        if (server == null) {
            server = RegtestServer.start(RegtestChain.inMemory(InstantSource.system()), 0, "user", "secret");
        }
        return EmbeddedChainTest.config(server, BitcoindConfig.Credentials.of("user", "secret"));
    }

    @Override
    Wallet open(Chain on, MemoryWalletStore store) {
        return SeedWallet.open(on, signer, BitcoinNetwork.REGTEST, () -> 0, store.store(), LedgerListener.NOBODY,
                ManualSweeper.NEVER);
    }

    @BeforeEach
    void fill() throws Exception {
        deposit(UTXO_SAT);
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    private void restartWith(WalletSigner other) throws Exception {
        signer = other;
        restart();
    }

    private Asked next() throws InterruptedException {
        return Objects.requireNonNull(asked.poll(1, TimeUnit.MINUTES), "the signer was not asked");
    }

    private CompletionStage<FundedTransaction> send() {
        return wallet.send(PURPOSE, TestMoney.SCRIPT, 100_000, 1_000);
    }

    private CompletionStage<FundedTransaction> fund() {
        return new Publisher(chain, wallet).fund(FUNDING, 100_000, 1_000, CoinChoice.ANY);
    }

    private boolean isInMempool(FundedTransaction transaction) throws Exception {
        return get(chain.unmined(transaction.txid())).isPresent();
    }

    private void assertNothingIsLocked(CompletionStage<?> call, Refused.Code code, String message) throws Exception {
        assertThatThrownBy(() -> get(Refusals.ofWallet(call))).cause().hasMessage(message)
                .isInstanceOfSatisfying(Refused.class, refused -> assertThat(refused.code()).isEqualTo(code));
        assertThat(get(wallet.balance())).isEqualTo(new Wallet.Balance(UTXO_SAT, 0, 0, 0));
        assertThat(get(wallet.unseen())).isEmpty();
        assertThat(get(wallet.sent(PURPOSE, TestMoney.SCRIPT))).isEmpty();
    }

    @Test
    void aLateSignerHoldsUpNothingElse() throws Exception {
        CompletionStage<FundedTransaction> payment = send();
        Asked question = next();

        assertThat(get(wallet.balance()).lockedSat()).isEqualTo(UTXO_SAT);
        assertThat(get(wallet.newAddress())).isNotEmpty();
        question.grant();

        assertThat(isInMempool(get(payment))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRefusalFailsTheCall(boolean funding) throws Exception {
        CompletionStage<FundedTransaction> call = funding ? fund() : send();

        next().answer.complete(OVER_BUDGET);

        assertNothingIsLocked(call, Refused.Code.FAILED_PRECONDITION, OVER_BUDGET.text());
    }

    @Test
    void anAbsentSignerFailsTheCallAndIsNotAskedLater() throws Exception {
        restartWith(remote(Duration.ofMillis(10)));

        assertNothingIsLocked(send(), Refused.Code.UNAVAILABLE, "the signer is away: it has not answered within 10 ms");
        assertThat(next().answer).isDone();
    }

    @ParameterizedTest
    @CsvSource({"10, true", "11, false"})
    void aSignerWhoseBitcoindLagsIsAskedAgain(int refusals, boolean signs) throws Exception {
        AtomicInteger left = new AtomicInteger(refusals);
        restartWith(WalletSigner.remote(TestKeys.ACCOUNTS, request -> left.getAndDecrement() > 0
                ? CompletableFuture.completedFuture(LAGGING)
                : TestKeys.SIGNER.answers().apply(request).toCompletableFuture(), Duration.ofMillis(30)));

        if (signs) {
            assertThat(isInMempool(get(send()))).isTrue();
        } else {
            assertNothingIsLocked(send(), Refused.Code.FAILED_PRECONDITION, LAGGING.text());
        }
    }

    @Test
    void aTemplateIsNeitherSignedNorCharged() throws Exception {
        get(wallet.release(get(wallet.fund(FUNDING, 100_000, 1_000)).txid()));

        assertThat(asked).isEmpty();
    }

    private FundedTransaction reserved() throws Exception {
        CompletionStage<FundedTransaction> call = fund();
        WalletRequest request = next().grant();
        FundedTransaction funding = get(call);
        assertThat(request).isEqualTo(
                new WalletRequest.Reserve(inputs(funding).iterator().next(), funding.feeSat(), List.of()));
        assertThat(ChainTransaction.parse(funding.signedTx()).isUnsigned()).isTrue();
        return funding;
    }

    @Test
    void aFundingIsSignedWhenItIsPublishedAndOnlyOnce() throws Exception {
        FundedTransaction funding = reserved();
        restart();

        CompletionStage<Void> published = new Publisher(chain, wallet).publish(funding.signedTx());
        next().answer.completeExceptionally(new IOException("the connection broke"));
        Asked again = next();
        assertThat(published).isNotDone();
        assertThat(get(wallet.unseen())).containsExactly(funding);
        again.grant();
        get(published);
        assertThat(isInMempool(funding)).isTrue();

        restart();
        get(new Publisher(chain, wallet).publish(funding.signedTx()));
        assertThat(asked).isEmpty();
    }

    @Test
    void aNodeThatIsBackOnItsOwnKeysSignsAPendingFunding() throws Exception {
        FundedTransaction funding = reserved();
        restartWith(TestKeys.SIGNER);

        get(new Publisher(chain, wallet).publish(funding.signedTx()));

        assertThat(isInMempool(funding)).isTrue();
    }
}
