package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.api.Refused;
import lnhub.actors.chain.PaymentName;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.actors.rpc.JointPayment.SendMany;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several are paid with one transaction, from a coin of 100,000 sat. */
class JointPaymentTest {
    private static final Bytes ONE = Bytes.fromHex("0014" + "c1".repeat(20));
    private static final Bytes OTHER = Bytes.fromHex("0014" + "c2".repeat(20));

    @TempDir
    private Path folder;
    private TestHub hub;

    @BeforeEach
    void start() throws Exception {
        hub = new TestHub(folder);
        hub.wallet.coins = List.of(new Wallet.Coin(new Unspent(TestStates.funding(1), 100_000, FakeSigner.SCRIPT, 590,
                11), "bcrt1q", false));
        hub.wallet.confirmedSat = 100_000;
    }

    @AfterEach
    void stop() {
        hub.close();
    }

    private static SendMany payments(long oneSat, long otherSat) {
        return payments(oneSat, otherSat, "");
    }

    private static SendMany payments(long oneSat, long otherSat, String requestId) {
        return new SendMany(Map.of("bcrt1" + ONE.toHex(), oneSat, "bcrt1" + OTHER.toHex(), otherSat),
                OptionalInt.of(TestStates.FEERATE), 1, requestId);
    }

    @Test
    void allOfThemArePaidWithOneTransaction() throws Exception {
        var txid = TestHub.get(hub.jointPayment.sendMany(payments(20_000, 30_000)));
        assertThat(hub.wallet.paid).singleElement().satisfies(payment -> {
            ChainTransaction tx = ChainTransaction.parse(payment.signedTx());
            assertThat(tx.txid()).isEqualTo(txid).isEqualTo(payment.txid());
            assertThat(tx.outputs()).hasSize(3).contains(new TransactionOutput(20_000, ONE),
                    new TransactionOutput(30_000, OTHER));
            assertThat(tx.outputs().stream().mapToLong(TransactionOutput::amountSat).sum())
                    .isEqualTo(100_000 - payment.feeSat());
            assertThat(payment.feeSat()).isPositive();
        });
    }

    @Test
    void aRequestThatIsRepeatedWhileTheFirstIsUnderWayFindsIt() throws Exception {
        hub.wallet.answers = new CompletableFuture<>();
        var first = hub.jointPayment.sendMany(payments(20_000, 30_000, "wages"));
        var again = hub.jointPayment.sendMany(payments(20_000, 30_000, "wages"));
        hub.wallet.answers.complete(null);
        assertThat(TestHub.get(again)).isEqualTo(TestHub.get(first));
        assertThat(hub.wallet.paid).hasSize(1);
    }

    @Test
    void aRequestThatIsRepeatedGetsTheCoinsOfAProcessThatDiedAtIt() throws Exception {
        TestHub.get(hub.wallet.lease(PaymentName.of("wages", ONE.toHex() + " 20000 " + OTHER.toHex() + " 30000"),
                List.of(TestStates.funding(1)), Long.MAX_VALUE));
        TestHub.get(hub.jointPayment.sendMany(payments(20_000, 30_000, "wages")));
        assertThat(hub.wallet.paid).hasSize(1);
    }

    @Test
    void whoMayHavePaidIsToldHowToAskAgain() {
        hub.wallet.chainIsSilent = true;
        assertThatThrownBy(() -> TestHub.get(hub.jointPayment.sendMany(payments(20_000, 30_000, "wages"))))
                .hasMessageContaining("ask again with the request id wages");
    }

    /** Programs write data into the chain so, and pay scripts that have no address. */
    @Test
    void outputsWithoutAnAddressArePaid() throws Exception {
        List<TransactionOutput> outputs = List.of(new TransactionOutput(0, Bytes.fromHex("6a02beef")),
                new TransactionOutput(20_000, ONE));
        Bytes sent = TestHub.get(hub.jointPayment.sendOutputs(outputs, OptionalInt.of(TestStates.FEERATE), 1));
        assertThat(ChainTransaction.parse(sent).outputs()).hasSize(3)
                .startsWith(outputs.toArray(TransactionOutput[]::new));
        assertThat(hub.wallet.paid).singleElement().satisfies(payment ->
                assertThat(payment.signedTx()).isEqualTo(sent));
        assertThatThrownBy(() -> hub.jointPayment.sendOutputs(
                List.of(new TransactionOutput(5_000, Bytes.EMPTY)), OptionalInt.empty(), 1))
                .hasMessageContaining("anybody could take it");
    }

    /** Were the chain silent when it is handed over, the wallet would keep its coins for it for ever. */
    @Test
    void whatNoMempoolTakesIsNotGivenToTheWallet() {
        hub.chain.verdict = new Published.Rejected(Published.Cause.INVALID, "dust");

        assertThatThrownBy(() -> TestHub.get(hub.jointPayment.sendMany(payments(20_000, 30_000))))
                .hasMessageContaining("nothing was paid").hasMessageContaining("dust");

        assertThat(hub.wallet.paid).isEmpty();
        assertThat(hub.wallet.leases).isEmpty();
    }

    @Test
    void whatIsNotPaidLeavesNoCoinLeased() {
        assertThatThrownBy(() -> TestHub.get(hub.jointPayment.sendMany(payments(20_000, 90_000))))
                .hasCauseInstanceOf(Refused.class);
        hub.wallet.chainIsSilent = true;
        assertThatThrownBy(() -> TestHub.get(hub.jointPayment.sendMany(payments(20_000, 30_000)))).cause()
                .isInstanceOfSatisfying(Refused.class, unknown ->
                        assertThat(unknown.code()).isEqualTo(Refused.Code.DEADLINE_EXCEEDED))
                .hasMessageContaining("look for transaction");
        assertThat(hub.wallet.leases).isEmpty();
        assertThat(hub.wallet.paid).isEmpty();
    }
}
