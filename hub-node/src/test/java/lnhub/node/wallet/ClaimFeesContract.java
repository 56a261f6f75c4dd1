package lnhub.node.wallet;

import static lnhub.node.wallet.ManualSweeper.keepOnly;
import static lnhub.node.wallet.ManualSweeper.offered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import fr.acinq.bitcoin.ByteVector;
import fr.acinq.bitcoin.ScriptWitness;
import fr.acinq.bitcoin.Transaction;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Tip;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.Balance;
import lnhub.actors.chain.Wallet.Coin;
import lnhub.actors.chain.WalletTakenOver;
import lnhub.actors.wallet.FeeUtxos;
import lnhub.actors.wallet.Sweeper;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.ChildTransaction;
import lnhub.protocol.claims.ClaimRequest;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.sweep.ChannelSweeps;
import lnhub.protocol.sweep.ChannelSweeps.Attempt;
import lnhub.protocol.sweep.Estimates;
import lnhub.protocol.sweep.SweepOrder;
import lnhub.protocol.sweep.SweepRequest;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How every wallet pays the fees of claims. */
abstract class ClaimFeesContract extends WalletFixture {
    private static final long HTLC_SAT = 150_000;
    private static final int HTLC_INPUT_WEIGHT = 4 * 41 + 3;

    private FeeInput keep(long amountSat) throws Exception {
        return keepOnly(fees(), amountSat).getFirst();
    }

    @Test
    void keepsCoinsForFees() throws Exception {
        deposit(100_000, 200_000, 300_000);
        assertThat(keep(200_000).maxWitnessSize()).isEqualTo(FeeInput.P2WPKH_WITNESS_SIZE);
        balance(400_000, 0, 200_000);
        keepOnly(fees(), 200_000, 300_000);
        restart();
        balance(100_000, 0, 500_000);
        assertThat(offered(fees())).containsExactly(100_000L, 200_000L, 300_000L);
        List<OutPoint> all = keepOnly(fees(), 100_000, 200_000, 300_000).stream().map(FeeInput::outPoint).toList();
        balance(0, 0, 600_000);
        assertThatThrownBy(() -> get(wallet.fund(FUNDING, 50_000, 253))).hasCauseInstanceOf(InsufficientFunds.class);
        assertThat(get(wallet.lease(PURPOSE, all, Integer.MAX_VALUE))).as("not leased").isEqualTo(all);
        assertThat(get(wallet.utxos())).allMatch(Coin::locked);
        keep(300_000);
        balance(300_000, 0, 300_000);
        restart();
        balance(300_000, 0, 300_000);
        check(get(wallet.fund(FUNDING, 250_000, 253)), 250_000, 253);
    }

    @Test
    void whatAPaymentOrALeaseHasTakenFirstIsNotKept() throws Exception {
        deposit(100_000, 200_000, 300_000);
        List<FeeInput> all = get(fees().feeUtxos()).stream().sorted(Comparator.comparing(FeeInput::amountSat)).toList();
        OutPoint leased = all.getFirst().outPoint();
        OutPoint spent = all.getLast().outPoint();
        get(wallet.lease(PURPOSE, List.of(leased), Integer.MAX_VALUE));
        get(wallet.fund(FUNDING, 250_000, 253, new CoinChoice(List.of(spent), 1)));
        assertThat(get(fees().keepForFees(all))).containsExactlyInAnyOrder(leased, spent);
        assertThat(offered(fees())).containsExactly(200_000L);
    }

    @Test
    void opensAStoreThatKeepsCoinsByPurpose() throws Exception {
        deposit(100_000, 200_000, 300_000);
        keepOnly(fees(), 100_000, 200_000);
        wallet.close();
        ObjectNode store = (ObjectNode) new ObjectMapper().readTree(kept.text());
        JsonNode coins = store.path("fees").path(0).path("coins");
        ArrayNode purposes = store.putArray("fees");
        purposes.addObject().put("purpose", PURPOSE.toHex()).putArray("coins").add(coins.get(0));
        purposes.addObject().put("purpose", OTHER_PURPOSE.toHex()).putArray("coins").add(coins.get(1));
        kept.put(store.toString());
        wallet = open(chain, kept);
        balance(300_000, 0, 300_000);
        keepOnly(fees());
        balance(600_000, 0, 0);
    }

