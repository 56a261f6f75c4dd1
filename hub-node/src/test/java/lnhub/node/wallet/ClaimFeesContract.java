package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import fr.acinq.bitcoin.Transaction;
import java.util.List;
import java.util.Optional;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Tip;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.Balance;
import lnhub.actors.chain.Wallet.Coin;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.ChildTransaction;
import lnhub.protocol.claims.ClaimRequest;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How every wallet pays the fees of claims. */
abstract class ClaimFeesContract extends WalletFixture {
    List<FeeInput> reserve(Bytes32 purpose, long amountSat) throws Exception {
        return get(wallet.reserveForFees(purpose, amountSat, 1_000));
    }

    static List<Long> amounts(List<FeeInput> coins) {
        return coins.stream().map(FeeInput::amountSat).toList();
    }

    @Test
    void keepsCoinsForFees() throws Exception {
        deposit(100_000, 200_000, 300_000);
        List<FeeInput> first = reserve(PURPOSE, 150_000);
        assertThat(amounts(first)).containsExactly(200_000L);
        assertThat(first.getFirst().maxWitnessSize()).isEqualTo(FeeInput.P2WPKH_WITNESS_SIZE);
        balance(400_000, 0, 200_000);
        assertThat(reserve(PURPOSE, 1)).isEqualTo(first);
        // Spending the coin costs 273 sat at this rate: what it brings is less than what it is.
        assertThat(amounts(reserve(OTHER_PURPOSE, 100_000))).containsExactly(300_000L);
        restart();
        balance(100_000, 0, 500_000);
        List<FeeInput> more = reserve(PURPOSE, 200_000);
        assertThat(amounts(more)).containsExactly(200_000L, 100_000L);
        assertThat(more.getFirst()).isEqualTo(first.getFirst());
        balance(0, 0, 600_000);
        assertThatThrownBy(() -> get(wallet.fund(FUNDING, 50_000, 253))).hasCauseInstanceOf(InsufficientFunds.class);
        assertThat(get(wallet.utxos())).allMatch(Coin::locked);
        get(wallet.releaseFees(PURPOSE));
        get(wallet.releaseFees(Bytes32.ZEROES));
        balance(300_000, 0, 300_000);
        restart();
        balance(300_000, 0, 300_000);
        check(get(wallet.fund(FUNDING, 250_000, 253)), 250_000, 253);
    }

