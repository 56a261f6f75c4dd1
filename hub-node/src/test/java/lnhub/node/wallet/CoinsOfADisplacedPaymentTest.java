package lnhub.node.wallet;

import static lnhub.node.wallet.ManualSweeper.keepOnly;
import static lnhub.node.wallet.ManualSweeper.offered;
import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.ByteVector;
import fr.acinq.bitcoin.ScriptWitness;
import fr.acinq.bitcoin.Transaction;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Publisher;
import lnhub.actors.chain.Wallet;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A block has taken a commitment without our child, which no mempool has any more. Its coin goes into a payment at 1
 * sat/vB that leaves the fee reserve as its change. Somebody who has kept the child publishes it in the place of
 * that, at 5 sat/vB. Blocks ask for 10 from then on, and a claim asks for coins.
 */
@Tag("proof")
class CoinsOfADisplacedPaymentTest extends RealBitcoindFixture {
    private static final int BLOCKS = 18;
    private static final int BLOCKS_PER_KW = 2_500;
    private static final long RESERVE_SAT = 300_000;
    private static final long ANCHOR_SAT = 330;
    private static final long CHILD_FEE_SAT = 750;
    private static final long SMALL_SAT = 1_500;
    private static final long LARGE_SAT = 1_300_000;
    private static final Duration BETWEEN_BLOCKS = Duration.ofMillis(500);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Set<String> OF_THE_MEMPOOL = Set.of("spendableOutput", "unconfirmedSpends");

    private volatile boolean mempoolLoads;

    @Override
    Wallet open(Chain on, MemoryWalletStore kept) throws Exception {
        return super.open(loading(on), kept);
    }

