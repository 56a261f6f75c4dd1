package lnhub.node.wallet;

import static lnhub.node.wallet.ManualSweeper.keepOnly;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.actors.chain.Wallet.Lease;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.psbt.Psbt;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;

/** What every wallet must do with coins that programs ask for, or that an operator has chosen. */
abstract class WalletLeasesContract extends WalletContract {
    private static final Bytes32 NAME = Bytes32.fromHex("b1".repeat(32));
    private static final Bytes32 OTHER_NAME = Bytes32.fromHex("b2".repeat(32));

    private final long untilS = Instant.now().getEpochSecond() + 3_600;

    /** The only coin there is. */
    private OutPoint lease() throws Exception {
        deposit(1_000_000);
        OutPoint coin = get(wallet.utxos()).getFirst().output().outPoint();
        assertThat(get(wallet.lease(NAME, List.of(coin), untilS))).isEmpty();
        return coin;
    }

    @Test
    void whatIsLeasedIsNobodyElses() throws Exception {
        OutPoint coin = lease();
        balance(0, 0, 1_000_000);
        assertThat(get(wallet.lease(OTHER_NAME, List.of(coin), untilS))).containsExactly(coin);
        assertThatThrownBy(() -> get(wallet.fund(FUNDING, 400_000, 253))).hasCauseInstanceOf(InsufficientFunds.class);
        get(wallet.endLease(OTHER_NAME, List.of(coin)));
        restart();
        assertThat(get(wallet.leases())).containsExactly(new Lease(NAME, coin, untilS));
        assertThat(get(wallet.lease(NAME, List.of(coin), untilS + 1))).as("it may be leased for longer").isEmpty();
        get(wallet.endLease(NAME, List.of(coin)));
        assertThat(get(wallet.leases())).isEmpty();
        balance(1_000_000, 0, 0);
    }

    private FundedTransaction spending(OutPoint coin, long paidSat) throws Exception {
        Psbt psbt = Psbt.of(new UnsignedTransaction(2, List.of(new UnsignedTransaction.Input(coin, -3)),
                List.of(new TransactionOutput(paidSat, FUNDING)), 0));
        return new FundedTransaction(get(wallet.signFeeInputs(psbt.toSign(List.of(0)), Optional.empty())),
                psbt.transaction().txid(), 0, 1_000_000 - paidSat);
    }

    @Test
    void aTransactionOfLeasedCoinsIsPaidLikeThoseOfTheWallet() throws Exception {
        OutPoint coin = lease();
        FundedTransaction tooMuch = spending(coin, 1_000_001);
        assertThatThrownBy(() -> get(wallet.pay(NAME, tooMuch))).hasMessageContaining("nothing was paid");
        FundedTransaction made = spending(coin, 999_000);
        FundedTransaction dearer = spending(coin, 990_000);
        assertThatThrownBy(() -> get(wallet.pay(OTHER_NAME, made))).hasMessageContaining("are not leased any more");
        balance(0, 0, 1_000_000);
        get(wallet.pay(NAME, made));
        get(wallet.pay(NAME, made));
        get(wallet.pay(NAME, dearer));
        assertThat(get(wallet.sent(NAME, FUNDING)).map(FundedTransaction::txid)).contains(made.txid());
        get(wallet.endLease(NAME, List.of(coin)));
        assertThat(get(chain.spendableOutput(coin))).as("the mempool has it").isEmpty();
        restart();
        assertThat(get(wallet.unseen())).as("what an opening has not published").isEmpty();
        balance(0, 0, 0);
        mine(1, TestMoney.ADDRESS);
        balance(0, 0, 0);
    }

