package lnhub.protocol.channel.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import lnhub.protocol.blinding.RecipientData;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onion.Attribution;
import lnhub.protocol.onion.BuiltOnion;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.FailureOnion;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UpdateAddHtlc;
import lnhub.protocol.wire.UpdateFailHtlc;
import lnhub.protocol.wire.UpdateFailMalformedHtlc;
import lnhub.protocol.wire.UpdateFulfillHtlc;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Alice pays Dave through Bob, the introduction node, and Carol, who is inside the blinded path. */
class BlindedForwardTest {
    private static final long AMOUNT = 50_000_000;
    private static final long EXPIRY = TestNode.HEIGHT + 300;
    private static final ShortChannelId NEXT = ShortChannelId.of(1, 2, 3);

    private final TestNode bob = new TestNode(1);
    private final TestNode carol = new TestNode(2);
    private final List<Pair> line = List.of(open(new TestNode(0), bob, 0), open(bob, carol, 1),
            open(carol, new TestNode(3), 2));
    private BuiltOnion onion;
    /** The failures whose delays have not ended. */
    private final List<Runnable> delayed = new ArrayList<>();

    private static Pair open(TestNode funder, TestNode fundee, int channel) {
        Pair pair = new Pair(funder, fundee, channel);
        pair.features = TestNode.ALL_FEATURES;
        pair.hold = true;
        return pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 0);
    }

    @BeforeEach
    void relay() {
        bob.relay = TestNode.always(line.get(1).alice.ref);
        carol.relay = TestNode.always(line.get(2).alice.ref);
    }

    private List<Onions.Hop> hops() {
        return List.of(Onions.between(bob, NEXT, AMOUNT + 1_000, EXPIRY + 40),
                Onions.between(carol, NEXT, AMOUNT, EXPIRY), Onions.last(line.get(2).bob.node, AMOUNT, EXPIRY, 1));
    }

    private void pay(UnaryOperator<RecipientData> change) {
        send(Onions.blinded(1, hops(), 0, AMOUNT + 2_000, EXPIRY + 80, change));
    }

    private void send(BuiltOnion built) {
        onion = built;
        line.getFirst().offer(line.getFirst().alice, 1, AMOUNT + 2_000, EXPIRY + 80, onion.onion());
        run();
    }

    /** Messages arrive, and what the two channels of Bob and of Carol have to tell each other. */
    private void run() {
        boolean carried = true;
        while (carried) {
            line.forEach(Pair::exchange);
            carried = carry(line.get(0).bob, line.get(1).alice) | carry(line.get(1).bob, line.get(2).alice);
        }
    }

    private boolean carry(End in, End out) {
        boolean any = !in.effects.isEmpty() || !out.effects.isEmpty();
        while (!in.effects.isEmpty() || !out.effects.isEmpty()) {
            switch ((in.effects.isEmpty() ? out : in).effects.removeFirst()) {
                case Effect.OfferTo to -> out.tell(new Command.OfferHtlc(to.offer()));
                case Effect.SettleUpstream ends ->
                        in.tell(new Command.Settle(0, ends.settlement(), Optional.of(out.ref)));
                case Effect.TellRefused no -> in.tell(new Command.OfferRefused(0, out.ref, no.failure()));
                case Effect.DelayFailure delay -> delayed.add(() -> in.tell(new Command.FailDelayed(delay.htlcId())));
                default -> { }
            }
        }
        return any;
    }

    private void daveAnswers(Settlement outcome) {
        line.get(2).bob.tell(new Command.Settle(0, outcome, Optional.empty()));
        run();
    }

    private void assertOnlyTheIntroductionNodeIsSeenToFail() {
        assertThat(line.getFirst().bob.sent(UpdateFailHtlc.class)).as("before the delay is over").isEmpty();
        assertThat(delayed).as("only the introduction node waits").hasSize(1);
        delayed.getFirst().run();
        run();
        UpdateFailHtlc failed = line.getFirst().bob.sent(UpdateFailHtlc.class).getLast();
        assertThat(FailureOnion.unwrap(onion.sharedSecrets(), failed.reason())).contains(new FailureOnion.Attributed(0,
                new FailureMessage.InvalidOnionBlinding(Hashes.sha256(onion.onion().toArray()))));
        assertThat(line).allMatch(pair -> pair.alice.entity.link.isUp() && !pair.alice.commitments().hasHtlcs());
    }

    private List<Long> holdTimes(TlvStream tlvs, Bytes reason) {
        return Attribution.holdTimesMs(onion.sharedSecrets(), ChannelTlvs.attribution(tlvs), reason);
    }

    @Test
    void itArrivesAndOnlyTheIntroductionNodeTellsAHoldTime() {
        pay(UnaryOperator.identity());
        HopPayload.Final arrived = line.get(2).bob.last(Effect.Deliver.class).orElseThrow().payload();
        assertThat(List.of(arrived.amountMsat(), arrived.outgoingCltv())).containsExactly(AMOUNT, EXPIRY);
        assertThat(arrived.paymentMetadata()).contains(Onions.hash(-1).toBytes());

        daveAnswers(new Settlement.Fulfilled(Onions.preimage(1)));

        assertThat(line.get(1).bob.sent(UpdateFulfillHtlc.class).getLast().tlvs().isEmpty()).isTrue();
        assertThat(holdTimes(line.getFirst().bob.sent(UpdateFulfillHtlc.class).getLast().tlvs(), Bytes.EMPTY))
                .hasSize(1);
    }

    @Test
    void thePayeesFailureIsHiddenAlsoAfterARestart() {
        pay(UnaryOperator.identity());
        for (Pair pair : line.subList(0, 2)) {
            pair.bob.crash();
            pair.connect();
        }
        run();

        daveAnswers(new Settlement.Rejected(new FailureMessage.MppTimeout().encode()));

        assertThat(line.get(1).bob.sent(UpdateFailMalformedHtlc.class).getLast().failureCode())
                .isEqualTo(FailureMessage.INVALID_ONION_BLINDING);
        assertOnlyTheIntroductionNodeIsSeenToFail();
    }

    static Stream<Arguments> unusable() {
        return Stream.of(
                Arguments.of("relay", Optional.empty()),
                Arguments.of("next", Optional.empty()),
                Arguments.of("relay", Optional.of(new RecipientData.PaymentRelay(40, 0, 2 * AMOUNT))),
                Arguments.of("relay", Optional.of(new RecipientData.PaymentRelay(60_000, 0, 1_000))),
                Arguments.of("constraints", Optional.of(new RecipientData.Constraints(EXPIRY + 79, 1))),
                Arguments.of("constraints", Optional.of(new RecipientData.Constraints(EXPIRY + 80, AMOUNT + 2_001))),
                Arguments.of("constraints", Optional.of(new RecipientData.Constraints(EXPIRY + 80, -1))),
                Arguments.of("nextPathKey", Optional.of(PublicKey.fromHex("02" + "ff".repeat(32)))));
    }

    @ParameterizedTest
    @MethodSource("unusable")
    void aPathThatCannotBeUsedGoesNoFurther(String field, Object value) {
        pay(data -> Records.with(data, field, value));

        assertThat(line.get(1).alice.sent(UpdateAddHtlc.class)).isEmpty();
        assertOnlyTheIntroductionNodeIsSeenToFail();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aRefusalByPolicyIsHidden(int hop) {
        line.get(hop).bob.node.relay = (_, _, _, _) -> new Relay.Choice.Decline(new FailureMessage.ExpiryTooFar());

        pay(UnaryOperator.identity());

        assertOnlyTheIntroductionNodeIsSeenToFail();
    }

    @Test
    void aPeerWithoutTheFeatureIsSentNoPathKey() {
        line.get(1).features = TestNode.FEATURES;
        line.get(1).connect();
        run();

        pay(UnaryOperator.identity());

        assertThat(line.get(1).alice.sent(UpdateAddHtlc.class)).isEmpty();
        assertOnlyTheIntroductionNodeIsSeenToFail();
    }

    @Test
    void aDelayedFailureOutlivesARestartAndIsSentOnce() {
        pay(UnaryOperator.identity());
        daveAnswers(new Settlement.Rejected(new FailureMessage.MppTimeout().encode()));
        line.getFirst().bob.crash();
        line.getFirst().connect();
        run();
        delayed.getFirst().run();
        assertThat(line.getFirst().bob.sent(UpdateFailHtlc.class)).hasSize(1);
        assertThat(line.getFirst().alice.commitments().hasHtlcs()).isFalse();
    }

    @ParameterizedTest(name = "blinded: {0}, {1} bytes")
    @CsvSource({"false, 272, 2", "true, 272, 1", "false, 32768, 2"})
    void aFulfillmentPayloadIsRelayed(boolean blinded, int length, int attributed) {
        if (blinded) {
            pay(UnaryOperator.identity());
        } else {
            send(Onions.build(1, hops()));
        }
        Bytes payload = Bytes.fromHex("a5".repeat(length));
        line.get(2).alice.receive(new UpdateFulfillHtlc(line.get(2).alice.commitments().params().channelId(), 0,
                Onions.preimage(1), ChannelTlvs.ofFulfill(Bytes.EMPTY, payload)));
        run();

        TlvStream arrived = line.getFirst().bob.sent(UpdateFulfillHtlc.class).getLast().tlvs();
        List<Bytes32> secrets = onion.sharedSecrets();
        assertThat(FailureOnion.wrap(secrets.get(1), FailureOnion.wrap(secrets.get(0),
                ChannelTlvs.fulfillmentPayload(arrived)))).isEqualTo(payload);
        assertThat(holdTimes(arrived, ChannelTlvs.fulfillmentPayload(arrived))).hasSize(attributed);
    }

    @Test
    void aLongFailureArrivesWhole() {
        send(Onions.build(1, hops()));
        FailureMessage failure = FailureMessage.decode(Bytes.fromHex("4099" + "00".repeat(5_000)));
        daveAnswers(new Settlement.Rejected(failure.encode()));

        UpdateFailHtlc failed = line.getFirst().bob.sent(UpdateFailHtlc.class).getLast();
        assertThat(failed.reason().length()).isGreaterThan(5_000);
        assertThat(FailureOnion.unwrap(onion.sharedSecrets(), failed.reason()))
                .contains(new FailureOnion.Attributed(2, failure));
    }

    @Test
    void theNextNodeMayBeNamedByItsId() {
        bob.relay = new Relay() {
            @Override
            public Choice choose(Htlc.Received in, HopPayload.Forward payload, List<ChannelRef> refused, int height) {
                assertThat(payload.shortChannelId()).isEqualTo(line.get(1).scid);
                return new Choice.Via(line.get(1).alice.ref);
            }

            @Override
            public Optional<ShortChannelId> channelWith(PublicKey peer) {
                return Optional.of(line.get(1).scid).filter(_ -> peer.equals(carol.id));
            }
        };

        pay(data -> Records.with(data, "next", Optional.of(new RecipientData.NextNode.Id(carol.id))));

        assertThat(line.get(2).bob.last(Effect.Deliver.class)).isPresent();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void outsideABlindedPathEveryHopTellsItsHoldTime(boolean paid) {
        send(Onions.build(1, hops()));
        bob.nowMs += 950;
        carol.nowMs += 520;

        daveAnswers(paid ? new Settlement.Fulfilled(Onions.preimage(1))
                : new Settlement.Rejected(new FailureMessage.MppTimeout().encode()));

        End first = line.getFirst().bob;
        assertThat(paid ? holdTimes(first.sent(UpdateFulfillHtlc.class).getLast().tlvs(), Bytes.EMPTY)
                : holdTimes(first.sent(UpdateFailHtlc.class).getLast().tlvs(),
                        first.sent(UpdateFailHtlc.class).getLast().reason())).containsExactly(900L, 500L, 0L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPeerThatWasAwayGetsAttributionWhetherOrNotItOffersThat(boolean offers) {
        send(Onions.build(1, hops()));
        Pair first = line.getFirst();
        first.disconnect();
        daveAnswers(new Settlement.Fulfilled(Onions.preimage(1)));

        first.features = offers ? TestNode.ALL_FEATURES : TestNode.FEATURES;
        first.connect();
        run();

        assertThat(holdTimes(first.bob.sent(UpdateFulfillHtlc.class).getLast().tlvs(), Bytes.EMPTY)).hasSize(3);
    }
}