    /** A claim pays what there is rather than nothing. */
    @Test
    void keepsAllThereIsWhenThatDoesNotSuffice() throws Exception {
        deposit(100_000, 50_000);
        assertThat(amounts(reserve(PURPOSE, 60_000))).containsExactly(100_000L);
        balance(50_000, 0, 100_000);
        assertThat(amounts(reserve(PURPOSE, 160_000))).containsExactly(100_000L, 50_000L);
        balance(0, 0, 150_000);
        assertThatThrownBy(() -> reserve(OTHER_PURPOSE, 1_000)).hasCauseInstanceOf(InsufficientFunds.class);
        assertThatThrownBy(() -> reserve(PURPOSE, 0)).hasCauseInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> get(wallet.reserveForFees(PURPOSE, 1, 252)))
                .hasCauseInstanceOf(IllegalArgumentException.class);
    }

    /** A transaction of a coin of the wallet and the test's own, which is signed already, that pays to the wallet. */
    private Transaction claim(FeeInput coin, Transaction own, long feeSat) throws Exception {
        Transaction bare = new Transaction(2, List.of(TestMoney.input(coin.outPoint()), TestMoney.input(own)), List.of(
                TestMoney.pay(own.txOut.getFirst().amount.toLong() + coin.amountSat() - feeSat,
                        get(wallet.closingScript()))), 0);
        return TestMoney.sign(bare, 1, own);
    }

    private Bytes signed(Transaction claim) throws Exception {
        Bytes signed = get(wallet.signFeeInputs(TestMoney.raw(claim), Optional.empty()));
        Transaction after = Transaction.read(signed.toArray());
        assertThat(after.txid).isEqualTo(claim.txid);
        assertThat(after.txIn.get(1).witness).isEqualTo(claim.txIn.get(1).witness);
        return signed;
    }

    Transaction reward() throws Exception {
        Tip tip = get(chain.tip());
        return TestMoney.of(get(chain.block(tip.height() - 99)).orElseThrow().transactions().getFirst());
    }

    Published publish(Bytes raw) throws Exception {
        return get(chain.publish(raw));
    }

    @Test
    void signsItsFeeInputsAndNoOthers() throws Exception {
        deposit(100_000);
        FeeInput coin = reserve(PURPOSE, 50_000).getFirst();
        Transaction claim = claim(coin, reward(), 20_000);
        Bytes signed = signed(claim);
        assertThat(publish(signed)).isInstanceOf(Published.Accepted.class);
        int witness = Transaction.read(signed.toArray()).txIn.getFirst().witness.stack.stream()
                .mapToInt(item -> 1 + item.size()).sum() + 1;
        assertThat(witness).isBetween(coin.maxWitnessSize() - 6, coin.maxWitnessSize());
        // The parent of what is signed already may be unknown: a commitment that goes out in the same package.
        Transaction parent = TestMoney.spend(reward(), TestMoney.pay(330_000));
        Transaction child = claim(coin, parent, 60_000);
        assertThat(Transaction.read(signed(child).toArray()).txIn.getFirst().witness.stack).hasSize(2);
        assertThatThrownBy(() -> get(wallet.signFeeInputs(TestMoney.raw(
                TestMoney.unsigned(2, 0, TestMoney.FINAL, parent, TestMoney.pay(1_000))), Optional.empty())))
                .hasCauseInstanceOf(IllegalArgumentException.class).hasMessageContaining("no coin of the wallet");
        assertThatThrownBy(() -> get(wallet.signFeeInputs(Bytes.fromHex("0200"), Optional.empty())))
                .hasCauseInstanceOf(IllegalArgumentException.class);
    }

    /** A mutual close that pays too little for any mempool goes out together with the child that pays for it. */
    @Test
    void signsWhatSpendsAParentThatNobodyHas() throws Exception {
        Transaction parent = TestMoney.spend(reward(), TestMoney.pay(330_000, get(wallet.closingScript())));
        Bytes child = TestMoney.raw(TestMoney.unsigned(2, 0, TestMoney.FINAL, parent, TestMoney.pay(300_000)));
        Bytes signed = get(wallet.signFeeInputs(child, Optional.of(TestMoney.raw(parent))));
        assertThat(get(chain.publish(TestMoney.raw(parent)))).isInstanceOf(Published.Accepted.class);
        assertThat(publish(signed)).isInstanceOf(Published.Accepted.class);
    }

    /** The same with the child that a channel makes, see Closing. */
    @Test
    void signsTheChildThatPaysForAClose() throws Exception {
        Bytes script = get(wallet.closingScript());
        Transaction parent = TestMoney.spend(reward(), TestMoney.pay(330_000, script));
        Bytes child = ChildTransaction.of(ChainTransaction.parse(TestMoney.raw(parent)),
                new ClaimRequest.Unconfirmed(600, 150), script, 2_500).orElseThrow();
        Bytes signed = get(wallet.signFeeInputs(child, Optional.of(TestMoney.raw(parent))));
        assertThat(get(chain.publish(TestMoney.raw(parent)))).isInstanceOf(Published.Accepted.class);
        assertThat(publish(signed)).isInstanceOf(Published.Accepted.class);
    }

    @Test
    void keepsACoinForItsPurposeUntilItsSpendIsInABlock() throws Exception {
        deposit(100_000, 150_000);
        FeeInput coin = reserve(PURPOSE, 50_000).getFirst();
        Transaction own = reward();
        Transaction claim = claim(coin, own, 20_000);
        publish(signed(claim));
        assertThat(reserve(PURPOSE, 50_000)).containsExactly(coin);
        Bytes32 block = mine(1, TestMoney.ADDRESS);
        long paidSat = claim.txOut.getFirst().amount.toLong();
        balance(150_000 + paidSat, 0, 0);
        assertThat(amounts(reserve(PURPOSE, 50_000))).containsExactly(150_000L);
        rpc.call("invalidateblock", block.reversed().toHex());
        balance(0, paidSat, 150_000);
        assertThat(reserve(PURPOSE, 50_000)).first().isEqualTo(coin);
        get(wallet.releaseFees(PURPOSE));
        balance(150_000, paidSat, 0);
    }

    /** Whoever asked may have died before it heard the answer, and need nothing when it is back. */
    @Test
    void givesBackWhatNobodyAsksForAnyMore() throws Exception {
        deposit(100_000, 150_000);
        reserve(PURPOSE, 50_000);
        // A wallet counts from its next look at the chain, which may come many blocks late. A start has one.
        restart();
        balance(150_000, 0, 100_000);
        mine(ReservedCoins.ABANDONED / 2, TestMoney.ADDRESS);
        balance(150_000, 0, 100_000);
        mine(ReservedCoins.ABANDONED, TestMoney.ADDRESS);
        balance(250_000, 0, 0);
        check(get(wallet.fund(FUNDING, 200_000, 253)), 200_000, 253);
    }

    @Test
    void aCoinWhoseClaimWasReplacedIsStillKept() throws Exception {
        deposit(100_000);
        FeeInput coin = reserve(PURPOSE, 50_000).getFirst();
        Transaction own = reward();
        Transaction claim = claim(coin, own, 20_000);
        publish(signed(claim));
        balance(0, claim.txOut.getFirst().amount.toLong(), 0);
        Transaction other = TestMoney.spend(own, TestMoney.pay(own.txOut.getFirst().amount.toLong() - 90_000));
        assertThat(publish(TestMoney.raw(other))).isInstanceOf(Published.Accepted.class);
        balance(0, 0, 100_000);
        assertThatThrownBy(() -> get(wallet.fund(FUNDING, 50_000, 253))).hasCauseInstanceOf(InsufficientFunds.class);
        mine(1, TestMoney.ADDRESS);
        balance(0, 0, 100_000);
        assertThat(reserve(PURPOSE, 50_000)).containsExactly(coin);
    }

    /** It is named before the replacement is in the mempool too, and by a purpose that does not have it. */
    @Test
    void aCoinThatAReplacementHasLeftIsFreeBeforeTheNextBlock() throws Exception {
        deposit(40_000, 300_000);
        Transaction own = reward();
        FeeInput small = reserve(PURPOSE, 10_000).getFirst();
        publish(signed(claim(small, own, 10_000)));
        FeeInput large = reserve(PURPOSE, 100_000).getLast();
        get(wallet.releaseLeft(PURPOSE, List.of(small.outPoint())));
        get(wallet.releaseLeft(OTHER_PURPOSE, List.of(large.outPoint())));
        assertThat(reserve(PURPOSE, 100_000)).containsExactly(small, large);
        assertThat(publish(signed(claim(large, own, 50_000)))).isInstanceOf(Published.Accepted.class);
        get(wallet.releaseLeft(PURPOSE, List.of(small.outPoint())));
        assertThat(reserve(OTHER_PURPOSE, 10_000)).containsExactly(small);
        restart();
        assertThat(reserve(PURPOSE, 100_000)).containsExactly(large);
    }

    /** A full mempool throws a claim out, or a peer does, and the same transaction gets into a block after all. */
    @Test
    void aClaimThatWasOutOfTheMempoolForAWhileLeavesOtherCoinsOfUse() throws Exception {
        deposit(100_000, 150_000, 200_000);
        List<FeeInput> others = reserve(Bytes32.ZEROES, 160_000);
        Transaction peers = reward();
        mine(1, TestMoney.ADDRESS);
        Transaction own = reward();
        Transaction claim = claim(reserve(PURPOSE, 50_000).getFirst(), own, 20_000);
        long paidSat = claim.txOut.getFirst().amount.toLong();
        assertThat(publish(signed(claim))).isInstanceOf(Published.Accepted.class);
        balance(150_000, paidSat, 200_000);
        throwOut(own, peers);
        mine(1, TestMoney.ADDRESS);
        balance(150_000, 0, 300_000);
        assertThat(publish(signed(claim))).isInstanceOf(Published.Accepted.class);
        mine(1, TestMoney.ADDRESS);
        get(wallet.releaseFees(PURPOSE));
        assertThat(amounts(reserve(OTHER_PURPOSE, 120_000))).containsExactly(150_000L);
        balance(paidSat, 0, 350_000);
        restart();
        assertThat(reserve(Bytes32.ZEROES, 160_000)).isEqualTo(others);
    }

    /** What spends the first is replaced, and the replacement by one that leaves that alone. */
    private void throwOut(Transaction contested, Transaction peers) throws Exception {
        long peersSat = peers.txOut.getFirst().amount.toLong();
        Transaction both = new Transaction(2, List.of(TestMoney.input(contested), TestMoney.input(peers)),
                List.of(TestMoney.pay(contested.txOut.getFirst().amount.toLong() + peersSat - 60_000)), 0);
        assertThat(publish(TestMoney.raw(TestMoney.sign(TestMoney.sign(both, 0, contested), 1, peers))))
                .isInstanceOf(Published.Accepted.class);
        assertThat(publish(TestMoney.raw(TestMoney.spend(peers, TestMoney.pay(peersSat - 90_000)))))
                .isInstanceOf(Published.Accepted.class);
    }

    /** Another commitment takes the place of the one that the coin paid for. A peer can do that after each block. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCoinWhoseClaimLostItsParentIsFreeAgain(boolean afterABlock) throws Exception {
        deposit(100_000);
        FeeInput coin = reserve(PURPOSE, 50_000).getFirst();
        Transaction own = reward();
        long ownSat = own.txOut.getFirst().amount.toLong();
        Transaction parent = TestMoney.spend(own, TestMoney.pay(330_000), TestMoney.pay(ownSat - 331_000));
        assertThat(publish(TestMoney.raw(parent))).isInstanceOf(Published.Accepted.class);
        Transaction claim = claim(coin, parent, 20_000);
        assertThat(publish(signed(claim))).isInstanceOf(Published.Accepted.class);
        balance(0, claim.txOut.getFirst().amount.toLong(), 0);
        Transaction other = TestMoney.spend(own, TestMoney.pay(ownSat - 90_000));
        assertThat(publish(TestMoney.raw(other))).isInstanceOf(Published.Accepted.class);
        if (afterABlock) {
            mine(1, TestMoney.ADDRESS);
            balance(0, 0, 100_000);
        }
        get(wallet.releaseFees(PURPOSE));
        assertThat(reserve(OTHER_PURPOSE, 50_000)).containsExactly(coin);
        get(wallet.releaseFees(OTHER_PURPOSE));
        balance(100_000, 0, 0);
        check(get(wallet.fund(FUNDING, 50_000, 253)), 50_000, 253);
    }

    @Test
    void leavesTheFeeReserve() throws Exception {
        deposit(300_000, 200_000);
        wallet.feeReserve(() -> 240_000);
        assertThat(get(wallet.balance())).isEqualTo(new Balance(500_000, 0, 0, 240_000));
        for (long amountSat : new long[] {260_000, 280_000, 490_000, 600_000}) {
            assertThatThrownBy(() -> get(wallet.fund(FUNDING, amountSat, 253))).cause()
                    .hasMessageContaining("240000 sat are kept as the fee reserve")
                    .isInstanceOfSatisfying(InsufficientFunds.class, failed -> {
                        assertThat(failed.availableSat()).isEqualTo(260_000);
                        assertThat(failed.neededSat()).isBetween(amountSat + 50, amountSat + 400);
                    });
            assertThatThrownBy(() -> get(wallet.send(Wallet.UNNAMED, FUNDING, amountSat, 253)))
                    .hasCauseInstanceOf(InsufficientFunds.class);
        }
        assertThat(amounts(reserve(PURPOSE, 250_000))).containsExactly(300_000L);
        assertThatThrownBy(() -> get(wallet.fund(FUNDING, 100_000, 253))).hasCauseInstanceOf(InsufficientFunds.class);
        get(wallet.releaseFees(PURPOSE));
        check(get(wallet.fund(FUNDING, 259_000, 253)), 259_000, 253);
    }

    /** Any peer knows an address of ours. At 25 sat/vB each of these costs more to spend than it is. */
    @Test
    void crumbsDoNotStandForTheFeeReserve() throws Exception {
        deposit(1_000_000);
        deposit(1_500, 1_500, 1_500, 1_500);
        wallet.feeReserve(() -> 5_000);
        assertThatThrownBy(() -> get(wallet.fund(FUNDING, 999_000, 253))).hasCauseInstanceOf(InsufficientFunds.class);
        check(get(wallet.fund(FUNDING, 994_000, 253)), 994_000, 253);
    }
}
