package lnhub.node.bitcoind;

import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.ByteVector;
import fr.acinq.bitcoin.ScriptWitness;
import fr.acinq.bitcoin.Transaction;
import fr.acinq.bitcoin.TxOut;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Published.Accepted;
import lnhub.actors.chain.Published.AlreadyConfirmed;
import lnhub.actors.chain.Published.Cause;
import lnhub.actors.wallet.MempoolConflicts;
import lnhub.node.sandbox.chain.StandardRules;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.sweep.ChannelSweeps;
import lnhub.protocol.sweep.Estimates;
import lnhub.protocol.sweep.MempoolTx;
import lnhub.protocol.sweep.SweepRequest;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What every chain backend must do with zero-fee commitments: version 3 (BIP 431), P2A anchors, ephemeral dust. */
abstract class ZeroFeeContract extends PackageContract {
    private static final long FEE_SAT = 30_000;
    /** The smallest anchor that is not dust, and the largest of a commitment. */
    private static final long FULL_ANCHOR_SAT = 240;
    private static final long SMALL_SAT = 1_000;
    private static final int OUTPUT_VB = 31;

    private Transaction commitment(long anchorSat) throws Exception {
        return TestMoney.withAnchor(coin(), anchorSat, 0);
    }

    private static Transaction child(Transaction parent, Transaction coin, long feeSat) {
        return child(3, parent, coin, feeSat, 0);
    }

    /** Spends the anchor and a coin. */
    private static Transaction child(int version, Transaction parent, Transaction coin, long feeSat, int padding) {
        long fundsSat = coin.txOut.getFirst().amount.toLong() + parent.txOut.get(1).amount.toLong();
        return TestMoney.sign(new Transaction(version, List.of(TestMoney.input(anchor(parent)), TestMoney.input(coin)),
                outputs(fundsSat - feeSat, padding), 0), 1, coin);
    }

    /** Spends output 0, and no anchor. */
    private static Transaction spend(int version, Transaction parent, long feeSat, int padding) {
        return TestMoney.sign(new Transaction(version, List.of(TestMoney.input(parent)),
                outputs(parent.txOut.getFirst().amount.toLong() - feeSat, padding), 0), parent);
    }

    private static List<TxOut> outputs(long sumSat, int padding) {
        List<TxOut> outputs = new ArrayList<>(Collections.nCopies(padding, TestMoney.pay(SMALL_SAT)));
        outputs.addFirst(TestMoney.pay(sumSat - padding * SMALL_SAT));
        return outputs;
    }

    private static OutPoint anchor(Transaction parent) {
        return TestMoney.outPoint(parent, 1);
    }

    private void accepted(Transaction... txs) throws Exception {
        assertThat(publish(txs)).isInstanceOf(Accepted.class);
    }

    private boolean waits(Transaction tx) throws Exception {
        return get(chain.unmined(TestMoney.txid(tx))).isPresent();
    }

    private void mine() throws InterruptedException {
        rpc.call("generatetoaddress", 1, TestMoney.ELSEWHERE);
    }

