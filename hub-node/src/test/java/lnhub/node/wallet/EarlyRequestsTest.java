package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import lnhub.actors.chain.BlockListener;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.Subscription;
import lnhub.actors.chain.Tip;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What a wallet is asked for while it still reads the chain, as after a start, or when the process that kept it has
 * died.
 */
@Tag("proof")
class EarlyRequestsTest extends SeedWalletFixture {
    private static final Bytes32 PURPOSE = Bytes32.fromHex("a1".repeat(32));
    private static final Bytes32 OTHER_PURPOSE = Bytes32.fromHex("a2".repeat(32));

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
        wallet = SeedWallet.open(late, WalletKeysTest.account(1, 0), BitcoinNetwork.REGTEST, () -> 0, kept.store());
    }

    private void readTheChain() {
        reading.forEach(Runnable::run);
    }

    /**
     * A channel asks for a coin, then hears that its peer has taken the HTLC meanwhile. It does not wait for the answer
     * for longer than two minutes: a coin that is kept after that is missing for a day.
     */
    @Test
    void aCoinThatIsNotWantedAnyMoreIsFree() throws Exception {
        deposit(500_000);
        openBeforeTheChainAnswers();
        CompletionStage<List<FeeInput>> wanted = wallet.reserveForFees(PURPOSE, 10_000, 253);
        CompletionStage<Void> released = wallet.releaseFees(PURPOSE);
        readTheChain();
        get(wanted);
        get(released);
        assertThat(get(wallet.balance()).lockedSat()).isZero();
    }

    /** The peer has taken one of several HTLCs: their coin is given back, and wanted for the others at once. */
    @Test
    void aCoinThatIsGivenBackAndWantedAgainIsKept() throws Exception {
        deposit(500_000);
        List<FeeInput> coins = get(wallet.reserveForFees(PURPOSE, 10_000, 253));
        openBeforeTheChainAnswers();
        CompletionStage<Void> released = wallet.releaseFees(PURPOSE);
        CompletionStage<List<FeeInput>> wanted = wallet.reserveForFees(PURPOSE, 10_000, 253);
        readTheChain();
        assertThat(get(wanted)).isEqualTo(coins);
        get(released);
        assertThat(get(wallet.balance()).lockedSat()).isEqualTo(500_000);
    }

    /** A channel asks first for what is due first. */
    @Test
    void whoHasAskedFirstGetsTheOnlyCoin() throws Exception {
        deposit(500_000);
        openBeforeTheChainAnswers();
        CompletionStage<List<FeeInput>> first = wallet.reserveForFees(PURPOSE, 10_000, 253);
        CompletionStage<List<FeeInput>> second = wallet.reserveForFees(OTHER_PURPOSE, 10_000, 253);
        readTheChain();
        assertThat(get(first)).hasSize(1);
        assertThatThrownBy(() -> get(second)).hasCauseInstanceOf(InsufficientFunds.class);
    }

    /** The machine was off for hours: an HTLC may be due before bitcoind has its mempool back. */
    @Test
    void aClaimHasItsCoinWhileTheMempoolIsLoaded() throws Exception {
        deposit(500_000);
        regtest.mempoolLoaded(false);
        restart();
        assertThat(get(wallet.reserveForFees(PURPOSE, 10_000, 253))).hasSize(1);
    }
}
