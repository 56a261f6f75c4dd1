package lnhub.protocol.channel.opening;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.AwaitingSignature;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.FundeeTerms;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OpenLimits;
import lnhub.protocol.channel.OpenRequest;
import lnhub.protocol.channel.Unfunded;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.SideParams;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.EachFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.wire.AnnouncementSignatures;
import lnhub.protocol.wire.ChannelReady;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.FundingCreated;
import lnhub.protocol.wire.FundingSigned;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.OpenChannel;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** BOLT 2, "Channel Establishment v1": from open_channel to channel_ready, and every way in which it ends before. */
class OpeningTest {
    private static final long HALF_MSAT = Pair.CAPACITY_SAT * 500;

    private static Pair negotiated() {
        Pair pair = new Pair();
        pair.negotiate(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, HALF_MSAT, UnaryOperator.identity());
        pair.exchange();
        return pair;
    }

    @ParameterizedTest
    @EachFormat
    void opens(CommitmentFormat format) {
        Pair pair = Pair.open(format, Pair.CAPACITY_SAT, HALF_MSAT);
        for (End end : List.of(pair.alice, pair.bob)) {
            assertThat(end.state()).isInstanceOf(Normal.class);
            assertThat(end.commitments().params().format()).isEqualTo(format);
            assertThat(end.commitments().localMsat()).isEqualTo(HALF_MSAT);
            assertThat(end.commitments().params().channelId())
                    .isEqualTo(ChannelParams.channelId(end.commitments().funding().outPoint()));
            assertThat(end.effects(Effect.WatchFunding.class)).isNotEmpty();
            assertThat(end.last(Effect.Answer.class).orElseThrow().outcome())
                    .isEqualTo(new Effect.Outcome.Ready(pair.scid));
            assertThat(end.journal.replay()).isEqualTo(end.state());
        }
        assertThat(pair.alice.effects(Effect.PublishTx.class)).containsExactly(
                new Effect.PublishTx(Pair.FUNDING_TX));
    }

    /** But never less than mempools take, whatever they took when it was chosen. */
    @ParameterizedTest
    @CsvSource({"5000, 253, 5000", "300, 400, 400"})
    void fundsAtTheRateThatTheOperatorHasChosen(int chosen, int mempoolMinimum, int paid) {
        Pair pair = new Pair();
        pair.connect();
        pair.alice.tell(new Command.Open(pair.alice.ref, pair.bob.node.id, Hashes.sha256(new byte[] {1}),
                new OpenRequest(Pair.CAPACITY_SAT, 0, true, OptionalInt.of(chosen), false, false, OpenLimits.NONE),
                CommitmentFormat.ANCHORS, pair.alice.node.closeScript(pair.alice.ref)));
        pair.alice.node.mempoolMinimum = mempoolMinimum;
        pair.exchange();
        assertThat(pair.alice.last(Effect.FundChannel.class).orElseThrow().feeratePerKw()).isEqualTo(paid);
    }

    @Test
    void theCoinsPayThatTheOperatorHasChosen() {
        Pair pair = new Pair();
        pair.connect();
        CoinChoice chosen = new CoinChoice(List.of(new OutPoint(Hashes.sha256(new byte[] {3}), 1)), 1);
        pair.alice.tell(new Command.OpenFrom(new Command.Open(pair.alice.ref, pair.bob.node.id,
                Hashes.sha256(new byte[] {1}), Pair.CAPACITY_SAT, 0, true, CommitmentFormat.ANCHORS,
                pair.alice.node.closeScript(pair.alice.ref)), chosen));
        pair.exchange();
        assertThat(pair.alice.last(Effect.FundChannel.class).orElseThrow().coins()).isEqualTo(chosen);
    }

