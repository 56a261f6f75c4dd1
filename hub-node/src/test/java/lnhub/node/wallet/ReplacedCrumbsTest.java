package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.Transaction;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import lnhub.actors.chain.BlockListener;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Wallet.Balance;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A stranger pays the wallet a crumb, and replaces that again and again. ZMQ tells of each version, and each is gone
 * when the wallet asks for it. With 500 other crumbs to ask for, a few replacements in a second are enough for that.
 */
@Tag("ci")
class ReplacedCrumbsTest extends SeedWalletFixture {
    private static final long COIN_SAT = 500_000;
    private static final long DUST_SAT = 294;
    private static final long STEP_SAT = 150;
    private static final int MOST_VERSIONS = 100;
    private static final int CRUMBS = 40;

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

    /** All wait before it is asked, and he takes them back one by one: each costs him what another version does. */
    @Test
    void norDoManyThatAreTakenBackInTurn() throws Exception {
        deposit(COIN_SAT);
        Bytes address = get(wallet.closingScript());
        int first = regtest.tip().height() - 99;
        regtest.generate(CRUMBS, TestMoney.SCRIPT);
        Queue<Transaction> replacements = new ConcurrentLinkedQueue<>();
        for (int height = first; height < first + CRUMBS; height++) {
            Transaction from = regtest.nodeAt(height).orElseThrow().block().tx.getFirst();
            long restSat = from.txOut.getFirst().amount.toLong() - DUST_SAT - 2 * STEP_SAT;
            regtest.submit(TestMoney.spend(from, TestMoney.pay(restSat), TestMoney.pay(DUST_SAT, address)));
            replacements.add(TestMoney.spend(from, TestMoney.pay(restSat)));
        }
        Runnable takeBack = () -> Optional.ofNullable(replacements.poll()).ifPresent(regtest::submit);
        wallet.close();
        chain = whileAskedForATransaction(chain, takeBack);
        wallet = open();
        balance(COIN_SAT, CRUMBS * DUST_SAT, 0);

        takeBack.run();

        assertThat(get(wallet.balance()).confirmedSat()).isEqualTo(COIN_SAT);
        assertThat(CRUMBS - replacements.size()).as("crumbs taken back until it has answered").isLessThan(5);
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
