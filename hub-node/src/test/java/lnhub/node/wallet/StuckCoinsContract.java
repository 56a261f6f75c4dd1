package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import fr.acinq.bitcoin.ByteVector;
import fr.acinq.bitcoin.ScriptWitness;
import fr.acinq.bitcoin.Transaction;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Publisher;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.node.Await;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.channel.Publication;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.ClaimRequest;
import lnhub.protocol.claims.FeeCoins;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;

/** What every wallet does about coins that wait in the mempool, while a claim lacks them. */
abstract class StuckCoinsContract extends ClaimFeesContract {
    /**
     * A block has taken the commitment without our child, and the next ones ask for 10 sat/vB. The HTLC of another
     * channel is due, and needs that coin.
     */
    @Test
    void bringsBackACoinThatPaysForNothingWhenAClaimLacksIt() throws Exception {
        deposit(100_000);
        Transaction commitment = parent(330);
        mine(1, TestMoney.ADDRESS);
        Transaction child = child(commitment, reserve(PURPOSE, 50_000).getFirst());
        balance(0, 100_000 + 330 - 400, 0);
        get(wallet.releaseFees(PURPOSE));
        assertThatThrownBy(() -> reserve(OTHER_PURPOSE, 20_000)).hasCauseInstanceOf(InsufficientFunds.class);
        // One input and one output at 2,500 sat per 1000 weight units.
        long restSat = 100_000 - 1_098;
        balance(0, restSat, 0);
        assertThat(get(chain.unmined(TestMoney.txid(child)))).isEmpty();
        mine(1, TestMoney.ADDRESS);
        balance(restSat, 0, 0);
        assertThat(amounts(reserve(OTHER_PURPOSE, 20_000))).containsExactly(restSat);
    }

    @Test
    void bringsNoneBackForWhatCanWait() throws Exception {
        deposit(100_000);
        Transaction commitment = parent(330);
        mine(1, TestMoney.ADDRESS);
        child(commitment, get(wallet.reserveFreeForFees(PURPOSE, 50_000, 253)).getFirst());
        balance(0, 100_000 + 330 - 400, 0);
        get(wallet.releaseFees(PURPOSE));
        assertThatThrownBy(() -> get(wallet.reserveFreeForFees(OTHER_PURPOSE, 20_000, 253)))
                .hasCauseInstanceOf(InsufficientFunds.class);
        mine(1, TestMoney.ADDRESS);
        balance(100_000 + 330 - 400, 0, 0);
    }

    /** The only coin has paid somebody at 1 sat/vB, and the next blocks ask for 10. */
    @Test
    void paysForAPaymentWhoseChangeAClaimLacks() throws Exception {
        deposit(500_000);
        FundedTransaction payment = get(wallet.send(Wallet.UNNAMED, FUNDING, 100_000, 253));
        ChainTransaction parent = ChainTransaction.parse(payment.signedTx());
        Set<OutPoint> change = Set.of(parent.outPoint(1 - payment.outputIndex()));
        balance(0, 400_000 - payment.feeSat(), 0);
        assertThatThrownBy(() -> reserve(OTHER_PURPOSE, 20_000)).hasCauseInstanceOf(InsufficientFunds.class);
        ChainTransaction child = Await.value("a child", () -> Await.get(chain.unconfirmedSpends(change)).stream()
                .findFirst());
        ClaimRequest.Unconfirmed both = get(chain.unmined(child.txid())).orElseThrow().withAncestors();
        assertThat(both.feeSat() * 1000 / both.weight()).isBetween(2_480L, 2_520L);
        mine(1, TestMoney.ADDRESS);
        balance(400_000 - both.feeSat(), 0, 0);
        assertThat(get(chain.unspentOutput(parent.outPoint(payment.outputIndex())))).as("the payee's").isPresent();
        assertThat(amounts(reserve(OTHER_PURPOSE, 20_000))).containsExactly(400_000 - both.feeSat());
    }

