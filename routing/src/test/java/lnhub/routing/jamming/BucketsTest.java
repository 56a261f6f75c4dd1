package lnhub.routing.jamming;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.limits.Usage;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.UpdateAddHtlc;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How much of a real channel the forwards of each peer may take. Peers are named by numbers. */
class BucketsTest {
    private static final Bytes ONION = Bytes.wrap(new byte[UpdateAddHtlc.ONION_SIZE]);
    private static final long CAPACITY_SAT = 10_000_000;
    private static final long RESERVE_MSAT = CAPACITY_SAT * 10;
    private static final int SLOTS = 483;
    private static final int COMMON_SLOTS = 290;
    private static final long PEER_MSAT = 12_000_000;
    /** All other peers are new. */
    private static final int KNOWN = 200;

    private final Map<Integer, Long> reputations = new HashMap<>(Map.of(KNOWN, PEER_MSAT));
    private Buckets buckets = new Buckets(PEER_MSAT);
    private Pair pair = open(CAPACITY_SAT * 900);
    private int htlcs;

    private final class Reserving implements Relay {
        @Override
        public Choice choose(Htlc.Received incoming, HopPayload.Forward payload, List<ChannelRef> refused, int height) {
            return new Choice.Via(channelOf(payload.shortChannelId().blockHeight(), 0));
        }

        @Override
        public boolean admits(ChannelRef other, List<Usage> usages) {
            return buckets.admits(usages, reputations.getOrDefault(other.peerMark(), 0L));
        }
    }

    private Pair open(long pushMsat) {
        Pair opened = new Pair(new TestNode(0), new TestNode(1), 0).opened(CommitmentFormat.ANCHORS, CAPACITY_SAT,
                pushMsat);
        opened.alice.node.relay = new Reserving();
        opened.bob.node.relay = new Reserving();
        opened.hold = true;
        return opened;
    }

    private static ChannelRef channelOf(int peer, int number) {
        return ChannelRef.with(new byte[] {2, 0, (byte) peer}, Hashes.sha256(new byte[] {(byte) number}));
    }

    /** @return whether the channel took it. A peer's two channels take turns. */
    private boolean forward(End end, int fromPeer, long amountMsat) {
        int before = end.entity.link.proposed().size();
        long id = htlcs++;
        end.tell(new Command.OfferHtlc(new Offer(new Origin.Forwarded(channelOf(fromPeer, htlcs % 2), id), id,
                amountMsat, Onions.hash(id), 2_000, ONION)));
        return end.entity.link.proposed().size() > before;
    }

    private int fill(End end, int fromPeer, long amountMsat) {
        int taken = 0;
        while (forward(end, fromPeer, amountMsat)) {
            taken++;
        }
        return taken;
    }

    private int jam(End end, long amountMsat) {
        return IntStream.rangeClosed(1, 16).map(peer -> fill(end, peer, amountMsat)).sum();
    }

    /** Bob sends so many through Alice to this peer. @return how many she passes on */
    private int bring(int count, int toPeer, long amountMsat) {
        int before = pair.alice.effects(Effect.OfferTo.class).size();
        for (int i = 0; i < count; i++) {
            long id = htlcs++;
            pair.offer(pair.bob, id, amountMsat, 2_000, Onions.build(id, List.of(Onions.between(pair.alice.node,
                    ShortChannelId.of(toPeer, 0, 0), amountMsat, 1_900), Onions.last(pair.bob.node, amountMsat, 1_900,
                    id))).onion());
        }
        pair.exchange();
        return pair.alice.effects(Effect.OfferTo.class).size() - before;
    }

