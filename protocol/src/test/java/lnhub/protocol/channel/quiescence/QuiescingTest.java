package lnhub.protocol.channel.quiescence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.SplicedPair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.SpliceInit;
import lnhub.protocol.wire.Stfu;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.TxAbort;
import lnhub.protocol.wire.TxSignatures;
import lnhub.protocol.wire.UpdateAddHtlc;
import lnhub.protocol.wire.UpdateFee;
import lnhub.protocol.wire.UpdateFulfillHtlc;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** BOLT 2, "Channel Quiescence". */
class QuiescingTest {
    private static final long AMOUNT_MSAT = 20_000_000;

    private final SplicedPair channel = new SplicedPair();
    private final SplicedPair.Side alice = channel.alice;
    private final SplicedPair.Side bob = channel.bob;

    /** Both have sent stfu, and Alice's splice_init is still on the wire. */
    private void pause() {
        alice.spliceOut(100_000);
        channel.exchangeUntil(alice, SpliceInit.class);
    }

    private void after(long ms, SplicedPair.Side side) {
        side.end.node.nowMs += ms;
        side.chain.tell(new Command.PayDebts());
    }

    @Test
    void stfuWaitsUntilOurUpdatesAreInBothCommitments() {
        channel.pair.hold = true;
        channel.pair.pay(alice.end, 1, AMOUNT_MSAT);
        alice.spliceOut(100_000);
        assertThat(alice.end.sent(Stfu.class)).isEmpty();

        channel.exchangeUntil(alice, Stfu.class);

        assertThat(bob.end.commitments().received().htlcs()).singleElement().matches(Htlc.Received::isCommitted);
    }

    @Test
    void stfuWaitsASecondForThePeersUpdates() {
        channel.pair.pay(bob.end, 1, AMOUNT_MSAT);
        channel.deliver(bob);
        alice.spliceOut(100_000);
        after(999, alice);
        assertThat(alice.end.sent(Stfu.class)).isEmpty();

        after(1, alice);
        assertThat(alice.end.sent(Stfu.class)).hasSize(1);

        channel.exchange();
        assertThat(alice.answers).singleElement().isInstanceOf(Effect.Outcome.FundingPublished.class);
    }

    @Test
    void ofTwoStfuThatCrossTheFundersCounts() {
        alice.spliceOut(100_000);
        bob.spliceOut(200_000);
        channel.exchange();

        assertThat(alice.answers).last().isInstanceOf(Effect.Outcome.FundingPublished.class);
        assertThat(bob.refusal()).contains("at the same time");
    }

    @Test
    void anOfferWaitsForAShortPause() {
        pause();
        channel.pair.pay(bob.end, 1, AMOUNT_MSAT);
        after(1_000, bob);
        assertThat(bob.end.sent(UpdateAddHtlc.class)).isEmpty();

        channel.exchange();

        assertThat(bob.chain.outcomes.values()).singleElement().matches(Settlement::isFulfilled);
    }

    @Test
    void forwardsAreRefusedOnceItLastsSoThatTheyTakeAParallelChannel() {
        List<Effect> effects = new ArrayList<>();
        bob.chain.listener = effects::add;
        pause();
        channel.pair.forward(bob.end, 1, AMOUNT_MSAT, bob.end.node.height + 100);
        bob.chain.react();
        assertThat(effects).noneMatch(Effect.TellRefused.class::isInstance);

        after(3_000, bob);
        channel.pair.forward(bob.end, 2, AMOUNT_MSAT, bob.end.node.height + 100);
        bob.chain.react();

        assertThat(effects).filteredOn(Effect.TellRefused.class::isInstance).hasSize(2);
    }

    @Test
    void anOutcomeThatComesMeanwhileIsSentAfterwards() {
        channel.pair.hold = true;
        channel.pair.pay(alice.end, 1, AMOUNT_MSAT);
        channel.exchange();
        pause();

        bob.chain.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        assertThat(bob.end.sent(UpdateFulfillHtlc.class)).isEmpty();
        channel.exchange();

        assertThat(alice.chain.outcomes.values()).singleElement().matches(Settlement::isFulfilled);
    }

