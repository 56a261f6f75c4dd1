package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.Transaction;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicInteger;
import lnhub.actors.chain.BlockListener;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Wallet.Balance;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;

/**
 * A stranger pays the wallet a crumb, and replaces that again and again. ZMQ tells of each version, and each is gone
 * when the wallet asks for it. With 500 other crumbs to ask for, a few replacements in a second are enough for that.
 */
class ReplacedCrumbsTest extends SeedWalletFixture {
    private static final long COIN_SAT = 500_000;
    private static final long DUST_SAT = 294;
    private static final long STEP_SAT = 150;
    private static final int MOST_VERSIONS = 100;

    private final AtomicInteger versions = new AtomicInteger();
    private volatile BlockListener listener;

    @Test
    void doNotKeepTheWalletFromSayingWhatItHas() throws Exception {
        deposit(COIN_SAT);
        Bytes address = get(wallet.closingScript());
        Transaction from = regtest.nodeAt(regtest.tip().height() - 100).orElseThrow().block().tx.getFirst();
        wallet.close();
        chain = whileAskedForATransaction(chain, () -> replace(from, address));
        wallet = open();
        balance(COIN_SAT, 0, 0);

        replace(from, address);
        assertThat(get(wallet.balance())).isEqualTo(new Balance(COIN_SAT, 0, 0, 0));
        assertThat(versions.get()).as("versions until it has answered").isLessThan(5);
    }

    private void replace(Transaction from, Bytes address) {
        int version = versions.incrementAndGet();
        if (version < MOST_VERSIONS) {
            long restSat = from.txOut.getFirst().amount.toLong() - DUST_SAT - version * STEP_SAT;
            listener.unconfirmed(ChainTransaction.parse(TestMoney.raw(
                    TestMoney.spend(from, TestMoney.pay(restSat), TestMoney.pay(DUST_SAT, address)))));
        }
    }

    private Chain whileAskedForATransaction(Chain real, Runnable meanwhile) {
        return (Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> {
                    if (arguments != null && arguments[arguments.length - 1] instanceof BlockListener follower) {
                        listener = follower;
                    } else if (method.getName().equals("unmined")) {
                        meanwhile.run();
                    }
                    return method.invoke(real, arguments);
                });
    }
}