    private long spendableMsat() {
        return pair.alice.commitments().localMsat() - RESERVE_MSAT;
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"slots, 1000, 253", "dust, 350000, 253", "balance, 20000000, 253",
        "HTLCs that are not worth a claim, 5000000, 5000"})
    void newPeersLeaveRoomToAKnownOne(String name, long amountMsat, int feeratePerKw) {
        pair.alice.node.feeratePerKw = feeratePerKw;

        assertThat(jam(pair.alice, amountMsat)).isGreaterThan(3);
        assertThat(forward(pair.alice, 99, amountMsat)).isFalse();
        assertThat(fill(pair.alice, KNOWN, amountMsat)).isGreaterThan(1);
    }

    /** Each HTLC adds to the fee of the commitment, and a funder with little money can pay for few. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void newPeersLeaveSomeOfWhatTheFunderCanPayFor(boolean funder) {
        pair = open((CAPACITY_SAT - CAPACITY_SAT / 100 - 50_000) * 1_000);
        End forwarding = funder ? pair.alice : pair.bob;

        assertThat(jam(forwarding, 400_000)).isBetween(20, COMMON_SLOTS - 1);
        assertThat(fill(forwarding, KNOWN, 400_000)).isGreaterThan(2);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a new peer gets the common part, 12000000, 0, 290",
        "a week of the peer's fees opens half of the rest, 12000000, 500000, 387",
        "two weeks open all of it, 12000000, 1000000, 483",
        "nothing is reserved for a new peer's channel, 0, 0, 483"})
    void reputationOpensTheReservedSlots(String name, long peerMsat, long otherMsat, int slots) {
        buckets = new Buckets(peerMsat);
        IntStream.rangeClosed(1, 16).forEach(peer -> reputations.put(peer, otherMsat));

        assertThat(jam(pair.alice, 1_000)).isEqualTo(slots);
    }

    @Test
    void onePeerLeavesAFifthOfTheSlotsWhateverItsReputation() {
        assertThat(fill(pair.alice, KNOWN, 1_000)).isEqualTo(386);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 55, true", "1, 1, 65, false", "200, 1, 95, true", "200, 5, 19, true"})
    void onlyAKnownPeerMayTakeTheWholeBalance(int peer, int parts, int percentEach, boolean taken) {
        long amountMsat = spendableMsat() * percentEach / 100;

        assertThat(IntStream.range(0, parts).allMatch(_ -> forward(pair.alice, peer, amountMsat))).isEqualTo(taken);
    }

    @Test
    void ourOwnPaymentsMayTakeEverySlot() {
        IntStream.range(0, SLOTS).forEach(payment -> pair.pay(pair.alice, payment, 1_000));

        assertThat(pair.alice.entity.link.proposed()).hasSize(SLOTS);
    }

    @Test
    void whatHasEndedIsFreeAgain() {
        pair.hold = false;
        jam(pair.alice, 1_000);
        pair.exchange();

        assertThat(pair.alice.commitments().offered().isEmpty()).isTrue();
        assertThat(jam(pair.alice, 1_000)).isEqualTo(COMMON_SLOTS);
    }

    /** The channel that it came by acknowledges a refusal too, once it has failed the HTLC back. */
    @Test
    void whatIsRefusedIsNotRemembered() {
        jam(pair.alice, 1_000);
        assertThat(forward(pair.alice, 1, 1_000)).isFalse();
        pair.alice.tell(new Command.SettleAcked(new Origin.Forwarded(channelOf(1, htlcs % 2), htlcs - 1)));

        assertThat(pair.alice.entity.link.acks().paid()).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"slots, 1000, 300, 290", "balance, 1000000000, 8, 5"})
    void forwardsToNewPeersLeaveRoomInTheIncomingChannel(String name, long amountMsat, int sent, int common) {
        assertThat(bring(sent / 2, 1, amountMsat) + bring(sent / 2, 2, amountMsat)).isEqualTo(common);
        assertThat(pair.alice.commitments().received().size()).as("the others have failed").isEqualTo(common);
        assertThat(bring(2, KNOWN, amountMsat)).isEqualTo(2);
    }

    @Test
    void dustForNewPeersLeavesRoomInTheIncomingChannel() {
        int passed = IntStream.range(0, 14).map(round -> bring(10, 1 + round, 350_000)).sum();

        assertThat(passed).isBetween(50, 100);
        assertThat(bring(2, KNOWN, 350_000)).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"12, 0, 0, false", "12, 53, 47, false", "12, 54, 46, true", "0, 54, 46, false", "0, 90, 10, true"})
    void theCommonPartIsFullFromNineTenths(long peerMsat, long used, long free, boolean full) {
        assertThat(new Buckets(peerMsat).isCommonPartFull(List.of(new Usage(used, 0, free)))).isEqualTo(full);
    }

    @Test
    void aSingleSlotIsCommon() {
        assertThat(buckets.admits(List.of(new Usage(1, 0, 0)), 0)).isTrue();
    }
}
