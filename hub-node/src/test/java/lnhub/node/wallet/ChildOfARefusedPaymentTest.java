package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import fr.acinq.bitcoin.Transaction;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.ChildTransaction;
import lnhub.protocol.claims.ClaimRequest;
import lnhub.protocol.units.Bytes;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.Test;

/**
 * A full mempool has refused a payment, and the answer is still on its way. A program that raises the fee of whatever
 * waits finds the change, and does what bumpfee does. Who is told that nothing was paid pays again.
 */
class ChildOfARefusedPaymentTest extends SeedWalletFixture {
    private static final long COIN_SAT = 1_000_000;
    private static final long PAID_SAT = 400_000;

    private final CompletableFuture<Bytes> refused = new CompletableFuture<>();
    private final CompletableFuture<Void> heard = new CompletableFuture<>();

    @Override
    SeedWallet open() {
        Chain slow = (Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> !method.getName().equals("publish") ? method.invoke(chain, arguments)
                        : chain.publish((Bytes) arguments[0]).thenCompose(answer -> {
                            refused.complete((Bytes) arguments[0]);
                            return heard.thenApply(now -> answer);
                        }));
        return SeedWallet.open(slow, TestKeys.SIGNER, BitcoinNetwork.REGTEST, () -> 0, kept.store());
    }

    @Test
    void noChildBringsItIntoAMempool() throws Exception {
        deposit(COIN_SAT);
        regtest.mempoolMinimum(2_000);
        CompletionStage<Wallet.FundedTransaction> payment = wallet.send(Wallet.UNNAMED, FUNDING, PAID_SAT, 253);
        Bytes parent = get(refused);
        Unspent change = get(wallet.utxos()).getFirst().output();
        Bytes child = ChildTransaction.of(ChainTransaction.parse(parent), change.outPoint().index(),
                new ClaimRequest.Unconfirmed(Transaction.read(parent.toArray()).weight(),
                        COIN_SAT - PAID_SAT - change.amountSat()), 5_000, change.amountSat() / 2).orElseThrow();

        get(wallet.signFeeInputs(child, Optional.of(parent))
                .thenCompose(signed -> chain.publishPackage(List.of(parent, signed))).handle((taken, no) -> taken));
        heard.complete(null);

        assertThatThrownBy(() -> get(payment)).hasMessageContaining("nothing was paid");
        assertThat(get(chain.unmined(change.outPoint().txid()))).as("the payment in the mempool").isEmpty();
    }
}
