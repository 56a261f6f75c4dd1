package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.OptionalInt;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Refused.Code;
import lnhub.actors.funding.OpenUpdate;
import lnhub.actors.rpc.TransactionCalls.SendCoins;
import lnhub.protocol.channel.OpenRequest;
import lnhub.protocol.transactions.CoinChoice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A bitcoind that was off for more than 60 hours has no estimates until it has seen some blocks, and the rates that the
 * hub remembers are of last week. A funding transaction cannot be raised once the peer has signed for it.
 */
class WithoutFeeEstimatesTest {
    @TempDir
    Path folder;

    @Test
    void nothingIsPaidAtTheRateOfLastWeek() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            hub.view.feeRatesAreOld();
            String address = TestHub.get(hub.walletQueries.newAddress(false));
            assertThatThrownBy(() -> TestHub.get(hub.transactions.sendCoins(
                    new SendCoins(address, 20_000, false, OptionalInt.empty(), "", CoinChoice.ANY))))
                    .cause().isInstanceOfSatisfying(Refused.class, refused -> {
                        assertThat(refused.code()).isEqualTo(Code.UNAVAILABLE);
                        assertThat(refused).hasMessageContaining("name a fee rate");
                    });
            assertThat(hub.wallet.lastSentSat).isZero();
            TestHub.get(hub.transactions.sendCoins(
                    new SendCoins(address, 20_000, false, OptionalInt.of(2_500), "", CoinChoice.ANY)));
            assertThat(hub.wallet.lastSentSat).isEqualTo(20_000);
        }
    }

    @Test
    void noChannelIsFundedAtItEither() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            hub.view.feeRatesAreOld();
            RecordedUpdates<OpenUpdate> answers = new RecordedUpdates<>();
            hub.fundingCalls.open(TestStates.order(TestStates.PEER, new OpenRequest(1_000_000, 0, true)), answers);
            answers.expectRefused(Code.UNAVAILABLE, "this request did nothing");
            hub.peer.expectNoMessage();
        }
    }
}