    private Chain loading(Chain real) {
        return (Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, args) -> mempoolLoads && OF_THE_MEMPOOL.contains(method.getName())
                        ? CompletableFuture.failedFuture(new ChainException(ChainException.Kind.BUSY, "still loading"))
                        : method.invoke(real, args));
    }

    private void begin(boolean ofTheSeed, long... coinsSat) throws Exception {
        if (ofTheSeed) {
            wallet.close();
            wallet = ManualSweeper.seedWallet(chain, new MemoryWalletStore().store());
        }
        deposit(coinsSat);
        wallet.feeReserve(() -> RESERVE_SAT);
    }

    private Bytes oldChild() throws Exception {
        Bytes child = child(CHILD_FEE_SAT);
        keepOnly(fees());
        return child;
    }

    private Bytes child(long feeSat) throws Exception {
        pay(FUNDING, ANCHOR_SAT);
        mine(1, TestMoney.ADDRESS);
        Transaction commitment = TestMoney.of(
                get(chain.block(get(chain.tip()).height())).orElseThrow().transactions().getLast());
        FeeInput coin = keepOnly(fees(), offered(fees()).stream().filter(sat -> sat > feeSat).findFirst()
                .orElseThrow()).getFirst();
        return get(wallet.signFeeInputs(TestMoney.raw(new Transaction(2,
                List.of(TestMoney.input(commitment), TestMoney.input(coin.outPoint())),
                List.of(TestMoney.pay(ANCHOR_SAT + coin.amountSat() - feeSat, get(wallet.closingScript()))), 0)
                .updateWitness(0, new ScriptWitness(List.of(new ByteVector(new byte[] {0x51}))))), Optional.empty()));
    }

    private void aClaimGetsCoins() throws Exception {
        Bytes child = oldChild();
        get(wallet.send(Wallet.UNNAMED, FUNDING, 900_000, 253));
        assertThat(get(chain.publish(child))).isInstanceOf(Published.Accepted.class);
        if (ask(1, BETWEEN_BLOCKS) == 0) {
            aClaimGetsWithin(BLOCKS, 1);
        }
    }

    /** Blocks are counted and not time: after the last one the wallet may take as long as a busy machine needs. */
    private void aClaimGetsWithin(int blocks, long leastSat) throws Exception {
        long gotSat = 0;
        for (int block = 1; block <= blocks && gotSat < leastSat; block++) {
            rpc.call("generateblock", TestMoney.ELSEWHERE, payingEnough());
            gotSat = ask(leastSat, block < blocks ? BETWEEN_BLOCKS : PATIENCE);
        }
        assertThat(gotSat).as("what a claim gets of %s", get(wallet.balance())).isGreaterThanOrEqualTo(leastSat);
    }

    /** Again and again, as a channel does: the wallet reads blocks in its own time. */
    private long ask(long leastSat, Duration atMost) throws Exception {
        long gotSat = 0;
        for (long end = System.nanoTime() + atMost.toNanos(); gotSat < leastSat && System.nanoTime() < end;) {
            List<FeeInput> utxos = get(fees().feeUtxos());
            Set<OutPoint> taken = get(fees().keepForFees(utxos));
            gotSat = utxos.stream().filter(utxo -> !taken.contains(utxo.outPoint())).mapToLong(FeeInput::amountSat)
                    .sum();
        }
        return gotSat;
    }

    /** All that waits, where some of it pays what blocks ask for: there is only one transaction, and its child. */
    private List<String> payingEnough() throws Exception {
        // In one call: the wallet may replace what waits at any moment.
        var waiting = rpc.call("getrawmempool", true);
        String[] inOrder = new String[waiting.size()];
        boolean enough = false;
        for (var entry : waiting.properties()) {
            var paid = entry.getValue();
            long feeSat = paid.path("fees").path("ancestor").decimalValue().movePointRight(8).longValueExact();
            enough |= feeSat * 1000 / (4 * paid.path("ancestorsize").asLong()) >= BLOCKS_PER_KW * 9 / 10;
            inOrder[paid.path("ancestorcount").asInt() - 1] = entry.getKey();
        }
        return enough ? List.of(inOrder) : List.of();
    }

    @Test
    void theOtherCoinOfThePaymentPaysForAClaimInTheWalletOfBitcoind() throws Exception {
        begin(false, 600_000, 700_000);
        aClaimGetsCoins();
    }

    @Test
    void andInThatOfTheSeed() throws Exception {
        begin(true, 600_000, 700_000);
        aClaimGetsCoins();
    }

    /** As an operator may name them. That of the child is too small to be taken out of it, or to pay for a claim. */
    private CoinChoice allCoins() throws Exception {
        return new CoinChoice(get(wallet.utxos()).stream().map(coin -> coin.output().outPoint()).toList(), 1);
    }

    private void aClaimGetsTheLargeCoinWithin(int blocks) throws Exception {
        aClaimGetsWithin(blocks, LARGE_SAT);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aSmallCoinDoesNotHoldTheLargeOne(boolean ofTheSeed, boolean childIsMined) throws Exception {
        begin(ofTheSeed, SMALL_SAT, LARGE_SAT);
        Bytes child = oldChild();
        get(wallet.send(Wallet.UNNAMED, FUNDING, 900_000, 253, allCoins()));
        assertThat(get(chain.publish(child))).isInstanceOf(Published.Accepted.class);
        if (childIsMined) {
            mine(1, TestMoney.ELSEWHERE);
        }

        aClaimGetsTheLargeCoinWithin(childIsMined ? ReservedCoins.BURIED - 2 : BLOCKS);
    }

    /** The peer spends the anchor himself, and pays with a coin of his own. */
    private void outbid(Bytes child) throws Exception {
        Transaction reward = TestMoney.of(
                get(chain.block(get(chain.tip()).height() - 100)).orElseThrow().transactions().getFirst());
        Transaction his = new Transaction(2,
                List.of(Transaction.read(child.toArray()).txIn.getFirst(), TestMoney.input(reward)),
                List.of(TestMoney.pay(reward.txOut.getFirst().amount.toLong() - 5_000)), 0);
        assertThat(get(chain.publish(TestMoney.raw(TestMoney.sign(his, 1, reward)))))
                .isInstanceOf(Published.Accepted.class);
    }

    /** So its payer must not pay anew before a block has what took its coin. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thePaymentIsMadeAfterAllWhereNeitherClaimGetsIntoABlock(boolean ofTheSeed) throws Exception {
        begin(ofTheSeed, SMALL_SAT, LARGE_SAT);
        Bytes child = oldChild();
        Wallet.FundedTransaction payment = get(wallet.send(Wallet.UNNAMED, FUNDING, 900_000, 253, allCoins()));
        assertThat(get(chain.publish(child))).isInstanceOf(Published.Accepted.class);
        aClaimGetsTheLargeCoinWithin(BLOCKS);
        assertThat(get(chain.unmined(payment.txid()))).isEmpty();

        outbid(child);
        keepOnly(fees());
        rpc.call("generateblock", TestMoney.ELSEWHERE, List.of());

        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (get(chain.unmined(payment.txid())).isEmpty()) {
            assertThat(System.nanoTime()).as("until the wallet has published it again").isLessThan(end);
        }
        mine(1, TestMoney.ELSEWHERE);
        assertThat(get(chain.unspentOutput(new OutPoint(payment.txid(), payment.outputIndex())))).isPresent();
    }

    /** The peer publishes the child, and then signs. No mempool ever has the funding. */
    private void aFundingIsKeptOut(boolean ofTheSeed, boolean childIsMined) throws Exception {
        begin(ofTheSeed, SMALL_SAT, LARGE_SAT);
        Bytes child = oldChild();
        Wallet.FundedTransaction funding = get(wallet.fund(FUNDING, 900_000, 253, allCoins()));
        assertThat(get(chain.publish(child))).isInstanceOf(Published.Accepted.class);
        get(wallet.adopt(funding.txid()));
        assertThat(get(chain.publish(funding.signedTx()))).isInstanceOf(Published.Rejected.class);
        if (childIsMined) {
            mine(1, TestMoney.ELSEWHERE);
        }

        aClaimGetsTheLargeCoinWithin(BLOCKS);
    }

    @Test
    void norThatOfAFundingInTheWalletOfTheSeed() throws Exception {
        aFundingIsKeptOut(true, false);
    }

    @Test
    void norInThatOfBitcoind() throws Exception {
        aFundingIsKeptOut(false, false);
    }

    /** bitcoind tells of no conflict with what it has never had, and its mempool has no rival any more. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void norOnceABlockHasWhatKeptTheFundingOut(boolean ofTheSeed) throws Exception {
        aFundingIsKeptOut(ofTheSeed, true);
    }

    /** He waits for a block before he signs: then the funding is not refused for its fee, and nobody adopts it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void norWhereThePeerSignsOnlyAfterThatBlock(boolean ofTheSeed) throws Exception {
        begin(ofTheSeed, SMALL_SAT, LARGE_SAT);
        Bytes child = oldChild();
        Publisher publisher = new Publisher(chain, wallet);
        Wallet.FundedTransaction funding = get(publisher.fund(FUNDING, 900_000, 253, allCoins()));
        assertThat(get(chain.publish(child))).isInstanceOf(Published.Accepted.class);
        mine(1, TestMoney.ELSEWHERE);
        get(publisher.publish(funding.signedTx()));

        aClaimGetsTheLargeCoinWithin(ReservedCoins.BURIED - 2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theChangeOfAFundingThatIsKeptOutDoesNotCount(boolean ofTheSeed) throws Exception {
        begin(ofTheSeed, LARGE_SAT);
        Bytes child = oldChild();
        Wallet.FundedTransaction funding = get(wallet.fund(FUNDING, 100_000, 253));
        assertThat(get(chain.publish(child))).isInstanceOf(Published.Accepted.class);
        get(wallet.adopt(funding.txid()));
        mine(1, TestMoney.ELSEWHERE);
        wallet.feeReserve(() -> 0);

        balance(LARGE_SAT + ANCHOR_SAT - CHILD_FEE_SAT, 0, 0);
    }

    @Test
    void aClaimGetsTheCoinOfADeadFundingWhileTheMempoolIsLoaded() throws Exception {
        aFundingIsKeptOut(false, true);
        keepOnly(fees());
        pay(get(wallet.closingScript()), 10_000);
        mine(1, TestMoney.ADDRESS);
        mempoolLoads = true;

        assertThat(keepOnly(fees(), LARGE_SAT))
                .extracting(FeeInput::amountSat).contains(LARGE_SAT);
    }

    /** By its age here; a full mempool does the same. */
    private void theMempoolDropsAll() throws Exception {
        rpc.call("setmocktime", rpc.call("getblockchaininfo").path("time").asLong() + TimeUnit.DAYS.toSeconds(15));
        pay(FUNDING, ANCHOR_SAT);
    }

    /** bitcoind takes the coin for spent by that claim, and refuses to lock it. */
    @Test
    void andAgainWhenTheMempoolHasDroppedAClaimThatGaveItBack() throws Exception {
        aFundingIsKeptOut(false, true);
        keepOnly(fees());
        pay(get(wallet.closingScript()), 10_000);
        mine(1, TestMoney.ADDRESS);
        Bytes claim = child(20_000);
        assertThat(get(chain.publish(claim))).isInstanceOf(Published.Accepted.class);
        keepOnly(fees());
        theMempoolDropsAll();
        assertThat(get(chain.unmined(TestMoney.txid(Transaction.read(claim.toArray()))))).isEmpty();

        assertThat(keepOnly(fees(), LARGE_SAT))
                .extracting(FeeInput::amountSat).contains(LARGE_SAT);
    }
}
