package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import fr.acinq.bitcoin.Transaction;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.PaymentName;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.Coin;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What every wallet must do, whoever keeps its keys and whatever chain it is on. */
abstract class WalletContract extends ClaimFeesContract {
    @Test
    @Timeout(900)
    void isPaidAtAddressesThatAreNeverHandedOutTwice() throws Exception {
        Set<String> seen = new HashSet<>();
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < 3; i++) {
                assertThat(seen.add(wallet.scriptOf(get(wallet.newAddress())).toHex())).isTrue();
                assertThat(seen.add(get(wallet.closingScript()).toHex())).isTrue();
            }
            restart();
        }
        String address = get(wallet.newAddress());
        pay(wallet.scriptOf(address), 300_000);
        balance(0, 300_000, 0);
        mine(3, TestMoney.ADDRESS);
        balance(300_000, 0, 0);
        Coin coin = get(wallet.utxos()).getFirst();
        while (coin.output().confirmations() < 3) {
            coin = get(wallet.utxos()).getFirst();
        }
        assertThat(coin.address()).isEqualTo(address);
        assertThat(coin.locked()).isFalse();
        assertThat(coin.output()).isEqualTo(get(chain.unspentOutput(coin.output().outPoint())).orElseThrow());
    }

    @Test
    void doesNotCountARewardThatIsNotMature() throws Exception {
        mine(1, get(wallet.newAddress()));
        balance(0, 5_000_000_000L, 0);
        mine(100, TestMoney.ADDRESS);
        balance(5_000_000_000L, 0, 0);
    }

    @Test
    void fundsAndLocks() throws Exception {
        deposit(1_000_000, 500_000);
        FundedTransaction funded = get(wallet.fund(FUNDING, 400_000, 2_500));
        long spentSat = 0;
        for (Coin coin : get(wallet.utxos())) {
            assertThat(coin.locked()).isEqualTo(inputs(funded).contains(coin.output().outPoint()));
            spentSat += coin.locked() ? coin.output().amountSat() : 0;
        }
        balance(1_500_000 - spentSat, 0, spentSat);
        assertThat(get(wallet.unseen())).containsExactly(funded);
        check(funded, 400_000, 2_500);
        long changeSat = spentSat - 400_000 - funded.feeSat();
        balance(1_500_000 - spentSat, changeSat, 0);
        assertThat(get(wallet.unseen())).isEmpty();
        mine(1, TestMoney.ADDRESS);
        balance(1_500_000 - 400_000 - funded.feeSat(), 0, 0);
        check(get(wallet.fund(FUNDING, 1_000_000, 253)), 1_000_000, 253);
    }

    @Test
    void givesBackWhatIsReleased() throws Exception {
        deposit(500_000);
        FundedTransaction funded = get(wallet.fund(FUNDING, 400_000, 253));
        assertThatThrownBy(() -> get(wallet.fund(FUNDING, 400_000, 253)))
                .cause().isInstanceOfSatisfying(InsufficientFunds.class, failed -> {
                    assertThat(failed.availableSat()).isZero();
                    assertThat(failed.neededSat()).isBetween(400_050L, 400_500L);
                });
        get(wallet.release(funded.txid()));
        get(wallet.release(Bytes32.ZEROES));
        balance(500_000, 0, 0);
        assertThat(get(wallet.unseen())).isEmpty();
        check(get(wallet.fund(FUNDING, 400_000, 253)), 400_000, 253);
    }

    @Test
    void neverReleasesWhatItHasSeenPublished() throws Exception {
        deposit(500_000);
        FundedTransaction funded = get(wallet.fund(FUNDING, 400_000, 253));
        get(chain.publish(funded.signedTx()));
        long changeSat = 100_000 - funded.feeSat();
        balance(0, changeSat, 0);
        get(wallet.release(funded.txid()));
        balance(0, changeSat, 0);
    }

    /** Its channel has lost its data, and the peer was told to end it: nobody could take back what it pays. */
    @Test
    void publishesNoFundingThatIsReleasedWhileTheMempoolHasNoRoomForIt() throws Exception {
        deposit(500_000);
        FundedTransaction funding = get(wallet.fund(FUNDING, 400_000, 253));
        get(wallet.adopt(funding.txid()));
        get(wallet.release(funding.txid()));
        restartWithRoomInTheMempool();
        mine(1, TestMoney.ADDRESS);
        assertThat(get(chain.unspentOutput(new OutPoint(funding.txid(), funding.outputIndex())))).isEmpty();
        balance(500_000, 0, 0);
    }

    /** A database is restored while the node is stopped, so the wallet starts before such a channel can release it. */
    @Test
    void leavesItToTheChannelToPublishAFundingThatTheMempoolHadNoRoomFor() throws Exception {
        deposit(500_000);
        FundedTransaction funding = get(wallet.fund(FUNDING, 400_000, 253));
        get(wallet.adopt(funding.txid()));
        restartWithRoomInTheMempool();
        mine(1, TestMoney.ADDRESS);
        assertThat(get(chain.unspentOutput(new OutPoint(funding.txid(), funding.outputIndex())))).isEmpty();
        balance(0, 100_000 - funding.feeSat(), 0);

        get(wallet.release(funding.txid()));
        balance(500_000, 0, 0);
    }

    /** Afterwards the mempool has all that the wallet has published at its start. */
    private void restartWithRoomInTheMempool() throws Exception {
        wallet.close();
        List<Bytes> handedOver = new CopyOnWriteArrayList<>();
        wallet = open((Chain) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("publish")) {
                        handedOver.add((Bytes) arguments[0]);
                    }
                    return method.invoke(chain, arguments);
                }), kept);
        get(wallet.balance());
        for (Bytes transaction : handedOver) {
            get(chain.publish(transaction));
        }
    }

    @Test
    void keepsWhatIsReservedOverARestart() throws Exception {
        deposit(500_000);
        FundedTransaction funded = get(wallet.fund(FUNDING, 400_000, 253));
        restart();
        assertThat(get(wallet.unseen())).containsExactly(funded);
        balance(0, 0, 500_000);
        deposit(600_000);
        FundedTransaction other = get(wallet.fund(FUNDING, 450_000, 253));
        assertThat(inputs(other)).doesNotContainAnyElementsOf(inputs(funded));
        balance(0, 0, 1_100_000);
        check(funded, 400_000, 253);
        mine(7, TestMoney.ADDRESS);
        restart();
        assertThat(get(wallet.unseen())).containsExactly(other);
        get(wallet.release(other.txid()));
        balance(1_100_000 - 400_000 - funded.feeSat(), 0, 0);
    }

    @Test
    void reservesNothingThatIsNotStored() throws Exception {
        deposit(500_000);
        kept.refuse(true);
        assertThatThrownBy(() -> get(wallet.fund(FUNDING, 400_000, 253))).hasCauseInstanceOf(notKept());
        assertThat(get(wallet.unseen())).isEmpty();
        balance(500_000, 0, 0);
        kept.refuse(false);
        check(get(wallet.fund(FUNDING, 400_000, 253)), 400_000, 253);
    }

    @Test
    void paysAndPublishes() throws Exception {
        deposit(1_000_000);
        Bytes taproot = wallet.scriptOf("bcrt1p0xlxvlhemja6c4dqv22uapctqupfhlxm9h8z3k2e72q4k9hcz7vqc8gma6");
        FundedTransaction sent = get(wallet.send(Wallet.UNNAMED, taproot, 250_000, 2_500));
        assertThat(get(chain.spendableOutput(new OutPoint(sent.txid(), sent.outputIndex()))))
                .hasValueSatisfying(output -> assertThat(output.amountSat()).isEqualTo(250_000));
        balance(0, 750_000 - sent.feeSat(), 0);
        assertThat(get(wallet.unseen())).isEmpty();
        mine(1, TestMoney.ADDRESS);
        balance(750_000 - sent.feeSat(), 0, 0);
    }

    /** Whoever was not told what became of a payment asks again, perhaps after a restart, perhaps when it is buried. */
    @Test
    void aRequestThatIsRepeatedFindsTheFirst() throws Exception {
        deposit(1_000_000);
        FundedTransaction first = get(wallet.send(PURPOSE, FUNDING, 250_000, 253));
        assertThat(get(wallet.send(PURPOSE, FUNDING, 250_000, 2_500)).txid()).isEqualTo(first.txid());
        mine(ReservedCoins.BURIED + 1, TestMoney.ADDRESS);
        balance(750_000 - first.feeSat(), 0, 0);
        restart();
        assertThat(get(wallet.sent(OTHER_PURPOSE, FUNDING))).isEmpty();
        FundedTransaction again = get(wallet.send(PURPOSE, FUNDING, 900_000, 253));
        assertThat(get(wallet.sent(PURPOSE, FUNDING))).contains(again);
        assertThat(again).isEqualTo(new FundedTransaction(
                Bytes.EMPTY, first.txid(), first.outputIndex(), first.feeSat()));
        assertThatThrownBy(() -> get(wallet.send(PURPOSE, TestMoney.SCRIPT, 250_000, 253)))
                .hasCauseInstanceOf(IllegalArgumentException.class).hasMessageContaining(first.txid().reversed() + "");
        assertThat(get(wallet.send(OTHER_PURPOSE, FUNDING, 250_000, 253)).txid()).isNotEqualTo(first.txid());
    }

    @Test
    void anIdThatIsUsedForSomethingElseIsRefused() throws Exception {
        deposit(1_000_000, 1_000_000);
        CompletionStage<FundedTransaction> may = wallet.send(PaymentName.of("rent", "May"), FUNDING, 250_000, 253);
        CompletionStage<FundedTransaction> june = wallet.send(PaymentName.of("rent", "June"), FUNDING, 260_000, 253);
        // Both are under way at once, and either may be the first.
        boolean inMay = get(may.handle((paid, refused) -> refused == null));
        FundedTransaction first = get(inMay ? may : june);
        assertThatThrownBy(() -> get(inMay ? june : may)).hasCauseInstanceOf(IllegalArgumentException.class);
        restart();
        assertThatThrownBy(() -> get(wallet.sent(PaymentName.of("rent", inMay ? "June" : "May"), FUNDING)))
                .hasMessageContainingAll(first.txid().reversed() + "",
                        "pays " + (inMay ? 250_000 : 260_000) + " sat to bcrt1");
    }

    /** As when the mempool's minimum has risen since the last block. */
    @Test
    void whatTheNetworkRefusesIsNotPaid() throws Exception {
        deposit(500_000);
        wallet.close();
        Chain strict = (Chain) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {Chain.class}, (proxy, method, arguments) -> method.getName().equals("publish")
                        ? CompletableFuture.completedFuture(
                                new Published.Rejected(Published.Cause.FEE_TOO_LOW, "mempool min fee not met"))
                        : method.invoke(chain, arguments));
        wallet = open(strict, kept);
        assertThatThrownBy(() -> get(wallet.send(PURPOSE, FUNDING, 400_000, 253)))
                .hasCauseInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("nothing was paid, the network refuses: mempool min fee not met");
        assertThat(get(wallet.sent(PURPOSE, FUNDING))).isEmpty();
        balance(500_000, 0, 0);
    }

    /** Claims that somebody else may take first go alone, each with a confirmed coin of its own. */
    @Test
    void theFeeReserveBecomesSeveralCoins() throws Exception {
        deposit(1_000_000);
        wallet.feeReserve(() -> 480_000);
        FundedTransaction funded = get(wallet.fund(FUNDING, 300_000, 253));
        check(funded, 300_000, 253);
        mine(1, TestMoney.ADDRESS);
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (get(wallet.balance()).confirmedSat() != 700_000 - funded.feeSat() && System.nanoTime() < end) {
            Thread.onSpinWait();
        }
        assertThat(get(wallet.utxos())).hasSize(8).allMatch(coin -> coin.output().amountSat() >= 60_000);
    }

    /** The outputs that the change is split into have a fee too. */
    @Test
    void theFeeReserveIsLeftByTheFinalTransaction() throws Exception {
        deposit(2_400_997);
        wallet.feeReserve(() -> 360_000);
        // With a single change output this would leave some 400 sat more than the reserve.
        long amountSat = 2_400_997 - 360_000 - 2_000;
        assertThatThrownBy(() -> get(wallet.fund(FUNDING, amountSat, 2_500)))
                .hasCauseInstanceOf(InsufficientFunds.class);
        FundedTransaction funded = get(wallet.fund(FUNDING, amountSat - 1_000, 2_500));
        assertThat(2_400_997 - (amountSat - 1_000) - funded.feeSat()).isBetween(360_000L, 360_500L);
    }

    @Test
    void refusesWhatCannotWork() throws Exception {
        deposit(1_000_000);
        assertThatThrownBy(() -> get(wallet.fund(FUNDING, 329, 253)))
                .hasCauseInstanceOf(IllegalArgumentException.class).hasMessageContaining("dust");
        assertThatThrownBy(() -> get(wallet.fund(FUNDING, 100_000, 252)))
                .hasCauseInstanceOf(IllegalArgumentException.class).hasMessageContaining("253");
        assertThatThrownBy(() -> get(wallet.fund(Bytes.EMPTY, 100_000, 253)))
                .hasCauseInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> wallet.scriptOf("bc1qcr8te4kr609gcawutmrza0j4xv80jy8z306fyu"))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> get(wallet.send(Wallet.UNNAMED, TestMoney.SCRIPT, 1_000_000, 253)))
                .hasCauseInstanceOf(InsufficientFunds.class);
        balance(1_000_000, 0, 0);
    }

    @Test
    void reservesNoCoinTwiceHoweverManyAskAtOnce() throws Exception {
        // Twice as many as are needed: which and how many of them pay is the wallet's affair.
        deposit(300_000, 300_000, 300_000, 300_000, 300_000, 300_000, 300_000, 300_000);
        List<CompletionStage<FundedTransaction>> asked = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            asked.add(wallet.fund(FUNDING, 100_000 + i, 5_000));
        }
        Set<OutPoint> spent = new HashSet<>();
        for (int i = 0; i < 4; i++) {
            FundedTransaction funded = get(asked.get(i));
            inputs(funded).forEach(input -> assertThat(spent.add(input)).isTrue());
            check(funded, 100_000 + i, 5_000);
        }
    }

    @Test
    void followsReorganisations() throws Exception {
        deposit(500_000);
        FundedTransaction sent = get(wallet.send(Wallet.UNNAMED, FUNDING, 400_000, 253));
        Bytes32 block = mine(1, TestMoney.ADDRESS);
        long changeSat = 100_000 - sent.feeSat();
        balance(changeSat, 0, 0);
        rpc.call("invalidateblock", block.reversed().toHex());
        balance(0, changeSat, 0);
        mine(2, TestMoney.ELSEWHERE);
        balance(changeSat, 0, 0);
    }

    /** One block is undone, and the next has another version of what had paid the wallet: a claim is often replaced. */
    @Test
    void aPaymentOfWhichOneCoinIsGoneForGoodDoesNotKeepTheOthers() throws Exception {
        deposit(5_000_000);
        Transaction reward = TestMoney.of(
                get(chain.block(get(chain.tip()).height() - 100)).orElseThrow().transactions().getFirst());
        deposit(200_000);
        get(wallet.send(Wallet.UNNAMED, FUNDING, 5_100_000, 253));
        rpc.call("invalidateblock", get(chain.tip()).hash().reversed().toHex());
        rpc.call("sendrawtransaction", TestMoney.raw(TestMoney.spend(reward,
                TestMoney.pay(reward.txOut.getFirst().amount.toLong() - 50_000))).toHex());
        mine(ReservedCoins.ABANDONED + 1, TestMoney.ELSEWHERE);
        balance(5_000_000, 0, 0);
        restart();
        check(get(wallet.fund(FUNDING, 4_000_000, 253)), 4_000_000, 253);
    }

    /** As when the next block has the other commitment: nothing spends what the wallet's own transaction has spent. */
    @Test
    void norDoesOneWhoseCoinHasLostItsGrandparent() throws Exception {
        deposit(5_000_000);
        Transaction reward = TestMoney.of(
                get(chain.block(get(chain.tip()).height() - 100)).orElseThrow().transactions().getFirst());
        long rewardSat = reward.txOut.getFirst().amount.toLong();
        Transaction first = TestMoney.spend(reward, TestMoney.pay(201_000), TestMoney.pay(rewardSat - 202_000));
        get(chain.publish(TestMoney.raw(first)));
        get(chain.publish(TestMoney.raw(TestMoney.spend(first, TestMoney.pay(200_000, get(wallet.closingScript()))))));
        mine(1, TestMoney.ADDRESS);
        balance(5_200_000, 0, 0);
        get(wallet.send(Wallet.UNNAMED, FUNDING, 5_100_000, 253));
        rpc.call("invalidateblock", get(chain.tip()).hash().reversed().toHex());
        rpc.call("sendrawtransaction",
                TestMoney.raw(TestMoney.spend(reward, TestMoney.pay(rewardSat - 50_000))).toHex());
        mine(2, TestMoney.ELSEWHERE);
        restart();
        get(wallet.balance());
        mine(ReservedCoins.ABANDONED + 1, TestMoney.ELSEWHERE);
        balance(5_000_000, 0, 0);
        check(get(wallet.fund(FUNDING, 4_000_000, 253)), 4_000_000, 253);
    }
}