    @ParameterizedTest(name = "the HTLC is answered: {0}")
    @ValueSource(booleans = {false, true})
    void theConnectionIsMadeAnewForAnHtlcThatThePeerMayHaveLost(boolean answered) {
        channel.pair.hold = true;
        channel.pair.pay(alice.end, 1, AMOUNT_MSAT);
        channel.exchange();
        pause();
        channel.exchange();
        after(9_000, alice);
        assertThat(alice.end.wantsDisconnect).isFalse();
        channel.pair.pay(alice.end, 2, AMOUNT_MSAT);
        if (answered) {
            bob.chain.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        }
        channel.exchange();

        after(1_000, alice);

        assertThat(alice.end.wantsDisconnect).isEqualTo(!answered);
    }

    @Test
    void itEndsWithTheConnectionAfterAMinute() {
        pause();
        after(59_000, alice);
        assertThat(alice.end.wantsDisconnect).isFalse();

        after(1_000, alice);

        assertThat(alice.end.wantsDisconnect).isTrue();
        assertThat(alice.refusal()).contains("quiescent for 60 seconds");
        channel.reconnect();
        Expect.healthy(channel.pair);
    }

    /** Bob has signed by then. Were the candidate forgotten, he would have to close the channel. */
    @Test
    void aTimeoutKeepsACandidateThatThePeerMayHaveSigned() {
        pause();
        channel.exchangeUntil(bob, TxSignatures.class);

        after(60_000, alice);
        channel.reconnect();

        assertThat(alice.answers).singleElement().isInstanceOf(Effect.Outcome.FundingPublished.class);
        Expect.healthy(channel.pair);
    }

    /** Bob signs first, and Alice's commitment_signed never reaches him. */
    @Test
    void aTimeoutKeepsACandidateWhoseCommitmentWeHaveSigned() {
        pause();
        channel.exchangeUntil(alice, CommitmentSigned.class);
        bob.preparing.ifPresent(_ -> bob.prepare());
        alice.end.wire.clear();
        channel.deliver(bob);

        after(60_000, bob);
        assertThat(bob.end.wantsDisconnect).isTrue();
        channel.reconnect();

        assertThat(bob.end.sent(TxAbort.class)).isEmpty();
        assertThat(alice.answers).singleElement().isInstanceOf(Effect.Outcome.FundingPublished.class);
        Expect.healthy(channel.pair);
    }

    @Test
    void anHtlcNearItsDeadlineEndsIt() {
        int expiry = alice.end.node.height + 30;
        channel.pair.hold = true;
        channel.pair.pay(alice.end, 1, AMOUNT_MSAT, expiry);
        channel.exchange();
        pause();
        bob.chain.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));

        channel.chain.mine(30 - bob.end.node.policy.fulfillSafetyBlocks() - 4);
        assertThat(bob.end.wantsDisconnect).isFalse();
        channel.chain.mine(1);
        assertThat(bob.end.wantsDisconnect).isTrue();

        channel.reconnect();
        assertThat(alice.chain.outcomes.values()).singleElement().matches(Settlement::isFulfilled);
    }

    static Stream<Arguments> breaches() {
        Function<Bytes32, ChannelMessage> stfu = id -> new Stfu(id, true, TlvStream.EMPTY);
        Function<Bytes32, ChannelMessage> fee = id -> new UpdateFee(id, 2_000, TlvStream.EMPTY);
        Function<Bytes32, ChannelMessage> shutdown = id -> new Shutdown(id, Bytes.EMPTY, TlvStream.EMPTY);
        return Stream.of(Arguments.of("stfu while", stfu), Arguments.of("an update while", fee),
                Arguments.of("shutdown while", shutdown));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("breaches")
    void aPeerThatGoesOnIsWarned(String warning, Function<Bytes32, ChannelMessage> message) {
        pause();

        Expect.warns(bob.end, message.apply(bob.funded().params().channelId()), warning);
    }

    @Test
    void stfuNeedsTheFeature() {
        channel.pair.features = TestNode.FEATURES;
        channel.reconnect();

        Expect.warns(bob.end, new Stfu(bob.funded().params().channelId(), true, TlvStream.EMPTY), "option_quiesce");
    }
}
