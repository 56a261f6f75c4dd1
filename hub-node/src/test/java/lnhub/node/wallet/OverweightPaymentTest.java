package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.Transaction;
import fr.acinq.bitcoin.TxOut;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.Wallet;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.transactions.CoinChoice;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.Test;

/**
 * An operator names more coins than a transaction that mempools take can have, and bitcoind goes away as it is handed
 * the payment. The wallet keeps what the chain has not answered, and nothing gives those coins back.
 */
class OverweightPaymentTest extends SeedWalletFixture {
    private static final int COINS = 1_500;
    private static final long COIN_SAT = 10_000;

    @Override
    SeedWallet open() {
        Chain silent = (Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> !method.getName().equals("publish") ? method.invoke(chain, arguments)
                        : CompletableFuture.failedFuture(new ChainException(ChainException.Kind.UNREACHABLE, "away")));
        return SeedWallet.open(silent, TestKeys.SIGNER, BitcoinNetwork.REGTEST, () -> 0, kept.store());
    }

    @Test
    void itsCoinsStayFree() throws Exception {
        Transaction reward = regtest.nodeAt(1).orElseThrow().block().tx.getFirst();
        List<TxOut> outputs = new ArrayList<>(
                Collections.nCopies(COINS, TestMoney.pay(COIN_SAT, get(wallet.closingScript()))));
        outputs.add(TestMoney.pay(reward.txOut.getFirst().amount.toLong() - COINS * COIN_SAT - 100_000));
        regtest.submit(TestMoney.spend(reward, outputs.toArray(TxOut[]::new)));
        regtest.generate(1, TestMoney.SCRIPT);
        balance(COINS * COIN_SAT, 0, 0);
        CoinChoice all = new CoinChoice(get(wallet.utxos()).stream().map(coin -> coin.output().outPoint()).toList(), 1);

        String told = get(wallet.send(Wallet.UNNAMED, FUNDING, 1_000_000, 253, all).handle((paid, failure) ->
                failure != null ? failure.getMessage()
                        : "paid, with a weight of " + Transaction.read(paid.signedTx().toArray()).weight()));
        restart();

        assertThat(get(wallet.balance()).confirmedSat()).as("what is free for who was told: %s", told)
                .isEqualTo(COINS * COIN_SAT);
    }
}
