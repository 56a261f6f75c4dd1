package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import akka.actor.typed.javadsl.Behaviors;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.actors.funding.FundingCalls.Outside;
import lnhub.actors.funding.OpenUpdate;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.rpc.JointPayment.SendMany;
import lnhub.actors.rpc.TransactionCalls.SendCoins;
import lnhub.persistence.tables.ChannelDirectory;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Effect.Outcome;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.OpenRequest;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.Features;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The operator pays a channel's address from the wallet. No commitment would spend that: only the peer could help. */
class PaymentToAChannelTest {
    private static final long PAID_SAT = 1_000_000;
    private static final long COIN_SAT = 3_000_000;
    private static final OptionalInt RATE = OptionalInt.of(TestStates.FEERATE);
    private static final ChannelParams PARAMS = TestStates.params(2);
    private static final Bytes CHANNEL = TestStates.output(2).scriptPubkey();

    private enum Call { SEND_COINS, SEND_MANY, SEND_OUTPUTS }

    @TempDir
    private Path folder;
    private TestHub hub;

    @BeforeEach
    void start() throws Exception {
        hub = new TestHub(folder);
        hub.wallet.coins = List.of(new Wallet.Coin(
                new Unspent(TestStates.funding(1), COIN_SAT, FakeSigner.SCRIPT, 590, 11), "bcrt1q", false));
        hub.wallet.confirmedSat = COIN_SAT;
    }

    @AfterEach
    void stop() {
        hub.close();
    }

    private CompletionStage<?> pay(Call call, Bytes script) {
        String address = "bcrt1" + script.toHex();
        return switch (call) {
            case SEND_COINS -> hub.transactions.sendCoins(
                    new SendCoins(address, PAID_SAT, false, RATE, "x", CoinChoice.ANY));
            case SEND_MANY -> hub.jointPayment.sendMany(new SendMany(Map.of(address, PAID_SAT), RATE, 1, "x"));
            case SEND_OUTPUTS -> hub.jointPayment.sendOutputs(
                    List.of(new TransactionOutput(PAID_SAT, script)), RATE, 1);
        };
    }

    private boolean hasPaid() {
        return hub.wallet.lastSentSat > 0 || !hub.wallet.paid.isEmpty();
    }

    private void assertOnlyOthersArePaid(Call call) throws Exception {
        Throwable refusal = catchThrowable(() -> TestHub.get(pay(call, CHANNEL)));
        assertThat(hasPaid()).as("whether it has paid what no commitment spends").isFalse();
        assertThat(refusal).hasMessageContaining("nothing was paid");

        TestHub.get(pay(call, Bytes.fromHex("0020" + "c1".repeat(32))));
        assertThat(hasPaid()).isTrue();
    }

    /** "Pay 1000000 satoshi to ...", says {@code openchannel --psbt}. */
    @ParameterizedTest
    @EnumSource
    void theAddressThatAnOpeningAsksForIsNotPaid(Call call) throws Exception {
        RecordedUpdates<OpenUpdate> updates = new RecordedUpdates<>();
        hub.others.put(PARAMS.ref(), hub.kit.spawn(Behaviors.ignore()));
        hub.fundingCalls.openUnfunded(TestStates.order(TestStates.PEER, new OpenRequest(PAID_SAT, 0, true)),
                new Outside(TestStates.bytes32(80), Optional.empty(), true), updates);
        hub.peer.expectMessageClass(PeerCommand.Query.class).replyTo().tell(new PeerCommand.Status(true,
                Optional.empty(), false, Optional.of(Features.of(Features.ANCHORS)), 0, 0));
        hub.peer.expectMessageClass(PeerCommand.OpenUnfunded.class).open().replyTo()
                .tell(new Outcome.FundingWanted(PARAMS.ref(), CHANNEL, PAID_SAT));
        updates.next(OpenUpdate.FundingWanted.class);

        assertOnlyOthersArePaid(call);
    }

    /** Its funding does not confirm, or it shall have more. */
    @ParameterizedTest
    @EnumSource
    void norIsThatOfAChannelPaidAgain(Call call) throws Exception {
        List<Event> events = TestStates.normalEvents(2);
        hub.show(2, ChannelState.NEW.apply(events.getFirst()).apply(events.get(1)));

        assertOnlyOthersArePaid(call);
    }

    /** A peer asks the operator to add the hub's side to it, and shows the address in an explorer. */
    @ParameterizedTest
    @EnumSource
    void norThatOfAChannelWhichThePeerHasOpened(Call call) throws Exception {
        hub.show(2, TestStates.accepted(2).apply(new Event.FundingConfirmed(TestStates.id(2))));

        assertOnlyOthersArePaid(call);
    }

    /** Clients repeat by themselves what is unavailable, and a recovery looks past only so many unpaid addresses. */
    @ParameterizedTest
    @EnumSource
    void aPaymentThatWaitsForAChannelOfAnotherProcessUsesUpNoAddress(Call call) throws Exception {
        hub.tables.directory().put(new ChannelDirectory.Listing(PARAMS.ref().toHex(), 1, PARAMS.channelId(),
                TestStates.PEER, Optional.empty(), TestStates.CAPACITY_SAT, "Normal", false));

        assertThat(catchThrowable(() -> TestHub.get(pay(call, Bytes.fromHex("0020" + "c1".repeat(32))))))
                .hasMessageContaining("still waking up");
        assertThat(hub.wallet.addresses).as("addresses that nobody will pay").hasValue(0);
    }
}
