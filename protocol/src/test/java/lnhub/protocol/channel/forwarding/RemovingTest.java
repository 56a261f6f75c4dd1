package lnhub.protocol.channel.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.HtlcRoom;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.FailureOnion;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.RevokeAndAck;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UpdateAddHtlc;
import lnhub.protocol.wire.UpdateFailHtlc;
import lnhub.protocol.wire.UpdateFailMalformedHtlc;
import lnhub.protocol.wire.UpdateFulfillHtlc;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** BOLT 2, "Removing an HTLC", and what a removal means for the channel the HTLC came from. */
class RemovingTest {
    private final Pair pair = Pair.open();

    private Bytes32 channelId() {
        return pair.alice.commitments().params().channelId();
    }

    private UpdateFulfillHtlc fulfill(long id, Bytes32 preimage) {
        return new UpdateFulfillHtlc(channelId(), id, preimage, TlvStream.EMPTY);
    }

    private UpdateFailHtlc fail(long id) {
        return new UpdateFailHtlc(channelId(), id, Bytes.wrap(new byte[292]), TlvStream.EMPTY);
    }

    private UpdateFailMalformedHtlc malformed(long id, int code) {
        return new UpdateFailMalformedHtlc(channelId(), id, Bytes32.ZEROES, code, TlvStream.EMPTY);
    }

    /** Alice has paid; Bob holds the HTLC. */
    private void held() {
        pair.hold = true;
        pair.pay(pair.alice, 1, 1_000_000);
        pair.exchange();
    }

    @Test
    void onlyWhatIsThere() {
        Expect.warns(pair.alice, fulfill(0, Onions.preimage(1)), "HTLC 0");
        pair.reconnect();
        Expect.warns(pair.alice, fail(-1), "HTLC -1");
        pair.reconnect();
        Expect.warns(pair.alice, malformed(5, FailureMessage.INVALID_ONION_HMAC), "HTLC 5");
    }

    @Test
    void onlyOnce() {
        held();
        pair.alice.tell(new Command.FromPeer(fulfill(0, Onions.preimage(1))));
        Expect.warns(pair.alice, fail(0), "HTLC 0 is not one that can be removed now");
    }

    /** BOLT 2: not before the HTLC is irrevocably committed in both commitments. */
    @Test
    void notBeforeItIsIrrevocable() {
        pair.pay(pair.alice, 1, 1_000_000);
        Expect.warns(pair.alice, fulfill(0, Onions.preimage(1)), "HTLC 0");
        pair.reconnect();
        pair.pay(pair.bob, 3, 1_000_000);
        pair.exchange();
        pair.pay(pair.alice, 2, 1_000_000);
        pair.alice.sign();
        pair.deliver(pair.alice);
        pair.deliver(pair.alice);
        pair.deliver(pair.bob);
        Expect.warns(pair.alice, fail(0), "HTLC 0");
    }

    private void failWith(long id, int length) {
        pair.alice.tell(new Command.FromPeer(new UpdateFailHtlc(channelId(), id, Bytes.wrap(new byte[length]),
                TlvStream.EMPTY)));
    }

    private static List<Integer> lengths(List<Update> removals) {
        return removals.stream().map(update -> ((Update.Remove) update).settlement().onionLength()).toList();
    }

    @ParameterizedTest(name = "{0} bytes, room for {1} HTLCs, capable: {2}")
    @CsvSource({"292, 9, true, 292", "5000, 9, true, 5000", "32768, 9, true, 32768", "65000, 9, true, 32768",
        "32768, 7, true, 4096", "4096, 1, true, 4096", "5000, 9, false, 4096"})
    void aReasonIsKeptAsFarAsThereIsRoom(int length, int room, boolean capable, int kept) {
        held();
        pair.alice.node.room = new HtlcRoom(room, 100);
        pair.alice.node.capabilities = new Context.Capabilities(true, capable, true);
        failWith(0, length);
        assertThat(lengths(pair.alice.entity.link.received())).containsExactly(kept);
    }