    /** The process that has published it dies before it answers, and the mempool of the next one has no room. */
    @Test
    void aPaymentThatMayBeOnItsWayIsNotForgottenWhenItIsRefusedLater() throws Exception {
        OutPoint coin = lease();
        FundedTransaction made = spending(coin, 999_000);
        get(wallet.pay(NAME, made));
        wallet.close();
        Chain full = (Chain) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> method.getName().equals("publish") ? CompletableFuture.completedFuture(
                        new Published.Rejected(Published.Cause.FEE_TOO_LOW, "deliberate"))
                        : method.invoke(chain, arguments));
        wallet = open(full, kept);
        get(wallet.pay(NAME, made));
        get(wallet.endLease(NAME, List.of(coin)));
        assertThat(get(wallet.lease(OTHER_NAME, List.of(coin), untilS))).containsExactly(coin);
    }

    @Test
    void aTransactionOfLeasedCoinsIsKeptLikeThoseOfTheWallet() throws Exception {
        OutPoint coin = lease();
        FundedTransaction made = spending(coin, 999_000);
        assertThatThrownBy(() -> get(wallet.keep(OTHER_NAME, made))).hasMessageContaining("are not leased any more");
        get(wallet.keep(NAME, made));
        get(wallet.endLease(NAME, List.of(coin)));
        assertThat(get(wallet.unseen())).containsExactly(made);
        balance(0, 0, 1_000_000);
        assertThat(get(chain.publish(made.signedTx()))).isInstanceOf(Published.Accepted.class);
        balance(0, 0, 0);
        mine(1, TestMoney.ADDRESS);
        balance(0, 0, 0);
    }

    private OutPoint coin(long amountSat) throws Exception {
        return get(wallet.utxos()).stream().map(coin -> coin.output()).filter(coin -> coin.amountSat() == amountSat)
                .findFirst().orElseThrow().outPoint();
    }

    private void assertRefused(CoinChoice choice, String why) {
        assertThatThrownBy(() -> get(wallet.fund(FUNDING, 100_000, 253, choice)))
                .hasCauseInstanceOf(IllegalArgumentException.class).hasMessageContaining(why);
    }

    @Test
    void chosenCoinsPayAndNoOthersDo() throws Exception {
        deposit(1_000_000, 300_000, 200_000);
        CoinChoice chosen = new CoinChoice(List.of(coin(200_000), coin(300_000)), 1);
        FundedTransaction funded = get(wallet.fund(FUNDING, 100_000, 253, chosen));
        assertThat(inputs(funded)).containsExactlyInAnyOrderElementsOf(chosen.coins());
        get(wallet.release(funded.txid()));
        AtomicLong lackingSat = new AtomicLong();
        assertThatThrownBy(() -> get(wallet.send(PURPOSE, FUNDING, 600_000, 253, chosen))).cause()
                .isInstanceOfSatisfying(InsufficientFunds.class, failed -> {
                    assertThat(failed.availableSat()).isEqualTo(500_000);
                    lackingSat.set(failed.neededSat() - failed.availableSat());
                });
        FundedTransaction all = get(wallet.send(PURPOSE, FUNDING, 600_000 - lackingSat.get(), 253, chosen));
        assertThat(inputs(all)).containsExactlyInAnyOrderElementsOf(chosen.coins());
        assertThat(ChainTransaction.parse(all.signedTx()).outputs()).as("nothing is left").hasSize(1);
        assertThat(get(wallet.send(PURPOSE, FUNDING, 5_000, 253, chosen)).txid()).as("asked again")
                .isEqualTo(all.txid());
    }

    @Test
    void onlyCoinsPayThatAreDeepEnough() throws Exception {
        deposit(300_000, 1_000_000);
        OutPoint older = coin(300_000);
        CoinChoice deep = new CoinChoice(List.of(), 2);
        assertThat(inputs(get(wallet.fund(FUNDING, 100_000, 253, deep)))).containsExactly(older);
        assertThatThrownBy(() -> get(wallet.fund(FUNDING, 100_000, 253, deep))).cause()
                .isInstanceOfSatisfying(InsufficientFunds.class, none -> assertThat(none.availableSat()).isZero());
    }

    @Test
    void chosenCoinsThatAreNeededOrNotThereDoNotPay() throws Exception {
        deposit(1_000_000, 300_000, 200_000);
        OutPoint leased = coin(200_000);
        CoinChoice large = new CoinChoice(List.of(coin(1_000_000)), 1);
        get(wallet.lease(NAME, List.of(leased), untilS));
        assertRefused(new CoinChoice(List.of(leased), 1), leased.txid().reversed() + ":" + leased.index()
                + " is leased, or kept");
        OutPoint forFees = keepOnly(fees(), 300_000).getFirst().outPoint();
        assertRefused(new CoinChoice(List.of(forFees), 1), "is leased, or kept for a channel or for the fees");
        keepOnly(fees());
        assertRefused(new CoinChoice(List.of(new OutPoint(OTHER_NAME, 0)), 1), "is no unspent coin of the wallet");
        assertRefused(new CoinChoice(large.coins(), 99), "confirmations, and 99 are needed");
        wallet.feeReserve(() -> 600_000);
        assertThatThrownBy(() -> get(wallet.fund(FUNDING, 900_000, 253, large))).cause()
                .isInstanceOf(InsufficientFunds.class).hasMessageContaining("600000 sat are kept as the fee reserve");
        assertThat(inputs(get(wallet.fund(FUNDING, 600_000, 253, large)))).containsExactlyElementsOf(large.coins());
    }

    @Test
    void smallUtxosAreNoReserveUntilTheyAreMerged() throws Exception {
        deposit(8_000, 8_000, 8_000, 8_000);
        wallet.feeReserve(() -> 25_000);
        CoinChoice all = new CoinChoice(get(wallet.utxos()).stream().map(coin -> coin.output().outPoint()).toList(), 1);
        assertThatThrownBy(() -> get(wallet.send(Wallet.UNNAMED, FUNDING, 31_000, 253, all)))
                .hasCauseInstanceOf(IllegalArgumentException.class).hasMessageContaining("hub wallet consolidate");

        Bytes own = wallet.scriptOf(get(wallet.newAddress()));
        assertThat(inputs(get(wallet.send(Wallet.UNNAMED, own, 31_000, 253, all)))).hasSize(4);
    }

    /** With its change the transaction has 153 vB. */
    @Test
    void aFeeAboveTheAmountIsRefusedWithTheHighestFeerate() throws Exception {
        deposit(1_000_000);
        assertThatThrownBy(() -> get(wallet.fund(FUNDING, 15_000, 160 * 250)))
                .hasCauseInstanceOf(IllegalArgumentException.class).hasMessageContaining("would do is 98 sat/vB");
        assertThat(get(wallet.fund(FUNDING, 15_000, 98 * 250)).feeSat()).isLessThan(15_000);
    }
}
