package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import fr.acinq.bitcoin.ByteVector;
import fr.acinq.bitcoin.ScriptWitness;
import fr.acinq.bitcoin.Transaction;
import fr.acinq.bitcoin.TxOut;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.ChildTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * All that the wallet has is the change of a payment at 1 sat/vB, the next blocks ask for 10, and a claim lacks coins.
 * The payee has given that payment all the descendants that bitcoind allows. It makes room for one more child.
 */
@Tag("proof")
class PinnedChangeTest extends RealBitcoindFixture {
    private static final Bytes32 NAME = Bytes32.fromHex("b1".repeat(32));
    private static final int MOST_DESCENDANTS = 24;
    private static final long PAID_SAT = 10_000;
    private static final long PART_SAT = 50_000;
    private static final long FEE_SAT = 200;

    private final CompletableFuture<Object> answerToChild = new CompletableFuture<>();

    @Override
    Wallet open(Chain on, MemoryWalletStore kept) {
        Chain heard = (Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> {
                    Object answer = method.invoke(on, arguments);
                    if (method.getName().equals("publishPackage")) {
                        ((CompletionStage<?>) answer).thenAccept(answerToChild::complete);
                    }
                    return answer;
                });
        return SeedWallet.open(heard, WalletKeysTest.account(1, 0), BitcoinNetwork.REGTEST, () -> 0, kept.store());
    }

    @Test
    void changeIsPaidForBesideAPayeeWithOneOutput() throws Exception {
        spendInARow(payment(1).outPoint(0), MOST_DESCENDANTS);
        assertThat(hurried()).isInstanceOf(Published.Accepted.class);
    }

    @Test
    @Tag("found")
    void changeIsPaidForBesideAPayeeWithTwoOutputs() throws Exception {
        ChainTransaction payment = payment(2);
        spendInARow(payment.outPoint(0), MOST_DESCENDANTS);
        spendInARow(payment.outPoint(1), 1);
        assertThat(hurried()).isInstanceOf(Published.Accepted.class);
    }

    /** The room for one more child is taken by the operator's, from a part that was split off the change. */
    @Test
    void changeIsPaidForBesideAPayeeAfterItsFeeWasRaisedTooLittle() throws Exception {
        ChainTransaction payment = payment(1, 1);
        spendInARow(payment.outPoint(0), MOST_DESCENDANTS);
        assertThat(raise(payment, 1, 500)).isInstanceOf(Published.Accepted.class);
        assertThat(hurried()).isInstanceOf(Published.Accepted.class);
    }

    @Test
    void whatTheOperatorHasPaidForIsNotPaidForAgain() throws Exception {
        ChainTransaction payment = payment(1, 1);
        assertThat(raise(payment, 1, 5_000)).isInstanceOf(Published.Accepted.class);
        Set<OutPoint> own = Set.of(payment.outPoint(1), payment.outPoint(2));
        ChainTransaction child = get(chain.unconfirmedSpends(own)).getFirst();
        // To its end: no answer of the mempool tells that no child was made.
        get(new StuckChange(chain, wallet::signFeeInputs).hurry(20_000, 0,
                StuckChange.Change.of(payment, own::contains).stream().toList(), null));
        assertThat(get(chain.unconfirmedSpends(own))).extracting(ChainTransaction::txid).containsExactly(child.txid());
    }

    /** As bumpfee does it. */
    private Published raise(ChainTransaction parent, int index, int feeratePerKw) throws Exception {
        Bytes child = ChildTransaction.of(parent, index,
                get(chain.unmined(parent.txid())).orElseThrow().worst(feeratePerKw), feeratePerKw, PART_SAT / 2)
                .orElseThrow();
        return get(chain.publishPackage(
                List.of(parent.raw(), get(wallet.signFeeInputs(child, Optional.of(parent.raw()))))));
    }

    private ChainTransaction payment(int payees) throws Exception {
        return payment(payees, 0);
    }

    /** As sendmany makes it, with so many parts split off its change. */
    private ChainTransaction payment(int payees, int parts) throws Exception {
        deposit(1_000_000);
        OutPoint coin = get(wallet.utxos()).getFirst().output().outPoint();
        get(wallet.lease(NAME, List.of(coin), Integer.MAX_VALUE));
        List<TxOut> outputs = new ArrayList<>(Collections.nCopies(payees, TestMoney.pay(PAID_SAT, FUNDING)));
        for (int i = 0; i < parts; i++) {
            outputs.add(TestMoney.pay(PART_SAT, wallet.scriptOf(get(wallet.newAddress()))));
        }
        outputs.add(TestMoney.pay(1_000_000 - payees * PAID_SAT - parts * PART_SAT - FEE_SAT,
                wallet.scriptOf(get(wallet.newAddress()))));
        Bytes signed = get(wallet.signFeeInputs(
                TestMoney.raw(new Transaction(2, List.of(TestMoney.input(coin)), outputs, 0)), Optional.empty()));
        ChainTransaction payment = ChainTransaction.parse(signed);
        get(wallet.pay(NAME, new FundedTransaction(signed, payment.txid(), 0, FEE_SAT)));
        get(wallet.endLease(NAME, List.of(coin)));
        return payment;
    }

    private void spendInARow(OutPoint paid, int times) throws Exception {
        OutPoint last = paid;
        for (int i = 1; i <= times; i++) {
            Bytes next = TestMoney.raw(new Transaction(2, List.of(TestMoney.input(last)),
                    List.of(TestMoney.pay(PAID_SAT - i * FEE_SAT, FUNDING)), 0)
                    .updateWitness(0, new ScriptWitness(List.of(new ByteVector(new byte[] {0x51})))));
            assertThat(get(chain.publish(next))).isInstanceOf(Published.Accepted.class);
            last = ChainTransaction.parse(next).outPoint(0);
        }
    }

    private Object hurried() throws Exception {
        assertThatThrownBy(() -> get(wallet.reserveForFees(PURPOSE, 20_000, 1_000)))
                .hasCauseInstanceOf(InsufficientFunds.class);
        return get(answerToChild);
    }
}