    /** The operator splits the only coin in two, to have one for each channel, and is in no hurry. */
    @Test
    void paysForAPaymentToTheWalletItself() throws Exception {
        deposit(500_000);
        FundedTransaction split = get(wallet.send(Wallet.UNNAMED, wallet.scriptOf(get(wallet.newAddress())),
                100_000, 253));
        Set<OutPoint> change = Set.of(new OutPoint(split.txid(), 1 - split.outputIndex()));
        balance(0, 500_000 - split.feeSat(), 0);
        Await.until("a child", () -> {
            assertThatThrownBy(() -> reserve(PURPOSE, 20_000)).hasCauseInstanceOf(InsufficientFunds.class);
            return !Await.get(chain.unconfirmedSpends(change)).isEmpty();
        });
        ClaimRequest.Unconfirmed both = get(chain.unmined(get(chain.unconfirmedSpends(change)).getFirst().txid()))
                .orElseThrow().withAncestors();
        assertThat(both.feeSat() * 1000 / both.weight()).isBetween(2_480L, 2_520L);
    }

    /** The mempool has come to ask for more while the peer took its time to sign. All coins are in that funding. */
    @Test
    void paysForAFundingThatTheMempoolHasRefused() throws Exception {
        deposit(500_000);
        Published full = new Published.Rejected(Published.Cause.FEE_TOO_LOW, "mempool min fee not met");
        Chain dear = (Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> method.getName().equals("publish")
                        ? CompletableFuture.completedFuture(full) : method.invoke(chain, arguments));
        wallet.close();
        wallet = open(dear, kept);
        FundedTransaction funding = get(wallet.fund(FUNDING, 100_000, 253));
        Set<OutPoint> change = Set.of(new OutPoint(funding.txid(), 1 - funding.outputIndex()));
        get(new Publisher(dear, wallet).publish(funding.signedTx()));
        assertThatThrownBy(() -> reserve(PURPOSE, 20_000)).hasCauseInstanceOf(InsufficientFunds.class);
        mine(1, TestMoney.ADDRESS);

        Await.until("a child", () -> {
            assertThatThrownBy(() -> reserve(PURPOSE, 20_000)).hasCauseInstanceOf(InsufficientFunds.class);
            return !Await.get(chain.unconfirmedSpends(change)).isEmpty();
        });

        long feeSat = get(chain.unmined(get(chain.unconfirmedSpends(change)).getFirst().txid())).orElseThrow()
                .withAncestors().feeSat();
        mine(1, TestMoney.ADDRESS);
        balance(400_000 - feeSat, 0, 0);
    }

    /** In the mempool; its first output is for anybody to take. */
    Transaction parent(long outputSat) throws Exception {
        Transaction own = reward();
        Transaction parent = TestMoney.spend(own, TestMoney.pay(outputSat, FUNDING),
                TestMoney.pay(own.txOut.getFirst().amount.toLong() - outputSat - 5_000));
        assertThat(publish(TestMoney.raw(parent))).isInstanceOf(Published.Accepted.class);
        return parent;
    }

    /** In the mempool, with a fee of 400 sat. */
    Transaction child(Transaction parent, FeeInput coin) throws Exception {
        Transaction child = new Transaction(2, List.of(TestMoney.input(parent), TestMoney.input(coin.outPoint())),
                List.of(TestMoney.pay(parent.txOut.getFirst().amount.toLong() + coin.amountSat() - 400,
                        get(wallet.closingScript()))), 0)
                .updateWitness(0, new ScriptWitness(List.of(new ByteVector(new byte[] {0x51}))));
        assertThat(publish(get(wallet.signFeeInputs(TestMoney.raw(child), Optional.empty()))))
                .isInstanceOf(Published.Accepted.class);
        return child;
    }

