package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.Transaction;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Unmined;
import lnhub.actors.chain.Unspent;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.ClaimRequest.Unconfirmed;
import lnhub.protocol.claims.FeeCoins;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * In a storm the child of a commitment that can wait has fallen behind, and its channel says so with each look. After a
 * block the channel whose HTLC is due may be the first to look.
 */
@Tag("ci")
class GivenUpAfterTheQuestionTest {
    private static final OutPoint ANCHOR = new OutPoint(Bytes32.fromHex("a1".repeat(32)), 0);
    private static final OutPoint COIN = new OutPoint(Bytes32.fromHex("c1".repeat(32)), 0);

    private final BlockingQueue<Bytes> published = new LinkedBlockingQueue<>();
    private final StuckCoins stuck = new StuckCoins(
            (Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(), new Class<?>[] {Chain.class},
                    (proxy, method, given) -> CompletableFuture.completedFuture(answer(method.getName(), given))),
            (bare, parent) -> CompletableFuture.completedFuture(bare),
            coins -> CompletableFuture.completedFuture(true));
    private final List<ChainTransaction> idle = List.of(ChainTransaction.parse(TestMoney.raw(new Transaction(2,
            List.of(TestMoney.input(ANCHOR), TestMoney.input(COIN)), List.of(TestMoney.pay(299_930)), 0))));
    private Unconfirmed paid = new Unconfirmed(700, 400);
    private int estimatePerKw = 10_000;

    /** No block has the commitment. */
    private Object answer(String method, Object[] arguments) {
        return switch (method) {
            case "unspentOutput" -> Optional.of(new Unspent(COIN, 300_000, TestMoney.SCRIPT, 1, 1))
                    .filter(coin -> coin.outPoint().equals(arguments[0]));
            case "unmined" -> Optional.of(new Unmined(paid, paid));
            case "feeRates" -> new FeeRates(new TreeMap<>(Map.of(1, estimatePerKw)), FeeRates.FLOOR_PER_KW);
            case "publish" -> {
                published.add((Bytes) arguments[0]);
                yield new Published.Accepted();
            }
            default -> throw new UnsupportedOperationException(method);
        };
    }

    @Test
    void theCoinComesBackInTheSameBlock() throws InterruptedException {
        stuck.bringBack(Bytes32.ZEROES, 20_000, 10_000, idle);
        stuck.givenBack(FeeCoins.purpose(ANCHOR));
        askUntilItComesBack();
    }

    /** It has a rival that only the miners see. */
    @Test
    void whereItPaysEnoughTheCoinComesBackOnceABlockHasPassedOverIt() throws InterruptedException {
        paid = new Unconfirmed(700, 14_000);
        stuck.givenBack(FeeCoins.purpose(ANCHOR));
        stuck.bringBack(Bytes32.ZEROES, 20_000, 10_000, idle);
        assertThat(published).as("before a block could take it").isEmpty();
        stuck.newBlock();
        stuck.givenBack(FeeCoins.purpose(ANCHOR));
        askUntilItComesBack();
    }

    /** Outbidding it would leave too little to make it again when fees have fallen. */
    @Test
    void whatHasFallenBehindStaysWhereItPaysMostOfItsCoin() throws InterruptedException {
        paid = new Unconfirmed(35_000, 210_000);
        for (int block = 0; block < 3; block++) {
            stuck.givenBack(FeeCoins.purpose(ANCHOR));
            stuck.bringBack(Bytes32.ZEROES, 20_000, 10_000, idle);
            assertThat(published.poll(200, TimeUnit.MILLISECONDS)).as("what outbids it").isNull();
            stuck.newBlock();
        }
    }

    /**
     * A channel hears of a block before the estimates after it are known, and gives its coins back once more. The
     * wallet asks anew: the claim pays enough now, but no block has passed over it since it does.
     */
    @Test
    void whatHadFallenBehindIsNotTakenForPinnedWhenFeesHaveJustFallen() throws InterruptedException {
        whatHasFallenBehindStaysWhereItPaysMostOfItsCoin();
        estimatePerKw = 6_000;
        stuck.givenBack(FeeCoins.purpose(ANCHOR));
        stuck.bringBack(Bytes32.ZEROES, 20_000, 10_000, idle);
        assertThat(published.poll(1, TimeUnit.SECONDS)).as("what outbids it").isNull();
    }

    private void askUntilItComesBack() throws InterruptedException {
        Bytes back = null;
        for (int look = 0; look < 3_000 && back == null; look++) {
            stuck.bringBack(Bytes32.ZEROES, 20_000, 10_000, idle);
            back = published.poll(10, TimeUnit.MILLISECONDS);
        }
        assertThat(back).as("what brings the coin back").isNotNull();
        assertThat(ChainTransaction.parse(back).inputs()).extracting(ChainTransaction.Input::outPoint)
                .containsExactly(COIN);
    }
}