    @Test
    void aFundeeCanAskMoreOfOnePeerThanOfOthers() {
        Pair pair = new Pair();
        pair.connect();
        pair.alice.tell(new Command.Open(pair.alice.ref, pair.bob.node.id, Hashes.sha256(new byte[] {1}),
                Pair.CAPACITY_SAT, 0, true, CommitmentFormat.ANCHORS, pair.alice.node.closeScript(pair.alice.ref)));
        OpenChannel open = (OpenChannel) End.decode(pair.alice.wire.remove());
        pair.bob.tell(new Command.Accept(pair.bob.ref, pair.alice.node.id, open,
                pair.bob.node.closeScript(pair.bob.ref), new FundeeTerms(200, 20_000, 300_000_000, 30, 2_000, 7)));
        pair.exchange();
        pair.fund();
        pair.exchange();
        SideParams asked = pair.alice.commitments().params().remote();
        assertThat(asked).isEqualTo(pair.bob.commitments().params().local());
        assertThat(asked.toSelfDelay()).isEqualTo(200);
        assertThat(asked.channelReserveSat()).isEqualTo(20_000);
        assertThat(asked.maxHtlcValueInFlightMsat()).isEqualTo(300_000_000);
        assertThat(asked.maxAcceptedHtlcs()).isEqualTo(30);
        assertThat(asked.htlcMinimumMsat()).isEqualTo(2_000);
        assertThat(pair.bob.commitments().params().minimumDepth()).isEqualTo(7);
    }

    @Test
    void publishesTheFundingOnlyWithTheFundeesSignature() {
        Pair pair = negotiated();
        pair.fund();
        assertThat(pair.alice.journal.has(Event.FundingCreatedSent.class)).isTrue();
        assertThat(pair.alice.effects(Effect.PublishTx.class)).isEmpty();
        pair.deliver(pair.alice);
        assertThat(pair.bob.journal.has(Event.FundingSignedSent.class)).isTrue();
        pair.deliver(pair.bob);
        assertThat(pair.alice.journal.has(Event.FundingSignedReceived.class)).isTrue();
        assertThat(pair.alice.effects(Effect.PublishTx.class)).hasSize(1);
    }

    @Test
    void fundeeRefusesAWrongSignature() {
        Pair pair = negotiated();
        pair.fund();
        FundingCreated created = (FundingCreated) End.decode(pair.alice.wire.remove());
        pair.bob.receive(Records.with(created, "signature", Signature.wrap(new byte[64])));
        assertThat(Expect.text(pair.bob.sent.getLast())).contains("invalid signature");
        assertThat(pair.bob.journal.size()).isZero();
        pair.deliver(pair.bob);
        assertThat(pair.alice.state()).isInstanceOf(Closed.class);
        assertThat(pair.alice.effects(Effect.ReleaseFunding.class)).hasSize(1);
    }

    @Test
    void funderNeverPublishesOnAWrongSignature() {
        Pair pair = negotiated();
        pair.fund();
        pair.deliver(pair.alice);
        FundingSigned signed = (FundingSigned) End.decode(pair.bob.wire.remove());
        pair.alice.receive(Records.with(signed, "signature", Signature.wrap(new byte[64])));
        assertThat(pair.alice.state()).isInstanceOf(Closed.class);
        assertThat(pair.alice.effects(Effect.PublishTx.class)).isEmpty();
        assertThat(pair.alice.effects(Effect.ReleaseFunding.class)).hasSize(1);
        assertThat(pair.alice.sent.getLast()).isInstanceOf(ErrorMessage.class);
    }

    @Test
    void funderForgetsWhatWasNotSignedWhenTheConnectionBreaks() {
        Pair pair = negotiated();
        pair.fund();
        pair.alice.tell(new Command.Disconnected());
        assertThat(pair.alice.state()).isInstanceOf(Closed.class);
        assertThat(pair.alice.effects(Effect.ReleaseFunding.class)).hasSize(1);
    }

    @Test
    void funderForgetsWhatWasNotSignedAfterARestart() {
        Pair pair = negotiated();
        pair.fund();
        pair.alice.crash();
        assertThat(pair.alice.state()).isInstanceOf(AwaitingSignature.class);
        pair.alice.tell(new Command.PayDebts());
        assertThat(pair.alice.last(Effect.FindFunding.class)).contains(new Effect.FindFunding(pair.funding));
        pair.alice.tell(new Command.FundingFound(false));
        assertThat(pair.alice.state()).as("before the blocks are searched").isInstanceOf(AwaitingSignature.class);
        pair.alice.tell(new Command.CaughtUp(pair.alice.node.height));
        pair.alice.tell(new Command.FundingFound(false));
        assertThat(pair.alice.state()).isInstanceOf(Closed.class);
        assertThat(pair.alice.effects(Effect.ReleaseFunding.class)).hasSize(1);
        assertThat(pair.alice.sent(ErrorMessage.class)).as("the peer must keep the only commitment").isEmpty();
    }

