package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import lnhub.actors.api.Refused.Code;
import lnhub.actors.api.Subscription;
import lnhub.actors.funding.CloseChannel;
import lnhub.actors.funding.CloseUpdate;
import lnhub.actors.funding.OpenOrder;
import lnhub.actors.funding.OpenUpdate;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect.Outcome;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OpenLimits;
import lnhub.protocol.channel.OpenRequest;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class StreamsTest extends HubFixture {
    private static final OpenUpdate PENDING = new OpenUpdate.Pending(TestStates.funding(1));
    private static final OpenUpdate OPENED = new OpenUpdate.Opened(TestStates.funding(1));

    private final RecordedUpdates<OpenUpdate> opening = new RecordedUpdates<>();
    private final RecordedUpdates<CloseUpdate> closing = new RecordedUpdates<>();

    // --- opening ---

    private static OpenOrder openAt(int feeratePerKw) {
        return TestStates.order(TestStates.PEER,
                new OpenRequest(1_000_000, 0, true, OptionalInt.of(feeratePerKw), false, false, OpenLimits.NONE));
    }

    private static OpenOrder open(long capacitySat, long pushMsat) {
        return TestStates.order(TestStates.PEER, new OpenRequest(capacitySat, pushMsat, true));
    }

    private void answerStatus(boolean connected) {
        hub.peer.expectMessageClass(PeerCommand.Query.class).replyTo().tell(new PeerCommand.Status(connected,
                Optional.empty(), false, connected ? Optional.of(Features.of(Features.ANCHORS)) : Optional.empty(), 0,
                0));
    }

    private ActorRef<Outcome> begin() {
        hub.fundingCalls.open(open(1_000_000, 5_000), opening);
        answerStatus(true);
        PeerCommand.Open open = hub.peer.expectMessageClass(PeerCommand.OpenFrom.class).open();
        assertThat(open.request().fundingSat()).isEqualTo(1_000_000);
        assertThat(open.request().pushMsat()).isEqualTo(5_000);
        assertThat(open.anchors()).isTrue();
        return open.replyTo();
    }

    @Test
    void openingIsPendingThenOpenThenOver() throws Exception {
        ActorRef<Outcome> stream = begin();
        hub.show(1, TestStates.awaitingReady(1));
        stream.tell(new Outcome.FundingPublished(TestStates.funding(1)));
        opening.expect(PENDING);
        hub.show(2, TestStates.normal(2));
        // Told before the channel shows itself open: nobody may hear of it before.
        stream.tell(new Outcome.Ready(TestStates.id(1)));
        stream.tell(new Outcome.FundingPublished(TestStates.funding(1)));
        hub.show(1, TestStates.normal(1));
        opening.expect(OPENED, RecordedUpdates.END);
        assertThat(opening.isQuiet()).isTrue();
    }

    @Test
    void theFeeRateThatWasChosenReachesThePeer() {
        hub.fundingCalls.open(openAt(253), opening);
        answerStatus(true);
        assertThat(hub.peer.expectMessageClass(PeerCommand.OpenFrom.class).open().request().feeratePerKw())
                .hasValue(253);
    }

    @Test
    void aChannelOfAnotherProcessIsOpenWhenItSaysSo() throws Exception {
        ActorRef<Outcome> stream = begin();
        stream.tell(new Outcome.FundingPublished(TestStates.funding(1)));
        stream.tell(new Outcome.Ready(TestStates.id(1)));
        opening.expect(PENDING, OPENED, RecordedUpdates.END);
    }

    @Test
    void aRefusalEndsTheOpening() throws Exception {
        begin().tell(new Outcome.Refused("the peer refused: no"));
        opening.expectRefused(Code.FAILED_PRECONDITION, "the peer refused: no");
    }

    @Test
    void aChannelThatEndsBeforeItOpensIsRefused() throws Exception {
        ActorRef<Outcome> stream = begin();
        hub.show(1, TestStates.awaitingReady(1));
        stream.tell(new Outcome.FundingPublished(TestStates.funding(1)));
        opening.expect(PENDING);
        hub.show(1, TestStates.awaitingReady(1).apply(new Event.FundingAbandoned("too late")));
        opening.expectRefused(Code.FAILED_PRECONDITION, "too late");
    }

    @Test
    void aPeerMustBeConnectedFirst() throws Exception {
        hub.fundingCalls.open(open(1_000_000, 0), opening);
        answerStatus(false);
        opening.expectRefused(Code.FAILED_PRECONDITION, "peer " + TestStates.PEER + " is not online");
    }

    @Tag("proof")
    @Test
    void anOpeningWhoseFirstQuestionIsLostInAMoveMayBeRepeated() throws Exception {
        hub.fundingCalls.open(open(1_000_000, 0), opening);
        hub.peer.expectMessageClass(PeerCommand.Query.class);
        opening.expectRefused(Code.UNAVAILABLE, "nothing was opened");
    }

    @Test
    void argumentsAreRefusedWithWhatIsAllowed() throws Exception {
        hub.fundingCalls.open(open(19_999, 0), opening);
        opening.expectRefused(Code.INVALID_ARGUMENT, "must be 20000 to 1000000000, got 19999");
        hub.fundingCalls.open(open(20_000, 20_000_001), opening);
        opening.expectRefused(Code.INVALID_ARGUMENT, "must be 0 to 20000000, got 20000001");
        hub.fundingCalls.open(TestStates.order(TestStates.NODE, new OpenRequest(20_000, 0, true)), opening);
        opening.expectRefused(Code.INVALID_ARGUMENT, "with itself");
        for (int feeratePerKw : List.of(249, 150_001)) {
            hub.fundingCalls.open(openAt(feeratePerKw), opening);
            opening.expectRefused(Code.INVALID_ARGUMENT, "must be 1 to 600 sat per virtual byte");
        }
        hub.fundingCalls.open(new OpenOrder(TestStates.PEER, new OpenRequest(20_000, 0, true), Optional.empty(),
                Optional.of("tb1q"), OptionalInt.empty(), false, CoinChoice.ANY, OptionalLong.empty(),
                OptionalLong.empty(), ""), opening);
        opening.expectRefused(Code.INVALID_ARGUMENT, "close address: \"tb1q\" is no regtest address");
        hub.peer.expectNoMessage();
    }

    @Test
    void aNodeThatStopsSaysSoAndACancelledStreamNothing() throws Exception {
        Subscription cancelled = hub.fundingCalls.open(open(1_000_000, 0), new RecordedUpdates<>());
        answerStatus(true);
        hub.peer.expectMessageClass(PeerCommand.OpenFrom.class);
        cancelled.cancel();
        begin();
        hub.kit.shutdownTestKit();
        // Who is told that it is unavailable asks again, many gRPC clients by themselves, and opens two channels.
        opening.expectRefused(Code.DEADLINE_EXCEEDED, "look at the pending channels before you open another");
    }

    // --- closing ---

    private static CloseChannel close(int n, boolean force) {
        return new CloseChannel(TestStates.funding(n), force, OptionalInt.empty(), Optional.empty(),
                OptionalInt.empty(), false, false);
    }

    private static CloseChannel closeAt(int n, boolean force, int feeratePerKw) {
        return new CloseChannel(TestStates.funding(n), force, OptionalInt.of(feeratePerKw), Optional.empty(),
                OptionalInt.empty(), false, false);
    }

    /** What would be ignored is refused: the fee is agreed upon by then, or soon. */
    @Test
    void aFeeRateIsTakenByAClosingThatBeginsAndByNoOther() throws Exception {
        ChannelState state = hub.show(1, TestStates.normal(1));
        hub.closeCalls.close(closeAt(1, false, 300), closing);
        assertThat(hub.channel.expectMessageClass(ChannelCommand.Ask.class).command())
                .isEqualTo(new Command.Close(OptionalInt.of(300)));
        hub.show(1, state.apply(new Event.ShutdownDecided(TestStates.CLOSE_SCRIPT)));
        RecordedUpdates<CloseUpdate> late = new RecordedUpdates<>();
        hub.closeCalls.close(closeAt(1, false, 300), late);
        late.expectRefused(Code.FAILED_PRECONDITION, "is being closed already");
    }

    @Test
    void aLimitReachesAClosingThatHasBegunUnlessNoMempoolTakesIt() throws Exception {
        hub.show(1, TestStates.normal(1).apply(new Event.ShutdownDecided(TestStates.CLOSE_SCRIPT)));
        hub.closeCalls.close(closeWithin(100), closing);
        closing.expectRefused(Code.INVALID_ARGUMENT, "the mempool takes nothing below");
        hub.closeCalls.close(closeWithin(5_000), closing);
        assertThat(hub.channel.expectMessageClass(ChannelCommand.Ask.class).command())
                .isEqualTo(new Command.Close(OptionalInt.empty(), OptionalInt.of(5_000)));
    }

    private static CloseChannel closeWithin(int highestPerKw) {
        return new CloseChannel(TestStates.funding(1), false, OptionalInt.empty(), Optional.empty(),
                OptionalInt.of(highestPerKw), false, false);
    }

    private static Bytes transaction(int n, long lockTime, long sequence) {
        byte[] input = new byte[32 + 4 + 1 + 4];
        System.arraycopy(TestStates.funding(n).txid().toArray(), 0, input, 0, 32);
        input[32] = (byte) n;
        String hex = "02000000" + "01" + Bytes.wrap(input).toHex().substring(0, 74) + little(sequence) + "01"
                + "e803000000000000" + "16" + TestStates.CLOSE_SCRIPT.toHex() + little(lockTime);
        return Bytes.fromHex(hex);
    }

    private static String little(long value) {
        return String.format("%02x%02x%02x%02x", value & 0xFF, value >> 8 & 0xFF, value >> 16 & 0xFF,
                value >> 24 & 0xFF);
    }

    @Test
    void closingTogetherIsPendingUntilItIsBuried() throws Exception {
        hub.startLog();
        Bytes raw = transaction(1, 0, 0xFFFFFFFFL);
        Bytes32 txid = ChainTransaction.parse(raw).txid();
        ChannelState state = hub.show(1, TestStates.normal(1));
        hub.closeCalls.close(close(1, false), closing);
        ChannelCommand.Ask ask = hub.channel.expectMessageClass(ChannelCommand.Ask.class);
        assertThat(ask.command()).isEqualTo(new Command.Close());
        state = hub.show(1, state.apply(new Event.ShutdownDecided(TestStates.CLOSE_SCRIPT))
                .apply(new Event.ShutdownReceived(TestStates.CLOSE_SCRIPT)).apply(new Event.NegotiationStarted()));
        ask.replyTo().tell(new Outcome.ClosePublished(txid));
        state = hub.show(1, state.apply(new Event.ClosingAgreed(raw)));
        closing.expect(new CloseUpdate.Pending(txid));
        hub.chain.with(597, ChainTransaction.parse(raw));
        for (int height = 598; height <= FakeChain.HEIGHT; height++) {
            hub.chain.with(height);
        }
        state = hub.show(1, state.apply(TestStates.spent(ChainTransaction.parse(raw), 597,
                new FundingSpend.MutualClose())));
        hub.show(1, state.apply(new Event.ChannelClosed(FakeChain.HEIGHT)));
        closing.expect(new CloseUpdate.Closed(txid), RecordedUpdates.END);
        assertThat(TestHub.get(hub.channelQueries.closed())).singleElement().satisfies(closed -> {
            assertThat(closed.height()).isEqualTo(597);
            assertThat(closed.settledSat()).isEqualTo(1_000);
            assertThat(closed.shortChannelId()).contains(TestStates.id(1));
        });
    }

    @Test
    void anImportIsTrustedBeforeItIsClosedByForce() throws Exception {
        Live open = (Live) TestStates.normal(1);
        hub.show(1, ChannelState.NEW.apply(new Event.Imported(open.funded().commitments(), Optional.empty(), 0)));
        hub.closeCalls.close(new CloseChannel(TestStates.funding(1), true, OptionalInt.empty(), Optional.empty(),
                OptionalInt.empty(), false, true), closing);

        assertThat(hub.channel.expectMessageClass(ChannelCommand.Tell.class).command())
                .isInstanceOf(Command.TrustImport.class);
        assertThat(hub.channel.expectMessageClass(ChannelCommand.Ask.class).command())
                .isInstanceOf(Command.ForceClose.class);
    }

    @Test
    void closingByForceTellsOfOurCommitmentOnceTheChainHasIt() throws Exception {
        Bytes raw = transaction(1, 0x20000000L, 0x80000000L);
        ChannelState state = hub.show(1, TestStates.normal(1));
        hub.closeCalls.close(close(1, true), closing);
        ChannelCommand.Ask ask = hub.channel.expectMessageClass(ChannelCommand.Ask.class);
        assertThat(ask.command()).isInstanceOf(Command.ForceClose.class);
        hub.show(1, state.apply(new Event.ForceCloseStarted("asked", raw)));
        hub.channel.expectNoMessage();
        assertThat(closing.isQuiet()).isTrue();
        ask.replyTo().tell(new Outcome.ClosePublished(ChainTransaction.parse(raw).txid()));
        closing.expect(new CloseUpdate.Pending(ChainTransaction.parse(raw).txid()));
    }

    /** As a client does that closes without waiting, once it has the first answer. */
    @Test
    void aChannelIsClosedThoughWhoeverAskedHasLeft() {
        hub.show(1, TestStates.normal(1));
        hub.closeCalls.close(close(1, false), closing).cancel();
        assertThat(hub.channel.expectMessageClass(ChannelCommand.Ask.class).command()).isEqualTo(new Command.Close());
    }

    @Test
    void aClosingThatIsUnderWayIsJoined() throws Exception {
        Bytes raw = transaction(1, 0x20000000L, 0x80000000L);
        hub.show(1, TestStates.normal(1).apply(new Event.ForceCloseStarted("asked", raw)));
        hub.closeCalls.close(close(1, false), closing);
        closing.expect(new CloseUpdate.Pending(ChainTransaction.parse(raw).txid()));
        hub.channel.expectNoMessage();
    }

    @Test
    void whatCannotBeClosedIsRefused() throws Exception {
        hub.show(1, TestStates.awaitingReady(1));
        hub.closeCalls.close(close(7, false), closing);
        closing.expectRefused(Code.NOT_FOUND, TestStates.funding(7).txid().reversed() + ":7");
        hub.closeCalls.close(close(1, false), closing);
        hub.channel.expectMessageClass(ChannelCommand.Ask.class).replyTo().tell(new Outcome.Refused("not open yet"));
        closing.expectRefused(Code.FAILED_PRECONDITION, "not open yet");
        hub.closeCalls.close(closeAt(1, false, 200_000), closing);
        closing.expectRefused(Code.INVALID_ARGUMENT, "must be 1 to 600 sat per virtual byte at the moment, got 800");
        hub.closeCalls.close(closeAt(1, true, 300), closing);
        closing.expectRefused(Code.INVALID_ARGUMENT, "fixed by its signatures");
        hub.closeCalls.close(new CloseChannel(TestStates.funding(1), false, OptionalInt.empty(),
                Optional.of("bcrt10013" + "cd".repeat(19)), OptionalInt.empty(), false, false), closing);
        closing.expectRefused(Code.FAILED_PRECONDITION, "must be P2WPKH or P2WSH");
    }

    @Test
    void whoDoesNotWaitHearsAtOnceThatTheCloseHasBegun() throws Exception {
        hub.show(1, TestStates.normal(1));
        Bytes elsewhere = Bytes.fromHex("0014" + "cd".repeat(20));
        hub.closeCalls.close(new CloseChannel(TestStates.funding(1), false, OptionalInt.empty(),
                Optional.of("bcrt1" + elsewhere.toHex()), OptionalInt.empty(), true, false), closing);
        closing.expect(new CloseUpdate.Begun(0));
        assertThat(hub.channel.expectMessageClass(ChannelCommand.Ask.class).command())
                .isEqualTo(new Command.Close(OptionalInt.empty(), OptionalInt.empty(), Optional.of(elsewhere)));
    }

    @Test
    void aChannelThatWakesUpAfterARestartIsClosedWhenItHas() {
        hub.awake = false;
        hub.closeCalls.close(close(1, true), closing);
        hub.show(1, TestStates.normal(1));
        assertThat(hub.channel.expectMessageClass(ChannelCommand.Ask.class).command())
                .isInstanceOf(Command.ForceClose.class);
    }

    /** It is awake a second before its peer is back, and refuses to close without it. */
    @Test
    void afterARestartAChannelIsClosedTogetherOnceItsPeerIsBack() {
        hub.awake = false;
        hub.show(1, TestStates.normal(1), false);
        hub.closeCalls.close(close(1, false), closing);
        hub.channel.expectNoMessage();
        hub.show(1, TestStates.normal(1));
        assertThat(hub.channel.expectMessageClass(ChannelCommand.Ask.class).command()).isEqualTo(new Command.Close());
    }
}