    @Test
    void theNextOwnerKeepsThemAndTheOneBeforeChangesNothing() throws Exception {
        deposit(100_000, 200_000);
        keep(100_000);
        Wallet before = wallet;
        FeeUtxos replaced = fees();
        try (before) {
            wallet = open(chain, kept);
            balance(200_000, 0, 100_000);
            assertThatThrownBy(() -> keepOnly(replaced)).hasCauseInstanceOf(WalletTakenOver.class);
        }
        restart();
        balance(200_000, 0, 100_000);
    }

    @Test
    void aCoinIsKeptAgainAfterAWriteWhoseAnswerWasLost() throws Exception {
        deposit(100_000);
        FeeInput coin = keep(100_000);
        kept.loseAnswers(written -> true);
        assertThatThrownBy(() -> keepOnly(fees())).hasCauseInstanceOf(UncheckedIOException.class);
        kept.loseAnswers(written -> false);
        assertThat(keep(100_000)).isEqualTo(coin);
        balance(0, 0, 100_000);
        keepOnly(fees());
        balance(100_000, 0, 0);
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
        FeeInput coin = keep(100_000);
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

    /** The change of a version 3 transaction could not be spent by one of version 2 before a block has it. */
    @ParameterizedTest
    @ValueSource(longs = {0, 239, 240})
    void signsTheChildOfAZeroFeeCommitmentAndLeavesItsChangeUntilItConfirms(long anchorSat) throws Exception {
        deposit(100_000);
        Transaction commitment = TestMoney.withAnchor(reward(), anchorSat, 0);
        Bytes parent = TestMoney.raw(commitment);
        Bytes child = TestMoney.raw(new Transaction(3, List.of(TestMoney.input(TestMoney.outPoint(commitment, 1)),
                TestMoney.input(keep(100_000).outPoint())),
                List.of(TestMoney.pay(90_000, get(wallet.closingScript()))), 0));
        assertThatThrownBy(() -> get(wallet.signFeeInputs(child, Optional.empty()))).as("not known as an anchor")
                .hasCauseInstanceOf(IllegalArgumentException.class);
        Bytes signed = get(wallet.signFeeInputs(child, Optional.of(parent)));
        assertThat(get(chain.publishPackage(List.of(parent, signed)))).isInstanceOf(Published.Accepted.class);
        balance(0, 90_000, 0);
        assertThat(get(wallet.signFeeInputs(child, Optional.of(parent)))).isEqualTo(signed);
        assertThat(offered(fees())).containsExactly(100_000L);
        assertThatThrownBy(() -> get(wallet.fund(FUNDING, 50_000, 253))).hasCauseInstanceOf(InsufficientFunds.class);
        mine(1, TestMoney.ADDRESS);
        balance(90_000, 0, 0);
        check(get(wallet.fund(FUNDING, 50_000, 253)), 50_000, 253);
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
    void offersAKeptCoinUntilItsSpendIsInABlock() throws Exception {
        deposit(100_000, 150_000);
        FeeInput coin = keep(100_000);
        Transaction claim = claim(coin, reward(), 20_000);
        long paidSat = claim.txOut.getFirst().amount.toLong();
        publish(signed(claim));
        balance(150_000, paidSat, 0);
        assertThat(offered(fees())).containsExactly(100_000L, 150_000L);
        Bytes32 block = mine(1, TestMoney.ADDRESS);
        balance(150_000 + paidSat, 0, 0);
        assertThat(offered(fees())).containsExactly(150_000L, paidSat);
        keepOnly(fees());
        rpc.call("invalidateblock", block.reversed().toHex());
        balance(150_000, paidSat, 0);
        assertThat(get(fees().keepForFees(List.of(coin)))).as("as the claim names it").isEmpty();
        assertThat(offered(fees())).containsExactly(100_000L, 150_000L);
    }

    @Test
    void aCoinWhoseClaimWasReplacedIsStillKept() throws Exception {
        deposit(100_000);
        FeeInput coin = keep(100_000);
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
        assertThat(get(fees().feeUtxos())).containsExactly(coin);
    }

    @Test
    void aCoinThatAReplacementHasLeftIsFreeBeforeTheNextBlock() throws Exception {
        deposit(40_000, 300_000);
        Transaction own = reward();
        publish(signed(claim(keep(40_000), own, 10_000)));
        FeeInput large = keepOnly(fees(), 40_000, 300_000).getLast();
        assertThat(publish(signed(claim(large, own, 50_000)))).isInstanceOf(Published.Accepted.class);
        keep(300_000);
        assertThat(offered(fees())).containsExactly(40_000L, 300_000L);
        check(get(wallet.fund(FUNDING, 30_000, 253)), 30_000, 253);
    }

    /** A full mempool throws a claim out, or a peer does, and the same transaction gets into a block after all. */
    @Test
    void aClaimThatWasOutOfTheMempoolForAWhileLeavesOtherCoinsOfUse() throws Exception {
        deposit(100_000, 150_000, 200_000);
        Transaction peers = reward();
        mine(1, TestMoney.ADDRESS);
        Transaction own = reward();
        Transaction claim = claim(keepOnly(fees(), 100_000, 200_000).getFirst(), own, 20_000);
        long paidSat = claim.txOut.getFirst().amount.toLong();
        assertThat(publish(signed(claim))).isInstanceOf(Published.Accepted.class);
        balance(150_000, paidSat, 200_000);
        throwOut(own, peers);
        mine(1, TestMoney.ADDRESS);
        balance(150_000, 0, 300_000);
        assertThat(publish(signed(claim))).isInstanceOf(Published.Accepted.class);
        mine(1, TestMoney.ADDRESS);
        keepOnly(fees(), 150_000, 200_000);
        balance(paidSat, 0, 350_000);
        restart();
        balance(paidSat, 0, 350_000);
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
        FeeInput coin = keep(100_000);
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
        keepOnly(fees());
        assertThat(get(fees().feeUtxos())).containsExactly(coin);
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
        keep(300_000);
        assertThatThrownBy(() -> get(wallet.fund(FUNDING, 100_000, 253))).hasCauseInstanceOf(InsufficientFunds.class);
        keepOnly(fees());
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

    /** The change of a payment may stay unconfirmed for days, and its payee can pin it. */
    @Test
    void paymentsLeaveTheCoinsOfTheReserveWhereOthersCanPay() throws Exception {
        deposit(100_000, 110_000, 120_000, 1_000_000);
        wallet.feeReserve(() -> 300_000);
        check(get(wallet.fund(FUNDING, 20_000, 253)), 20_000, 253);
        assertThat(offered(fees())).containsExactly(100_000L, 110_000L, 120_000L);
    }

    /** A stated limit: nothing is paid to hurry the change. */
    @Test
    void theOnlyCoinPaysAndClaimsWaitForItsChange() throws Exception {
        deposit(1_000_000);
        wallet.feeReserve(() -> 300_000);
        long feeSat = get(wallet.send(Wallet.UNNAMED, FUNDING, 20_000, 253)).feeSat();
        assertThat(offered(fees())).isEmpty();
        wallet.feeReserve(() -> 0);
        mine(1, TestMoney.ADDRESS);
        balance(980_000 - feeSat, 0, 0);
        assertThat(offered(fees()).stream().mapToLong(Long::longValue).sum()).isEqualTo(980_000 - feeSat);
    }

    /** The real sweeper on this wallet and its mempool: a first bid, a bump, and an eviction for a larger claim. */
    @Test
    void theSweeperBumpsAClaimAndThenGivesItsCoinToAMoreValuableOne() throws Exception {
        deposit(100_000);
        Sweeper sweeper = new Sweeper(chain, fees(), InstantSource.system(), Duration.ZERO);
        OutPoint small = htlc(HTLC_SAT);
        OutPoint large = htlc(10 * HTLC_SAT);
        SweepOrder first = get(sweeper.sweep(list(small, HTLC_SAT, 1_000, List.of()))).getFirst();
        balance(0, 0, 100_000);
        List<Attempt> waiting = List.of(carryOut(first, HTLC_SAT, 0));
        assertThat(get(sweeper.sweep(list(small, HTLC_SAT, 1_000, waiting)))).as("while it pays enough").isEmpty();

        SweepOrder bump = get(sweeper.sweep(list(small, HTLC_SAT, 30_000, waiting))).getFirst();
        assertThat(bump.utxos()).isEqualTo(first.utxos());
        Attempt stuck = carryOut(bump, HTLC_SAT, 1);
        get(sweeper.sweep(list(small, HTLC_SAT, 30_000, List.of(stuck))));

        SweepOrder urgent = get(sweeper.sweep(list(large, 10 * HTLC_SAT, 30_000, List.of()))).getFirst();
        carryOut(urgent, 10 * HTLC_SAT, 0);
        assertThat(get(chain.unmined(stuck.txid()))).isEmpty();
        mine(1, TestMoney.ADDRESS);
        balance(100_000 - urgent.feeSat(), 0, 0);
    }

    @Test
    void theSweeperFreesTheCoinOfAClaimThatIsNotWantedAnyMore() throws Exception {
        deposit(100_000);
        Sweeper sweeper = new Sweeper(chain, fees(), InstantSource.system(), Duration.ZERO);
        ChannelSweeps list = list(htlc(HTLC_SAT), HTLC_SAT, 1_000, List.of());
        assertThat(get(sweeper.sweep(list))).hasSize(1);
        balance(0, 0, 100_000);
        get(sweeper.sweep(new ChannelSweeps(list.channel(), list.height(), list.estimates(), list.script(), true,
                UnsignedTransaction.DEFAULT_VERSION, 0,
                List.of(), List.of())));
        balance(100_000, 0, 0);
    }

    /** Confirmed, and for anybody to take. */
    private OutPoint htlc(long amountSat) throws Exception {
        pay(FUNDING, amountSat);
        mine(1, TestMoney.ADDRESS);
        return get(chain.block(get(chain.tip()).height())).orElseThrow().transactions().getLast().outPoint(0);
    }

    private ChannelSweeps list(OutPoint htlc, long amountSat, int estimatePerKw, List<Attempt> attempts)
            throws Exception {
        int height = get(chain.tip()).height();
        // As in an HTLC transaction, its amount goes on to an output of its own.
        int weight = HTLC_INPUT_WEIGHT + 4 * (8 + 1 + FUNDING.length());
        return new ChannelSweeps(new ChannelRef(htlc.txid()), height, Estimates.of(blocks -> estimatePerKw, 253),
                get(wallet.closingScript()), true, UnsignedTransaction.DEFAULT_VERSION, 0,
                List.of(new SweepRequest(htlc, 0, amountSat, amountSat / 2, 0,
                        weight, 0, height + 40, Optional.empty())), attempts);
    }

    private Attempt carryOut(SweepOrder order, long amountSat, int waited) throws Exception {
        FeeInput coin = order.utxos().getFirst();
        Transaction claim = new Transaction(2,
                List.of(TestMoney.input(order.outputs().getFirst()), TestMoney.input(coin.outPoint())),
                List.of(TestMoney.pay(amountSat, FUNDING),
                        TestMoney.pay(coin.amountSat() - order.feeSat(), get(wallet.closingScript()))), 0)
                .updateWitness(0, new ScriptWitness(List.of(new ByteVector(new byte[] {0x51}))));
        assertThat(publish(get(wallet.signFeeInputs(TestMoney.raw(claim), Optional.empty()))))
                .isInstanceOf(Published.Accepted.class);
        return new Attempt(TestMoney.txid(claim), order.outputs(), order.utxos(), order.feeratePerKw(), waited);
    }
}