    /** The database has lost the peer's signature, and the transaction may be in a block. */
    @Test
    void funderHasThePeerCloseWhatWasFundedAllTheSame() {
        Pair pair = negotiated();
        pair.fund();
        pair.exchange();
        assertThat(pair.alice.effects(Effect.PublishTx.class)).hasSize(1);
        pair.disconnect();
        pair.alice.journal.forgetLast();
        pair.alice.crash();
        assertThat(pair.alice.state()).isInstanceOf(AwaitingSignature.class);
        pair.alice.tell(new Command.PayDebts());
        // The chain takes longer than the peer.
        pair.connect();
        pair.exchange();
        pair.alice.tell(new Command.PeerError("unknown"));
        pair.disconnect();
        assertThat(pair.alice.state()).isInstanceOf(AwaitingSignature.class);
        pair.alice.tell(new Command.FundingFound(true));
        assertThat(pair.alice.state()).isInstanceOf(DataLost.class);
        assertThat(pair.alice.effects(Effect.ReleaseFunding.class)).isEmpty();
        pair.connect();
        pair.exchange();
        assertThat(pair.bob.effects(Effect.PublishTx.class)).as("the peer's commitment").hasSize(1);
    }

    /** While bitcoind catches up the chain says nothing, and the channel seems to wait for the peer alone. */
    @Test
    void anOperatorWhoClosesItByForceDoesNotMakeItForgetWhatMayBeFunded() {
        Pair pair = negotiated();
        pair.fund();
        pair.exchange();
        pair.disconnect();
        pair.alice.journal.forgetLast();
        pair.alice.crash();
        pair.alice.tell(new Command.ForceClose("test"));
        assertThat(pair.alice.state()).isInstanceOf(AwaitingSignature.class);
        assertThat(pair.alice.effects(Effect.ReleaseFunding.class)).isEmpty();
        pair.alice.tell(new Command.FundingFound(true));
        assertThat(pair.alice.state()).isInstanceOf(DataLost.class);
    }

    /** Late answers lead to nothing any more. */
    @Test
    void whatIsGivenUpIsNeverFunded() {
        Pair early = negotiated();
        early.alice.tell(new Command.GiveUpOpening("too late"));
        assertThat(early.alice.sent.getLast()).isInstanceOf(ErrorMessage.class);
        early.fund();
        assertThat(early.alice.state()).isInstanceOf(Unfunded.class);
        assertThat(early.alice.effects(Effect.ReleaseFunding.class)).hasSize(1);

        Pair late = negotiated();
        late.fund();
        late.deliver(late.alice);
        late.alice.tell(new Command.GiveUpOpening("too late"));
        assertThat(late.alice.effects(Effect.ReleaseFunding.class)).hasSize(1);
        late.deliver(late.bob);
        assertThat(late.alice.state()).isInstanceOf(Closed.class);
        assertThat(late.alice.effects(Effect.PublishTx.class)).isEmpty();
    }

    /** The funder may have published: a fundee that has signed remembers. */
    @Test
    void fundeeRemembersWhatItHasSigned() {
        Pair pair = negotiated();
        pair.fund();
        pair.deliver(pair.alice);
        pair.bob.tell(new Command.Disconnected());
        pair.bob.tell(new Command.CaughtUp(pair.bob.node.height));
        assertThat(pair.bob.state()).isInstanceOf(AwaitingReady.class);
        pair.bob.node.height += 2016 + Funded.COINBASE_MATURITY - 1;
        pair.bob.tell(new Command.NewBlock(pair.bob.node.height));
        assertThat(pair.bob.state()).isInstanceOf(AwaitingReady.class);
        pair.bob.node.height++;
        pair.bob.tell(new Command.NewBlock(pair.bob.node.height));
        assertThat(pair.bob.state()).isInstanceOf(Closed.class);
    }

