package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import lnhub.actors.rpc.FakeWallet;
import lnhub.protocol.channel.Publication;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;

/** A funding transaction is asked about before its channel hangs on it. */
class PublisherTest {
    private static final Bytes SCRIPT = Bytes.fromHex("0020" + "11".repeat(32));

    private final ScriptedChain chain = new ScriptedChain(10);
    private final FakeWallet wallet = new FakeWallet();
    private final Publisher publisher = new Publisher(chain, wallet);

    private Wallet.FundedTransaction fund() throws Exception {
        return publisher.fund(SCRIPT, 1_000_000, 253, CoinChoice.ANY).toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    @Test
    void whatTheMempoolWouldTakeKeepsItsCoins() throws Exception {
        assertThat(wallet.held).containsExactly(fund().txid());
    }

    @Test
    void whatItWouldNotTakeIsRefusedWithItsReasonAndGivesItsCoinsBack() {
        chain.refuse(new Published.Rejected(Published.Cause.FEE_TOO_LOW, "mempool min fee not met"));
        assertThatThrownBy(this::fund).rootCause().isInstanceOf(UnacceptableTransaction.class)
                .hasMessageContaining("mempool min fee not met").hasMessageContaining("after the next");
        assertThat(wallet.held).isEmpty();
    }

    /** After an outage blocks come faster than the wallet answers, and claims need room among its requests. */
    @Test
    void theWalletIsNotToldAgainOfAWaitingFundingBeforeItHasAnswered() {
        List<CompletableFuture<Void>> asked = new ArrayList<>();
        Publisher toSlow = toSlowWallet(asked);
        Bytes first = spending("first");
        chain.refuse(new Published.Rejected(Published.Cause.FEE_TOO_LOW, "mempool min fee not met"));
        for (int block = 0; block < 144; block++) {
            toSlow.publish(first);
            toSlow.publish(spending("second"));
        }
        assertThat(asked.size()).isEqualTo(2);

        asked.getFirst().completeExceptionally(new ChainException(ChainException.Kind.BUSY, "deliberate"));
        toSlow.publish(first);
        assertThat(asked.size()).as("after a failure it is told again").isEqualTo(3);
    }

    /** Each time that a peer replaces one claim his channel repeats all that have coins. */
    @Test
    void aClaimIsNotHandedOverAgainWhileItWaitsForAnAnswer() {
        List<CompletableFuture<Void>> asked = new ArrayList<>();
        Publisher toSlow = toSlowWallet(asked);
        List<Publication> claims = List.of(new Publication(spending("first"), Optional.empty(), true),
                new Publication(spending("second"), Optional.empty(), true));
        for (int rival = 0; rival < 100; rival++) {
            claims.forEach(toSlow::publish);
        }
        assertThat(asked.size()).isEqualTo(2);

        asked.getFirst().completeExceptionally(new ChainException(ChainException.Kind.BUSY, "deliberate"));
        toSlow.publish(claims.getFirst());
        assertThat(asked.size()).as("after a failure").isEqualTo(3);
    }

    @Test
    void anUnsignedFundingIsNotReportedOrHandedOverUntilTheWalletHasSigned() {
        List<CompletableFuture<Void>> asked = new ArrayList<>();
        Publisher toSlow = toSlowWallet(asked);
        Bytes unsigned = ChainTransaction.parse(spending("first")).unsigned().encode();

        for (int block = 0; block < 144; block++) {
            assertThat(toSlow.publish(unsigned)).isNotDone();
        }

        assertThat(asked.size()).isEqualTo(1);
    }

    private Publisher toSlowWallet(List<CompletableFuture<Void>> asked) {
        return new Publisher(chain, (Wallet) Proxy.newProxyInstance(Wallet.class.getClassLoader(),
                new Class<?>[] {Wallet.class}, (proxy, method, arguments) -> {
                    asked.add(new CompletableFuture<>());
                    return asked.getLast();
                }));
    }

    private static Bytes spending(String deposit) {
        return Bytes.fromHex("02000000" + "0001" + "01" + ScriptedChain.transaction(deposit).txid().toHex()
                + "00000000" + "00" + "fdffffff" + "01" + "40420f0000000000" + "22" + SCRIPT.toHex() + "010151"
                + "00000000");
    }

    /** A channel whose funding_signed the database has lost is forgotten when its funding is not found. */
    @Test
    void aFundingIsFoundThatThePeerSpendsBetweenTwoQuestions() {
        ChainTransaction funding = ScriptedChain.transaction("funding");
        chain.add(funding);
        Chain overtaken = (Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> {
                    Object answer = method.invoke(chain, arguments);
                    chain.untold(ScriptedChain.transaction("the peer's commitment", funding.outPoint(0)));
                    return answer;
                });
        assertThat(new Publisher(overtaken, wallet).isPublished(funding.outPoint(0))).isCompletedWithValue(true);
    }

    @Test
    void aFundingThatNobodyHasIsNotFound() {
        assertThat(publisher.isPublished(ScriptedChain.transaction("funding").outPoint(0))).isCompletedWithValue(false);
    }

    @Test
    void whenNobodyCanSayItIsRefusedToo() {
        chain.reachable(false);
        assertThatThrownBy(this::fund).rootCause().isInstanceOf(ChainException.class);
        assertThat(wallet.held).isEmpty();
    }
}