    /** As a channel does that gets no coins. Others give theirs back with each look: a block makes that forgotten. */
    private void askUntilReplaced(Transaction stuck, long lackedSat, Bytes32... givenUp) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (get(chain.unmined(TestMoney.txid(stuck))).isPresent()) {
            assertThat(System.nanoTime()).as("the coin is brought back in time").isLessThan(end);
            for (Bytes32 purpose : givenUp) {
                get(wallet.releaseFees(purpose));
            }
            assertThatThrownBy(() -> reserve(OTHER_PURPOSE, lackedSat)).hasCauseInstanceOf(InsufficientFunds.class);
        }
    }

    /** Coins get stuck when fees are high, and then the mempool is too large to be told of. */
    @Test
    void bringsBackACoinFromAMempoolThatIsNotWatched() throws Exception {
        deposit(100_000);
        Transaction commitment = parent(330);
        mine(1, TestMoney.ADDRESS);
        Transaction child = child(commitment, reserve(PURPOSE, 50_000).getFirst());
        get(wallet.releaseFees(PURPOSE));
        wallet.close();
        wallet = open(CrowdedMempool.of(chain), kept);
        askUntilReplaced(child, 20_000);
        mine(1, TestMoney.ADDRESS);
        balance(100_000 - 1_098, 0, 0);
    }

    /**
     * Fees rise again before a block has what was to bring the coin back. Most coins are change, and so is all that
     * this transaction pays: bitcoind lists such a one only when it is asked to.
     */
    @Test
    void bringsBackACoinAgainWhoseWayBackHasFallenBehind() throws Exception {
        deposit(500_000);
        long coinSat = 100_000 - get(wallet.send(Wallet.UNNAMED, FUNDING, 400_000, 253)).feeSat();
        mine(1, TestMoney.ADDRESS);
        Transaction commitment = parent(330);
        mine(1, TestMoney.ADDRESS);
        balance(coinSat, 0, 0);
        FeeInput coin = reserve(PURPOSE, 50_000).getFirst();
        Transaction child = child(commitment, coin);
        balance(0, coinSat + 330 - 400, 0);
        get(wallet.releaseFees(PURPOSE));
        askUntilReplaced(child, 20_000);
        balance(0, coinSat - 1_098, 0);
        Transaction back = TestMoney.of(get(chain.unconfirmedSpends(Set.of(coin.outPoint()))).getFirst());
        restartAt(10_000);
        askUntilReplaced(back, 20_000);
        balance(0, coinSat - 4_390, 0);
    }

    private void restartAt(int feeratePerKw) throws Exception {
        wallet.close();
        FeeRates dearer = new FeeRates(new TreeMap<>(Map.of(1, feeratePerKw)), FeeRates.FLOOR_PER_KW);
        wallet = open((Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> method.getName().equals("feeRates")
                        ? CompletableFuture.completedFuture(dearer) : method.invoke(chain, arguments)), kept);
    }

    /** A program makes one coin of thirty at 1 sat/vB. At 200, to spend them all once more would cost 416,000 sat. */
    @Test
    void spendsNoMoreCoinsThanItTakesToBringAllBack() throws Exception {
        assertThat(costInAStorm(joinThirtyCoins())).isLessThan(25_000);
    }

    Transaction joinThirtyCoins() throws Exception {
        deposit(LongStream.generate(() -> 100_000).limit(30).toArray());
        List<OutPoint> coins = get(wallet.utxos()).stream().map(coin -> coin.output().outPoint()).toList();
        Transaction joined = toItself(coins, 2_997_500);
        balance(0, 2_997_500, 0);
        return joined;
    }

    Transaction toItself(List<OutPoint> coins, long restSat) throws Exception {
        Transaction tx = new Transaction(2, coins.stream().map(TestMoney::input).toList(),
                List.of(TestMoney.pay(restSat, get(wallet.closingScript()))), 0);
        assertThat(publish(get(wallet.signFeeInputs(TestMoney.raw(tx), Optional.empty()))))
                .isInstanceOf(Published.Accepted.class);
        return tx;
    }

    /** @return what it costs that all coins are back with the next block */
    long costInAStorm(Transaction stuck) throws Exception {
        restartAt(50_000);
        Await.until("a replacement", () -> {
            Await.get(wallet.reserveForFees(PURPOSE, 20_000, 50_000).exceptionally(none -> List.of()));
            return Await.get(chain.unmined(TestMoney.txid(stuck))).isEmpty();
        });
        ChainTransaction back = get(chain.unconfirmedSpends(Set.copyOf(ChainTransaction.parse(TestMoney.raw(stuck))
                .inputs().stream().map(ChainTransaction.Input::outPoint).toList()))).getFirst();
        long feeSat = get(chain.unmined(back.txid())).orElseThrow().alone().feeSat();
        mine(1, TestMoney.ADDRESS);
        Await.until("all coins", () -> Await.get(wallet.utxos()).stream()
                .filter(coin -> coin.output().confirmations() > 0)
                .mapToLong(coin -> coin.output().amountSat()).sum() == 3_000_000 - feeSat);
        return feeSat;
    }

    /** A program has added a coin of the wallet to what it takes from a swap, and its lease is over. */
    @Test
    void leavesAloneWhatBringsMoneyIn() throws Exception {
        deposit(100_000, 150_000);
        Transaction swap = parent(700_000);
        mine(1, TestMoney.ADDRESS);
        Transaction commitment = parent(330);
        mine(1, TestMoney.ADDRESS);
        List<FeeInput> coins = reserve(PURPOSE, 200_000);
        child(swap, coins.getFirst());
        Transaction child = child(commitment, coins.getLast());
        balance(0, 950_330 - 2 * 400, 0);
        get(wallet.releaseFees(PURPOSE));
        askUntilReplaced(child, 20_000);
        balance(0, 950_000 - 400 - 1_098, 0);
        mine(1, TestMoney.ADDRESS);
        balance(950_000 - 400 - 1_098, 0, 0);
    }

    /**
     * A channel takes its child for thrown out when the mempool asks for more than that pays, and gives its coins back.
     * But the peer's child may keep the commitment there, and ours with it. Then an HTLC comes due.
     */
    @Test
    void keepsACoinAgainForTheClaimThatStillSpendsIt() throws Exception {
        deposit(100_000, 150_000);
        Transaction commitment = parent(330);
        Bytes32 purpose = purpose(commitment);
        FeeInput coin = reserve(purpose, 1_000).getFirst();
        child(commitment, coin);
        balance(150_000, 100_000 + 330 - 400, 0);
        get(wallet.releaseFees(purpose));
        balance(150_000, 100_000 + 330 - 400, 0);
        assertThat(reserve(purpose, 20_000)).as("though another is free").containsExactly(coin);
        assertThat(reserve(purpose, 200_000)).startsWith(coin);
    }

    /** Many channels have closed in one block. At 500 sat/vB each coin that is brought back costs 55,000 sat. */
    @Test
    void bringsBackNoMoreCoinsThanAreLacking() throws Exception {
        deposit(100_000, 150_000);
        Transaction first = parent(330);
        mine(1, TestMoney.ADDRESS);
        Transaction second = parent(330);
        mine(1, TestMoney.ADDRESS);
        List<FeeInput> coins = reserve(PURPOSE, 200_000);
        Transaction larger = child(first, coins.getFirst());
        child(second, coins.getLast());
        balance(0, 250_660 - 2 * 400, 0);
        get(wallet.releaseFees(PURPOSE));
        askUntilReplaced(larger, 20_000);
        balance(0, 250_330 - 400 - 1_098, 0);
        mine(1, TestMoney.ADDRESS);
        balance(250_330 - 400 - 1_098, 0, 0);
    }

    /** A small HTLC is not worth what blocks ask for now. One that still wants its coin keeps it. */
    @Test
    void bringsBackTheCoinOfAClaimThatHasFallenBehind() throws Exception {
        deposit(100_000, 150_000);
        Transaction wanted = parent(20_000);
        mine(1, TestMoney.ADDRESS);
        Transaction small = parent(20_000);
        mine(1, TestMoney.ADDRESS);
        Transaction stays = child(wanted, reserve(purpose(wanted), 120_000).getFirst());
        Transaction behind = child(small, reserve(purpose(small), 1_000).getFirst());
        balance(0, 290_000 - 2 * 400, 0);
        askUntilReplaced(behind, 500_000, purpose(small));
        assertThat(get(chain.unmined(TestMoney.txid(stays)))).isPresent();
        mine(1, TestMoney.ADDRESS);
        balance(170_000 - 400 + 100_000 - 1_098, 0, 0);
    }

    /** Without anchors a child spends our balance, which looks like a coin and is none of the wallet's. */
    @Test
    void bringsBackTheCoinOfAChildOfOurBalance() throws Exception {
        deposit(100_000);
        Transaction own = reward();
        long balanceSat = own.txOut.getFirst().amount.toLong() - 5_000;
        Transaction commitment = TestMoney.spend(own, TestMoney.pay(balanceSat));
        assertThat(publish(TestMoney.raw(commitment))).isInstanceOf(Published.Accepted.class);
        mine(1, TestMoney.ADDRESS);
        FeeInput coin = reserve(purpose(commitment), 50_000).getFirst();
        Transaction child = TestMoney.sign(new Transaction(2,
                List.of(TestMoney.input(commitment), TestMoney.input(coin.outPoint())),
                List.of(TestMoney.pay(balanceSat + 100_000 - 400, get(wallet.closingScript()))), 0), commitment);
        assertThat(publish(get(wallet.signFeeInputs(TestMoney.raw(child), Optional.empty()))))
                .isInstanceOf(Published.Accepted.class);
        balance(0, balanceSat + 100_000 - 400, 0);
        askUntilReplaced(child, 20_000, purpose(commitment));
        balance(0, 100_000 - 1_098, 0);
    }

    /**
     * A full mempool has thrown out the child of a heavy commitment, whose coin was given back and pays for two HTLCs
     * by now. The peer takes the small one, and brings that child back right behind. No block takes it, and the other
     * HTLC is not worth outbidding what it pays for the whole commitment.
     */
    @Test
    void aClaimGetsAnotherCoinWhenAnOldOneComesBackWithItsOwn() throws Exception {
        deposit(100_000, 150_000);
        Transaction htlc = parent(100_000);
        mine(1, TestMoney.ADDRESS);
        Transaction small = parent(10_000);
        mine(1, TestMoney.ADDRESS);
        Transaction commitment = parent(330);
        Bytes child = get(wallet.signFeeInputs(
                claim(List.of(commitment), reserve(purpose(commitment), 60_000), 60_000), Optional.empty()));
        get(wallet.releaseFees(purpose(commitment)));
        assertThat(look(htlc, small)).as("whether the mempool has the claim at first").isTrue();

        assertThat(publish(claim(List.of(small), List.of(), 6_000))).isInstanceOf(Published.Accepted.class);
        assertThat(publish(child)).isInstanceOf(Published.Accepted.class);
        balance(150_000, 10_000 - 6_000 + 100_330 - 60_000, 0);
        assertThat(look(htlc) || look(htlc)).as("whether it is back, with the coin that is free").isTrue();
    }

    /** As a channel does. @return whether the mempool has its claim then */
    private boolean look(Transaction... htlcs) throws Exception {
        Bytes claim = claim(List.of(htlcs), reserve(purpose(htlcs[0]), 5_000), 5_000);
        if (get(new Publisher(chain, wallet).publish(new Publication(claim, Optional.empty(), true)))) {
            get(wallet.releaseFees(purpose(htlcs[0])));
        }
        return get(chain.unmined(ChainTransaction.parse(claim).txid())).isPresent();
    }

    /** The wallet has not signed it yet. */
    private Bytes claim(List<Transaction> parents, List<FeeInput> coins, long feeSat) throws Exception {
        long restSat = parents.stream().mapToLong(parent -> parent.txOut.getFirst().amount.toLong()).sum()
                + coins.stream().mapToLong(FeeInput::amountSat).sum() - feeSat;
        ScriptWitness opens = new ScriptWitness(List.of(new ByteVector(new byte[] {0x51})));
        return TestMoney.raw(new Transaction(2, Stream.concat(
                parents.stream().map(parent -> TestMoney.input(parent).updateWitness(opens)),
                coins.stream().map(coin -> TestMoney.input(coin.outPoint()))).toList(),
                List.of(TestMoney.pay(restSat, get(wallet.closingScript()))), 0));
    }

    static Bytes32 purpose(Transaction parent) {
        return FeeCoins.purpose(ChainTransaction.parse(TestMoney.raw(parent)).outPoint(0));
    }
}
