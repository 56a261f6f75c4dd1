package lnhub.node.wallet;

import static lnhub.node.wallet.ManualSweeper.keepOnly;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import lnhub.actors.chain.BlockListener;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Subscription;
import lnhub.actors.chain.Tip;
import lnhub.protocol.claims.FeeInput;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What a wallet is asked for while it still reads the chain, as after a start, or when the process that kept it has
 * died.
 */
@Tag("proof")
class EarlyRequestsTest extends SeedWalletFixture {
    private final List<Runnable> reading = new ArrayList<>();

    /** It hears of no block until the test lets it. */
    private void openBeforeTheChainAnswers() {
        wallet.close();
        Chain late = (Chain) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("resume")) {
                        reading.add(() -> chain.resume((Tip) arguments[0], (BlockListener) arguments[1]));
                        return (Subscription) () -> { };
                    }
                    return method.invoke(chain, arguments);
                });
        wallet = ManualSweeper.seedWallet(late, kept.store());
    }

    private void readTheChain() {
        reading.forEach(Runnable::run);
    }

    @Test
    void theSweeperIsToldOfNoUtxosBeforeTheChainIsRead() throws Exception {
        deposit(500_000);
        openBeforeTheChainAnswers();
        CompletionStage<List<FeeInput>> utxos = wallet.feeUtxos();
        assertThat(utxos).isNotDone();
        readTheChain();
        assertThat(get(utxos)).extracting(FeeInput::amountSat).containsExactly(500_000L);
    }

    /** The machine was off for hours: an HTLC may be due before bitcoind has its mempool back. */
    @Test
    void aClaimHasItsCoinWhileTheMempoolIsLoaded() throws Exception {
        deposit(500_000);
        regtest.mempoolLoaded(false);
        restart();
        assertThat(keepOnly(wallet, 500_000)).hasSize(1);
    }
}
