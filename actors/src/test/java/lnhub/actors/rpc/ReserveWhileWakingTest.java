package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.Refused;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.actors.funding.OpenUpdate;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.rpc.JointPayment.SendMany;
import lnhub.actors.rpc.TransactionCalls.SendCoins;
import lnhub.persistence.tables.ChannelDirectory;
import lnhub.protocol.channel.OpenRequest;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.wire.Features;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The reserve for fees counts the channels that have shown themselves: right after a start there is none. */
@Tag("ci")
class ReserveWhileWakingTest extends HubFixture {
    private static final String PAYEE = "bcrt10014" + "c1".repeat(20);

    @BeforeEach
    void startWithAChannelThatSleeps() throws Exception {
        hub.wallet.coins = List.of(new Wallet.Coin(new Unspent(TestStates.funding(9), 100_000, FakeSigner.SCRIPT, 590,
                11), "bcrt1q", false));
        hub.wallet.confirmedSat = 100_000;
        hub.wallet.feeReserve(() -> 50_000L * hub.channels.withAnchors());
        hub.tables.directory().put(new ChannelDirectory.Listing(TestStates.ref(1).toHex(), 1, TestStates.bytes32(3),
                TestStates.PEER, Optional.empty(), 5, "Normal", false));
        hub.awake = false;
    }

    private CompletionStage<?> sendMany(long sat) {
        return hub.jointPayment.sendMany(
                new SendMany(Map.of(PAYEE, sat), OptionalInt.of(TestStates.FEERATE), 1, ""));
    }

    @Test
    void nothingIsSpentBeforeAllChannelsAreCounted() throws Exception {
        RecordedUpdates<OpenUpdate> opening = new RecordedUpdates<>();
        hub.fundingCalls.open(TestStates.order(TestStates.PEER, new OpenRequest(1_000_000, 0, true)), opening);
        hub.peer.expectMessageClass(PeerCommand.Query.class).replyTo().tell(new PeerCommand.Status(true,
                Optional.empty(), false, Optional.of(Features.of(Features.ANCHORS)), 0, 0));
        List<CompletionStage<?>> orders = List.of(sendMany(90_000),
                hub.transactions.sendCoins(new SendCoins(PAYEE, 0, true, OptionalInt.empty(), "", CoinChoice.ANY)));
        assertThat(orders).allSatisfy(order -> assertThatThrownBy(() -> TestHub.get(order)).cause()
                .isInstanceOf(Refused.class).hasMessageContaining("still waking up"));
        assertThat(hub.wallet.paid).isEmpty();
        assertThat(hub.wallet.lastSentSat).isZero();
        opening.expectRefused(Refused.Code.UNAVAILABLE, "still waking up");
    }

    @Test
    void onceTheyAreThereWhatIsBeyondTheReserveIsSpent() throws Exception {
        hub.show(1, TestStates.normal(1));
        TestHub.get(sendMany(20_000));
        assertThat(hub.wallet.paid).hasSize(1);
    }
}
