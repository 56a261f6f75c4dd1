package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.chain.BlockListener;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.PaymentName;
import lnhub.actors.chain.Subscription;
import lnhub.actors.chain.Tip;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The wallet's owner dies with a payment in its hands, and the next one reads the chain for longer than the payer
 * waits. He has given it no name, so he cannot ask for it: he looks at the wallet, finds nothing, and pays again.
 */
@Tag("proof")
class PaymentRepeatedToASuccessorTest extends SeedWalletFixture {
    /** As the API makes one up. */
    private static final Bytes32 NAME = PaymentName.of("known to nobody", "");

    private final WalletProcess first = new WalletProcess();
    private final WalletProcess second = new WalletProcess();
    private final CompletableFuture<Void> asked = new CompletableFuture<>();
    private final CompletableFuture<Runnable> reading = new CompletableFuture<>();

    @AfterEach
    void stopProcesses() throws Exception {
        first.close();
        second.close();
    }

    private <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, handler));
    }

    private Wallet dying() {
        return proxy(Wallet.class, (proxy, method, arguments) -> {
            if (method.getName().equals("send")) {
                asked.complete(null);
            }
            return new CompletableFuture<>();
        });
    }

    /** It hears of no block until the test lets it. */
    private Wallet slow() {
        wallet = SeedWallet.open(proxy(Chain.class, (proxy, method, arguments) -> {
            if (method.getName().equals("resume")) {
                reading.complete(() -> chain.resume((Tip) arguments[0], (BlockListener) arguments[1]));
                return (Subscription) () -> { };
            }
            return method.invoke(chain, arguments);
        }), TestKeys.SIGNER, BitcoinNetwork.REGTEST, () -> 0, kept.store());
        return wallet;
    }

    private CompletionStage<FundedTransaction> payWhileTheOwnerDies() throws Exception {
        deposit(1_000_000);
        wallet.close();
        first.join(first).wallet("wallet", takenOver -> dying(), failure -> { });
        Wallet shared = second.join(first).wallet("wallet", takenOver -> slow(), failure -> { });
        CompletionStage<FundedTransaction> payment = shared.send(NAME, FUNDING, 250_000, 253);
        get(asked);
        first.die(second);
        return payment;
    }

    @Test
    void itIsNotBegunAfterThePayerWasToldToLookAtTheWallet() throws Exception {
        CompletionStage<FundedTransaction> payment = payWhileTheOwnerDies();
        assertThatThrownBy(() -> get(payment)).hasMessageContaining("may have happened or not");

        get(reading).run();

        assertThat(get(wallet.sent(NAME, FUNDING)).map(FundedTransaction::txid)).as("what was paid").isEmpty();
    }

    /** The API has asked the first owner for the name, and then waited for channels to wake. */
    @Test
    void norIsOneThatTheFirstOwnerNeverGot() throws Exception {
        deposit(1_000_000);
        Wallet ready = wallet;
        first.join(first).wallet("wallet", takenOver -> ready, failure -> { });
        Wallet shared = second.join(first).wallet("wallet", takenOver -> slow(), failure -> { });
        assertThat(get(shared.sent(NAME, FUNDING))).isEmpty();
        first.die(second);
        ready.close();
        Runnable read = get(reading);
        assertThatThrownBy(() -> get(shared.send(NAME, FUNDING, 250_000, 253)))
                .hasMessageContaining("may have happened or not");

        read.run();

        assertThat(get(wallet.sent(NAME, FUNDING)).map(FundedTransaction::txid)).as("what was paid").isEmpty();
    }

    @Test
    void itIsMadeWhileHeWaits() throws Exception {
        CompletionStage<FundedTransaction> payment = payWhileTheOwnerDies();

        get(reading).run();

        check(get(payment), FUNDING, 250_000, 253);
    }
}
