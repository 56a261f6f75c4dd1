package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.ByteVector;
import fr.acinq.bitcoin.ScriptWitness;
import fr.acinq.bitcoin.Transaction;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import lnhub.actors.chain.Chain;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A claim has fallen behind and given its coin back, but stays in the mempool. It asks again while the next keeper
 * reads the chain. With another coin than its own it would be taken for gone, and not be outbid.
 */
@Tag("ci")
class WaitingClaimAtASuccessorTest extends SeedWalletFixture {
    private static final long HTLC_SAT = 73_000;
    private static final long FEE_SAT = 400;

    private Bytes32 purpose;
    private FeeInput coin;

    @BeforeEach
    void aClaimWaitsWithACoinThatItHasGivenBack() throws Exception {
        deposit(100_000, 150_000);
        Transaction reward = regtest.nodeAt(regtest.tip().height() - 100).orElseThrow().block().tx.getFirst();
        Transaction commitment = TestMoney.spend(reward, TestMoney.pay(HTLC_SAT, FUNDING),
                TestMoney.pay(reward.txOut.getFirst().amount.toLong() - HTLC_SAT - 5_000));
        regtest.submit(commitment);
        regtest.generate(1, TestMoney.SCRIPT);
        purpose = StuckCoinsContract.purpose(commitment);
        coin = get(wallet.reserveForFees(purpose, FEE_SAT, 253)).getFirst();
        Transaction claim = new Transaction(2, List.of(TestMoney.input(commitment), TestMoney.input(coin.outPoint())),
                List.of(TestMoney.pay(HTLC_SAT, FUNDING),
                        TestMoney.pay(coin.amountSat() - FEE_SAT, get(wallet.closingScript()))), 0)
                .updateWitness(0, new ScriptWitness(List.of(new ByteVector(new byte[] {0x51}))));
        regtest.submit(get(wallet.signFeeInputs(TestMoney.raw(claim), Optional.empty())));
        balance(150_000, 100_000 - FEE_SAT, 0);
        get(wallet.releaseFees(purpose));
    }

    @Test
    void theSameKeeperGivesItThatCoin() throws Exception {
        assertThat(get(wallet.reserveForFees(purpose, 20_000, 253))).contains(coin);
    }

    @Test
    void soDoesTheNextOne() throws Exception {
        wallet.close();
        wallet = SeedWallet.open(CrowdedMempool.of(slowToNameSpends()), WalletKeysTest.account(1, 0),
                BitcoinNetwork.REGTEST, () -> 0, kept.store());

        assertThat(get(wallet.reserveForFees(purpose, 20_000, 253))).contains(coin);
    }

    /** That takes two calls and one for each spend: longer than to look a coin up. */
    private Chain slowToNameSpends() {
        return (Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> {
                    Object answer = method.invoke(chain, arguments);
                    return !method.getName().equals("unconfirmedSpends") ? answer : ((CompletionStage<?>) answer)
                            .thenApplyAsync(spends -> spends, CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS));
                });
    }
}