    private static void refused(Published published, Cause cause, String reason) {
        refused(published, cause);
        assertThat(((Published.Rejected) published).reason()).containsIgnoringCase(reason);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 0", "239, 0", "240, 0", "240, 50"})
    void aCommitmentConfirmsOnlyWithItsChild(long anchorSat, long feeSat) throws Exception {
        Transaction parent = TestMoney.withAnchor(coin(), anchorSat, feeSat);
        Transaction fees = coin();
        refused(publish(parent), Cause.FEE_TOO_LOW);
        refused(publish(parent, child(parent, fees, 200)), Cause.FEE_TOO_LOW, ", " + (feeSat + 200) + " < ");
        assertThat(waits(parent)).isFalse();
        Transaction child = child(parent, fees, FEE_SAT);
        accepted(parent, child);
        accepted(parent);
        assertThat(get(chain.unmined(TestMoney.txid(child))).orElseThrow().withAncestors().feeSat())
                .isEqualTo(feeSat + FEE_SAT);
        mine();
        assertThat(publish(parent)).isInstanceOf(AlreadyConfirmed.class);
        assertThat(publish(parent, child)).isInstanceOf(AlreadyConfirmed.class);
    }

    @Test
    void aParentWithDustMustPayNoFee() throws Exception {
        Transaction parent = TestMoney.withAnchor(coin(), FULL_ANCHOR_SAT - 1, 1);
        refused(publish(parent, child(parent, coin(), FEE_SAT)), Cause.INVALID, "dust");
    }

    @Test
    void aChildMustSpendTheDustUntilTheParentConfirms() throws Exception {
        Transaction parent = commitment(FULL_ANCHOR_SAT - 1);
        Transaction other = spend(3, parent, 3 * FEE_SAT, 0);
        refused(publish(parent, other), Cause.MEMPOOL_LIMIT, "missing-ephemeral-spends");
        assertThat(waits(parent)).isFalse();
        accepted(parent, child(parent, coin(), FEE_SAT));
        refused(publish(other), Cause.MEMPOOL_LIMIT, "missing-ephemeral-spends");
        mine();
        accepted(other);
    }

    @Test
    void anAnchorIsSpentWithoutAWitness() throws Exception {
        Transaction parent = commitment(0);
        refused(publish(parent, child(parent, coin(), FEE_SAT)
                .updateWitness(0, new ScriptWitness(List.of(new ByteVector("01"))))), Cause.INVALID);
    }

    @ParameterizedTest
    @CsvSource({"3, 2", "2, 3"})
    void versionsDoNotSpendEachOtherUnconfirmed(int parentVersion, int childVersion) throws Exception {
        Transaction parent = spend(parentVersion, coin(), FEE_SAT, 0);
        Transaction child = spend(childVersion, parent, FEE_SAT, 0);
        accepted(parent);
        refused(publish(child), Cause.MEMPOOL_LIMIT, "truc");
        mine();
        accepted(child);
    }

    /** The child has 151 vB without padding. */
    @ParameterizedTest
    @CsvSource({"2, 0, false", "3, 27, true", "3, 28, false"})
    void aChildHasVersion3AndAtMost1000Vbytes(int version, int padding, boolean taken) throws Exception {
        Transaction parent = commitment(0);
        Published published = publish(parent, child(version, parent, coin(), FEE_SAT, padding));
        assertThat(waits(parent)).as("%s", published).isEqualTo(taken);
        if (!taken) {
            refused(published, Cause.MEMPOOL_LIMIT, "truc");
        }
    }

    @Test
    void aTransactionHasAtMost10000Vbytes() throws Exception {
        Transaction coin = coin();
        // The signature's length decides whether the last output fits.
        int outputs = StandardRules.virtualSize(spend(3, coin, 10 * FEE_SAT, 319)) > 10_000 ? 318 : 319;
        Transaction largest = spend(3, coin, 10 * FEE_SAT, outputs);
        assertThat(StandardRules.virtualSize(largest)).isBetween(10_000 - OUTPUT_VB, 10_000);
        refused(publish(spend(3, coin, 10 * FEE_SAT, outputs + 1)), Cause.MEMPOOL_LIMIT, "truc");
        accepted(largest);
    }

    @Test
    void aChildHasOneUnconfirmedAncestor() throws Exception {
        Transaction parent = commitment(0);
        Transaction unconfirmedCoin = spend(3, coin(), FEE_SAT, 0);
        accepted(unconfirmedCoin);
        // For any reason: bitcoind 29 refuses such a package before it comes to the rules of version 3.
        assertThat(publish(parent, child(parent, unconfirmedCoin, FEE_SAT))).isInstanceOf(Published.Rejected.class);
        assertThat(waits(parent)).isFalse();
        Transaction child = child(parent, coin(), FEE_SAT);
        accepted(parent, child);
        refused(publish(spend(3, child, FEE_SAT, 0)), Cause.MEMPOOL_LIMIT, "truc");
    }

    /** The sweeper must see the peer's child as a conflict of the anchor, whichever output it spends. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aChildReplacesThePeersIfItPaysForIt(boolean onTheAnchor) throws Exception {
        Transaction parent = commitment(FULL_ANCHOR_SAT);
        assertThat(conflicts(parent, List.of())).isEmpty();
        Transaction theirs = onTheAnchor ? child(parent, coin(), FEE_SAT) : spend(3, parent, FEE_SAT, 0);
        accepted(parent, theirs);
        assertThat(conflicts(parent, List.of())).singleElement().satisfies(conflict -> {
            assertThat(conflict.txid()).isEqualTo(TestMoney.txid(theirs));
            assertThat(conflict.inputs()).containsOnlyOnce(anchor(parent));
            assertThat(conflict.feeSat()).isEqualTo(FEE_SAT);
        });
        Transaction fees = coin();
        refused(publish(parent, child(parent, fees, FEE_SAT + 100)), Cause.FEE_TOO_LOW, "insufficient fee");
        assertThat(waits(theirs)).isTrue();
        accepted(parent, child(parent, fees, 2 * FEE_SAT));
        assertThat(waits(theirs)).isFalse();
    }

    @Test
    void ourOwnSiblingIsNotTakenForTheAnchorsClaim() throws Exception {
        Transaction parent = commitment(FULL_ANCHOR_SAT);
        accepted(parent, spend(3, parent, FEE_SAT, 0));
        FeeInput ours = new FeeInput(TestMoney.outPoint(parent, 0), SMALL_SAT, FeeInput.P2WPKH_WITNESS_SIZE);
        assertThat(conflicts(parent, List.of(ours))).singleElement()
                .satisfies(conflict -> assertThat(conflict.inputs()).containsExactly(ours.outPoint()));
    }

    private List<MempoolTx> conflicts(Transaction parent, List<FeeInput> wallet) throws Exception {
        SweepRequest request = new SweepRequest(anchor(parent), SweepRequest.PUBLISHED_ANCHOR, FEE_SAT, FEE_SAT,
                FULL_ANCHOR_SAT, 165, 0, SweepRequest.NO_DEADLINE,
                Optional.of(new SweepRequest.Parent(parent.weight(), 0, 0, 0, 0, 0)));
        return get(MempoolConflicts.of(chain, List.of(new ChannelSweeps(new ChannelRef(TestMoney.txid(parent)), 0,
                Estimates.of(_ -> 2_500, 253), TestMoney.SCRIPT, true, UnsignedTransaction.DEFAULT_VERSION, 0,
                List.of(request), List.of())), wallet));
    }

    @Test
    void aPackageReplacesThePeersCommitmentForAHigherFeeAndFeerate() throws Exception {
        Transaction funding = coin();
        Transaction theirs = TestMoney.withAnchor(funding, 0, 0);
        accepted(theirs, child(theirs, coin(), FEE_SAT));
        Transaction ours = TestMoney.withAnchor(funding, 1, 0);
        Transaction fees = coin();
        refused(publish(ours), Cause.FEE_TOO_LOW);
        refused(publish(ours, child(ours, fees, FEE_SAT + 100)), Cause.FEE_TOO_LOW, "insufficient");
        refused(publish(ours, child(3, ours, fees, 2 * FEE_SAT, 20)), Cause.FEE_TOO_LOW, "feerate diagram");
        assertThat(waits(theirs)).isTrue();
        accepted(ours, child(ours, fees, FEE_SAT + 1_000));
        assertThat(waits(theirs)).isFalse();
    }

    @Test
    void aCommitmentThatHasLostItsChildIsNotMined() throws Exception {
        Transaction parent = commitment(0);
        Transaction fees = coin();
        accepted(parent, child(parent, fees, FEE_SAT));
        accepted(spend(2, fees, 2 * FEE_SAT, 0));
        mine();
        assertThat(get(chain.unspentOutput(TestMoney.outPoint(parent, 0)))).isEmpty();
        accepted(parent, child(parent, coin(), FEE_SAT));
        mine();
        assertThat(get(chain.unspentOutput(TestMoney.outPoint(parent, 0)))).isPresent();
    }
}