    /** 483 reasons of 32 KiB each would fit neither into our journal nor into that of the channel upstream. */
    @Test
    void eachEndOfAForwardKeepsOneMebibyteOfLongReasons() {
        pair.hold = true;
        LongStream.range(0, 38).forEach(payment -> pair.pay(pair.alice, payment, 1_000_000));
        pair.exchange();
        for (long id = 0; id < 38; id++) {
            failWith(id, FailureOnion.MAX_SIZE);
            pair.bob.tell(new Command.Settle(id, new Settlement.Failed(Bytes.wrap(new byte[FailureOnion.MAX_SIZE])),
                    Optional.empty()));
        }
        List<Integer> expected = IntStream.range(0, 38).mapToObj(id -> id < 36 ? 32_768 : 4_096).toList();
        assertThat(lengths(pair.alice.entity.link.received())).isEqualTo(expected);
        assertThat(lengths(pair.bob.entity.link.proposed())).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"32768, false", "32769, true"})
    void anOverlongFulfillmentPayloadFailsTheChannelAndItsPreimageCounts(int length, boolean fails) {
        held();
        pair.alice.tell(new Command.FromPeer(new UpdateFulfillHtlc(channelId(), 0, Onions.preimage(1),
                ChannelTlvs.ofFulfill(Bytes.EMPTY, Bytes.wrap(new byte[length])))));
        assertThat(pair.alice.state() instanceof OnChain).isEqualTo(fails);
        assertThat(pair.alice.debts().upstream()).hasSize(fails ? 1 : 0);
        assertThat(pair.alice.last(Effect.SettleUpstream.class).orElseThrow().settlement().isFulfilled()).isTrue();
    }

    @Test
    void aWrongPreimageIsRefused() {
        held();
        Expect.warns(pair.alice, fulfill(0, Onions.preimage(2)), "payment_preimage does not match");
    }

    /** BOLT 2 demands the bit, but lnd fails HTLCs so while it stops, and repeats it at each connection. */
    @Test
    void aMalformedOneOfLndNeedsNoBadOnion() {
        held();
        assertThat(pair.alice.tell(new Command.FromPeer(malformed(0, 0x1000 | 7))).effects()).isEmpty();
    }

    @Test
    void aPreimageTravelsUpAtOnce() {
        held();
        Decision decision = pair.alice.tell(new Command.FromPeer(fulfill(0, Onions.preimage(1))));
        assertThat(decision.effects()).singleElement().isInstanceOf(Effect.SettleUpstream.class);
    }

    /** Durable with the peer's signature, and owed until it is acknowledged, also after a restart. */
    @Test
    void aPreimageIsOwedUntilAcknowledged() {
        held();
        pair.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)),
                Optional.empty()));
        pair.bob.sign();
        pair.deliver(pair.bob);
        pair.deliver(pair.bob);
        Origin origin = pair.alice.commitments().offered().htlcs().getFirst().origin();
        pair.alice.crash();
        assertThat(pair.alice.debts().upstream()).containsOnlyKeys(origin);
        assertThat(debts()).singleElement()
                .isEqualTo(new Effect.SettleUpstream(origin, new Settlement.Fulfilled(Onions.preimage(1))));
        pair.alice.tell(new Command.SettleAcked(origin));
        assertThat(debts()).isEmpty();
    }

    /** Watching the funding again is no debt. */
    private List<? extends Effect> debts() {
        return pair.alice.tell(new Command.PayDebts()).effects().stream()
                .filter(effect -> !(effect instanceof Effect.WatchFunding)).toList();
    }

    /** A failure waits until the HTLC can never come back. */
    @Test
    void aFailureTravelsUpOnlyWhenTheHtlcIsDead() {
        held();
        pair.bob.tell(new Command.Settle(0, new Settlement.Rejected(Relay.BUSY.encode()),
                Optional.empty()));
        pair.bob.sign();
        while (pair.step()) {
            boolean gone = pair.alice.commitments().offered().isEmpty();
            assertThat(pair.outcomes.isEmpty() && pair.alice.effects(Effect.SettleUpstream.class).isEmpty())
                    .isEqualTo(!gone);
        }
        assertThat(pair.failure(1, pair.alice, 1_000_000)).isEqualTo(Relay.BUSY);
    }

    @Test
    void aPayeesFailureReachesThePayer() {
        pair.failures.put(1L, new FailureMessage.IncorrectOrUnknownPaymentDetails(1_000_000, 1_000));
        pair.pay(pair.alice, 1, 1_000_000);
        pair.exchange();
        assertThat(pair.failure(1, pair.alice, 1_000_000))
                .isEqualTo(new FailureMessage.IncorrectOrUnknownPaymentDetails(1_000_000, 1_000));
        assertThat(pair.alice.commitments().localMsat()).isEqualTo(500_000_000);
    }

    @Test
    void anUnreadableOnionIsFailedAsMalformed() {
        Bytes garbage = Bytes.wrap(new byte[UpdateAddHtlc.ONION_SIZE]);
        pair.offer(pair.alice, 1, 1_000_000, 1_200, garbage);
        pair.exchange();
        assertThat(pair.bob.sent(UpdateFailMalformedHtlc.class)).hasSize(1);
        assertThat(pair.outcomes.get(1L)).isEqualTo(new Settlement.FailedMalformed(
                FailureMessage.INVALID_ONION_KEY, Hashes.sha256(garbage.toArray())));
    }

    /** BOLT 4: an onion seen before is a bad one. */
    @Test
    void anOnionIsUsedOnce() {
        Bytes onion = Onions.build(1, List.of(Onions.last(pair.bob.node, 1_000_000, 1_200, 1))).onion();
        pair.offer(pair.alice, 1, 1_000_000, 1_200, onion);
        pair.exchange();
        pair.alice.tell(new Command.OfferHtlc(new Offer(new Origin.Local(Onions.hash(1), 1), 0, 1_000_000,
                Onions.hash(1), 1_200, onion)));
        pair.exchange();
        assertThat(pair.bob.sent(UpdateFailMalformedHtlc.class)).hasSize(1);
    }

    /** The next hop could not read it: upstream learns so from us, encrypted (BOLT 4, "Returning Errors"). */
    @Test
    void aMalformedHtlcIsReportedByUs() {
        Bytes32 secret = Hashes.sha256(new byte[] {3});
        Htlc.Received htlc = new Htlc.Received(0, 1_000, secret, 100, Bytes.EMPTY, 0, Optional.empty(),
                Optional.empty(), Optional.empty(), 0, Optional.empty());
        Settlement upstream = new ReturnPath(htlc, secret, false, 0).answer(new Settlement.FailedMalformed(
                FailureMessage.INVALID_ONION_HMAC, Hashes.sha256(new byte[] {4})));
        assertThat(FailureOnion.unwrap(List.of(secret), ((Settlement.Failed) upstream).reason())
                .orElseThrow().failure()).isEqualTo(new FailureMessage.InvalidOnionHmac(
                        Hashes.sha256(new byte[] {4})));
    }

    /** Of an HTLC that was never here nothing is acknowledged: whoever knows its outcome must go on telling. */
    @Test
    void anOutcomeIsAcknowledgedOnlyOnceDurable() {
        ChannelRef outgoing = new ChannelRef(Hashes.sha256(new byte[] {6}));
        pair.bob.node.relay = TestNode.always(outgoing);
        Bytes onion = Onions.build(1, List.of(
                Onions.between(pair.bob.node, pair.scid, 900_000, 1_100),
                Onions.last(new TestNode(2), 900_000, 1_100, 1))).onion();
        Command settle = new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)),
                Optional.of(outgoing));
        Expect.ignores(pair.bob, settle);
        pair.offer(pair.alice, 1, 1_000_000, 1_200, onion);
        pair.exchange();
        assertThat(pair.bob.effects(Effect.OfferTo.class)).hasSize(1);
        assertThat(pair.bob.tell(settle).effects()).noneMatch(Effect.AckSettlement.class::isInstance);
        pair.bob.sign();
        assertThat(pair.bob.effects(Effect.AckSettlement.class))
                .containsExactly(new Effect.AckSettlement(outgoing, 0));
        pair.exchange();
        assertThat(pair.bob.tell(settle).effects().getFirst()).isEqualTo(new Effect.AckSettlement(outgoing, 0));
        assertThat(pair.outcomes.get(1L).isFulfilled()).isTrue();
        assertThat(pair.bob.journal.has(Event.HistoryAcked.class)
                || pair.bob.debts().history().get(0L).feeMsat() == 100_000).isTrue();
    }

    /** The channel that carries an HTLC on is asked for an outcome before its time is up upstream, and only then. */
    @Test
    void anOutcomeIsAskedForBeforeTheHtlcExpires() {
        ChannelRef outgoing = new ChannelRef(Hashes.sha256(new byte[] {6}));
        pair.bob.node.relay = TestNode.always(outgoing);
        Bytes onion = Onions.build(1, List.of(
                Onions.between(pair.bob.node, pair.scid, 900_000, 1_100),
                Onions.last(new TestNode(2), 900_000, 1_100, 1))).onion();
        pair.offer(pair.alice, 1, 1_000_000, 1_200, onion);
        pair.exchange();
        int asks = 1_200 - pair.bob.node.policy.failUpstreamBlocks();
        pair.bob.node.height = asks - 1;
        assertThat(pair.bob.tell(new Command.NewBlock(asks - 1)).effects()).isEmpty();
        pair.bob.node.height = asks;
        assertThat(pair.bob.tell(new Command.NewBlock(asks)).effects())
                .isEqualTo(List.of(new Effect.TellExpiring(outgoing, 0, asks)));
        assertThat(pair.bob.tell(new Command.PayDebts()).effects()).as("again, without a block")
                .anyMatch(new Effect.TellExpiring(outgoing, 0, asks)::equals);
        pair.bob.tell(new Command.Settle(0, new Settlement.Rejected(Relay.BUSY.encode()), Optional.of(outgoing)));
        assertThat(pair.bob.tell(new Command.NewBlock(asks + 1)).effects()).isEmpty();
        pair.disconnect();
    }

    @Test
    void theDanceTakesTwoSignaturesEach() {
        pair.pay(pair.alice, 1, 1_000_000);
        pair.exchange();
        for (Class<? extends ChannelMessage> type : List.of(CommitmentSigned.class, RevokeAndAck.class)) {
            assertThat(pair.alice.sent(type)).hasSize(2);
            assertThat(pair.bob.sent(type)).hasSize(2);
        }
    }

    /**
     * An invoice is settled, and the answer has died with the process. A peer that stays away until the HTLC has
     * expired would get it back, though the goods are on their way: the invoice is asked again without it.
     */
    @Test
    void aPeerThatIsAwayKeepsNoPreimageFromUs() {
        held();
        pair.disconnect();
        pair.bob.crash();
        assertThat(pair.bob.tell(new Command.PayDebts()).effects()).anyMatch(Effect.Deliver.class::isInstance);
        pair.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        pair.bob.node.height = (int) pair.bob.commitments().received().get(0).orElseThrow().cltvExpiry() - 18;
        pair.bob.tell(new Command.NewBlock(pair.bob.node.height));
        assertThat(pair.bob.state()).isInstanceOf(OnChain.class);
    }
}
