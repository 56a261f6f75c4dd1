package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import lnhub.actors.api.Refused;
import lnhub.actors.chain.Wallet;
import lnhub.actors.rpc.TransactionCalls.SendCoins;
import lnhub.actors.services.Refusals;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A payment that the wallet keeps and publishes again with each block, since nobody has confirmed the first time, is
 * answered with "unavailable". Whoever is told so asks again, many gRPC clients by themselves, and pays twice.
 */
class UncertainPaymentTest {
    @TempDir
    Path folder;

    @Test
    void whoMayHavePaidIsNotToldThatNothingHappened() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            isNotCalledUnpaid(hub, hub.transactions::sendCoins);
        }
    }

    /** The planted fault: a payment fails as any other question to the wallet does. */
    @Test
    void whoSaysThatTheChainCannotBeAskedIsNoticed() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            assertThatThrownBy(() -> isNotCalledUnpaid(hub, payment -> Refusals.ofWallet(hub.wallet.send(
                    Wallet.UNNAMED, hub.wallet.scriptOf(payment.address()), payment.amountSat(), 253))))
                    .isInstanceOf(AssertionError.class).hasMessageContaining("what the payer is told");
        }
    }

    private static void isNotCalledUnpaid(TestHub hub, Function<SendCoins, CompletionStage<?>> send) throws Exception {
        String address = TestHub.get(hub.walletQueries.newAddress(false));
        hub.wallet.chainIsSilent = true;
        assertThatThrownBy(() -> TestHub.get(send.apply(
                new SendCoins(address, 20_000, false, OptionalInt.empty(), "", CoinChoice.ANY))))
                .cause().isInstanceOfSatisfying(Refused.class, refused ->
                        assertThat(refused.code()).as("what the payer is told")
                                .isNotEqualTo(Refused.Code.UNAVAILABLE));
        assertThat(hub.wallet.lastSentSat).isEqualTo(20_000);
    }

    /**
     * A wallet that was made anew from the mnemonic reads the chain for hours, and so does one while bitcoind is off.
     * Whoever asks meanwhile, and again, would have paid each time when it has.
     */
    @Test
    void aWalletThatStillReadsTheChainIsGivenNoPaymentForLater() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            String address = TestHub.get(hub.walletQueries.newAddress(false));
            hub.wallet.readsTheChain = true;
            assertThatThrownBy(() -> TestHub.get(hub.transactions.sendCoins(
                    new SendCoins(address, 20_000, false, OptionalInt.empty(), "", CoinChoice.ANY))))
                    .cause().isInstanceOfSatisfying(Refused.class, refused ->
                            assertThat(refused.code()).as("it may be repeated").isEqualTo(Refused.Code.UNAVAILABLE))
                    .hasMessageContaining("nothing was paid");
            assertThat(hub.wallet.lastSentSat).as("what it will pay").isZero();
        }
    }

    @Test
    void allIsNotSentForWhoHasLeftWhileItWasCounted() throws Exception {
        assertThat(sweptSat(true)).isZero();
    }

    @Test
    void allIsSentForWhoWaitsWhileItIsCounted() throws Exception {
        assertThat(sweptSat(false)).isEqualTo(50_000 - FakeWallet.FEE_SAT);
    }

    private long sweptSat(boolean leaves) throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            String address = TestHub.get(hub.walletQueries.newAddress(false));
            hub.wallet.counts = new CompletableFuture<>();
            CompletionStage<Bytes32> answer = hub.transactions.sendCoins(
                    new SendCoins(address, 0, true, OptionalInt.empty(), "", CoinChoice.ANY));
            assertThat(hub.wallet.counts.getNumberOfDependents()).as("who waits for the balance").isPositive();
            if (leaves) {
                answer.toCompletableFuture().cancel(false);
            }
            hub.wallet.counts.complete(null);
            TestHub.get(answer.handle((txid, failure) -> leaves));
            return hub.wallet.lastSentSat;
        }
    }

    /** The first try only learns the fee. Who looks at the wallet right behind that finds no payment. */
    @Test
    void allIsNotSentForWhoHasLeftWhileItsFeeWasFound() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            String address = TestHub.get(hub.walletQueries.newAddress(false));
            hub.wallet.refuses = new CompletableFuture<>();
            CompletionStage<Bytes32> answer = hub.transactions.sendCoins(
                    new SendCoins(address, 0, true, OptionalInt.empty(), "", CoinChoice.ANY));
            assertThat(hub.wallet.refuses.getNumberOfDependents()).as("who waits for the first try").isPositive();
            answer.toCompletableFuture().cancel(false);
            hub.wallet.refuses.complete(null);
            Throwable told = TestHub.get(answer.handle((txid, failure) -> failure));
            assertThat(hub.wallet.lastSentSat).as("what was paid").isZero();
            assertThat(told).hasMessageContaining("nothing was paid");
        }
    }

    /** After a power cut bitcoind loads its mempool for minutes, and names no fee rates until it has. */
    @Test
    void whatWasPaidIsFoundAgainWithoutFeeEstimates() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            String address = TestHub.get(hub.walletQueries.newAddress(false));
            SendCoins payment = new SendCoins(address, 20_000, false, OptionalInt.empty(), "x", CoinChoice.ANY);
            Bytes32 paid = TestHub.get(hub.transactions.sendCoins(payment));
            hub.view.feeRatesAreOld();
            assertThat(TestHub.get(hub.transactions.sendCoins(payment))).isEqualTo(paid);
        }
    }
}
