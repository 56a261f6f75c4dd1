package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.Transaction;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Unmined;
import lnhub.actors.chain.Unspent;
import lnhub.node.Await;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.ClaimRequest.Unconfirmed;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;

/** The seed's wallet asks for stuck coins while it holds its own lock, and takes that lock to sign. */
class StuckCoinsLockOrderTest {
    private static final OutPoint COIN = new OutPoint(Bytes32.fromHex("c1".repeat(32)), 0);
    private static final Unconfirmed BEHIND = new Unconfirmed(440, 120);

    private final CompletableFuture<Boolean> signedUnderLock = new CompletableFuture<>();
    private StuckCoins stuck;

    /** As bitcoind seems to a thread that a busy machine has set aside for a moment. */
    private static Chain answeringAtOnce() {
        Map<String, Object> answers = Map.of(
                "unspentOutput", Optional.of(new Unspent(COIN, 100_000, TestMoney.SCRIPT, 1, 1)),
                "unmined", Optional.of(new Unmined(BEHIND, BEHIND)),
                "feeRates", new FeeRates(new TreeMap<>(Map.of(1, 10_000)), FeeRates.FLOOR_PER_KW),
                "publish", new Published.Accepted());
        return (Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> CompletableFuture.completedFuture(answers.get(method.getName())));
    }

    @Test
    void nothingIsSignedUnderTheLockOfTheStuckCoins() {
        stuck = new StuckCoins(answeringAtOnce(), (bare, parent) -> {
            signedUnderLock.complete(Thread.holdsLock(stuck));
            return CompletableFuture.completedFuture(bare);
        }, coins -> CompletableFuture.completedFuture(!Thread.holdsLock(stuck)));
        Transaction idle = new Transaction(2, List.of(TestMoney.input(COIN)), List.of(TestMoney.pay(99_880)), 0);
        stuck.bringBack(Bytes32.ZEROES, 20_000, 1_000, List.of(ChainTransaction.parse(TestMoney.raw(idle))));
        assertThat(Await.get(signedUnderLock)).isFalse();
    }
}