    @Test
    void aFundingThatComesTooLateIsReleased() {
        Pair pair = negotiated();
        pair.alice.tell(new Command.Disconnected());
        assertThat(pair.alice.last(Effect.Answer.class).orElseThrow().outcome())
                .isInstanceOf(Effect.Outcome.Refused.class);
        Decision decision = pair.alice.tell(new Command.FundingPrepared(Pair.FUNDING_TX,
                new OutPoint(Hashes.sha256(new byte[] {9}), 0)));
        assertThat(decision.effects()).hasToString("[" + new Effect.ReleaseFunding(Pair.FUNDING_TX) + "]");
    }

    @Test
    void aWalletWithoutMoneyEndsIt() {
        Pair pair = negotiated();
        pair.alice.tell(new Command.FundingFailed("20,001 sat can be spent"));
        assertThat(pair.alice.last(Effect.Answer.class).orElseThrow().outcome())
                .isEqualTo(new Effect.Outcome.Refused("20,001 sat can be spent"));
        assertThat(Expect.text(pair.alice.sent.getLast())).as("what the peer hears of our wallet")
                .isEqualTo("the funding transaction cannot be made");
        pair.deliver(pair.alice);
        assertThat(pair.bob.state()).isEqualTo(ChannelState.NEW);
    }

    @Test
    void channelReadyIsSentAgainUntilACommitmentFollowed() {
        Pair pair = Pair.open();
        int before = pair.alice.sent(ChannelReady.class).size();
        pair.reconnect();
        assertThat(pair.alice.sent(ChannelReady.class)).hasSize(before + 1);
        pair.pay(pair.alice, 1, 1_000_000);
        pair.exchange();
        pair.reconnect();
        assertThat(pair.alice.sent(ChannelReady.class)).hasSize(before + 1);
    }

    @Test
    void aReadyThatWasLostIsSentAgain() {
        Pair pair = negotiated();
        pair.fund();
        pair.exchange();
        pair.alice.tell(new Command.FundingDeep(pair.scid));
        pair.bob.tell(new Command.FundingDeep(pair.scid));
        pair.disconnect();
        pair.alice.crash();
        pair.connect();
        pair.exchange();
        assertThat(pair.alice.state()).isInstanceOf(Normal.class);
        assertThat(pair.bob.state()).isInstanceOf(Normal.class);
    }

    @Test
    void isAnnouncedByBoth() {
        Pair pair = Pair.open();
        pair.reconnect();
        for (End end : List.of(pair.alice, pair.bob)) {
            assertThat(end.sent(AnnouncementSignatures.class)).isNotEmpty();
            assertThat(end.effects(Effect.AnnounceChannel.class)).isNotEmpty();
        }
        assertThat(pair.alice.last(Effect.AnnounceChannel.class))
                .isEqualTo(pair.bob.last(Effect.AnnounceChannel.class));
    }

    @Test
    void aWrongHalfOfTheAnnouncementIsRefused() {
        Pair pair = Pair.open();
        pair.reconnect();
        AnnouncementSignatures half = pair.alice.sent(AnnouncementSignatures.class).getLast();
        Expect.warns(pair.bob, Records.with(half, "nodeSignature", Signature.wrap(new byte[64])),
                "invalid signature in announcement_signatures");
    }

    @Test
    void anErrorOfThePeerEndsWhatIsNotFunded() {
        Pair pair = negotiated();
        pair.alice.tell(new Command.PeerError("no"));
        assertThat(pair.alice.entity.link.negotiation()).isEqualTo(Optional.empty());
        assertThat(pair.alice.journal.size()).isZero();
    }

    @Test
    void anErrorOfThePeerFailsWhatIsFunded() {
        Pair pair = negotiated();
        pair.fund();
        pair.exchange();
        Expect.failed(pair.alice, pair.alice.tell(new Command.PeerError("no")));
    }

    @Test
    void messagesOutOfOrderAreRefused() {
        Pair pair = negotiated();
        Message wrong = new ChannelReady(pair.alice.ref.value(), pair.alice.node.id,
                TlvStream.EMPTY);
        pair.bob.receive(wrong);
        assertThat(pair.bob.sent.getLast()).isInstanceOf(ErrorMessage.class);
        assertThat(pair.bob.entity.link.negotiation()).isEmpty();
    }
}
