package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.GossipSigning;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.protocol.wire.Warning;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.forward.RelayPolicy;
import lnhub.routing.gossip.LocalGossip;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Node;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class OwnGossipTest extends GossipFixture {
    private static final RelayPolicy DEARER = new RelayPolicy(2_000, 200, 80, 1_000, 900_000_000);

    private TestNode us;
    private RawPeer other;
    private RawPeer third;
    /** Nobody looks at what it gets; it only tells when the node is idle, so that timers run before time passes. */
    private RawPeer idle;

    @BeforeEach
    void connect() {
        us = node(US);
        other = peer(us, A);
        third = peer(us, C);
        idle = peer(us, B);
        other.settled();
        third.settled();
    }

    @Test
    void anAnnouncedChannelIsKnownAtOnceAndToldToAllWhateverTheirFilter() {
        usable(Party.POLICY, true);
        us.announces(ID, A);
        ChannelUpdate update = updates(other.settled()).getLast();
        assertThat(us.graph().channel(ID).orElseThrow().capacitySat()).isEqualTo(Party.CAPACITY_SAT);
        assertThat(us.graph().node(US.id()).orElseThrow().announcement()).isPresent();
        assertThat(chain.lookups).hasValue(0);
        List<Message> told = flushed(third);
        assertThat(told).startsWith(US.announces(ID, A), update).hasSize(3);
        assertThat(told.getLast()).isInstanceOf(NodeAnnouncement.class);
        RawPeer late = peer(us, Party.of(5));
        assertThat(gossip(late.settled())).as("those who connect later too").isEqualTo(told);
    }

    @Test
    void theChannelsPeerIsToldDirectlyAndTheOthersOnlyOnceItIsAnnounced() {
        usable(Party.POLICY, false);
        ChannelUpdate update = onlyUpdate(other);
        assertThat(update.messageFlags()).as("dont_forward").isEqualTo(3);
        assertThat(Secp256k1.verify(GossipSigning.signedHash(update), update.signature(), US.id())).isTrue();
        assertThat(flushed(third)).isEmpty();
        assertThat(us.graph.ownUpdate(ID, US.id())).as("for whoever pays by an older one").contains(update);
        usable(Party.POLICY, true);
        us.announces(ID, A);
        ChannelUpdate announced = onlyUpdate(other);
        assertThat(announced.messageFlags()).isOne();
        assertThat(announced.timestamp()).isGreaterThan(update.timestamp());
        assertThat(flushed(third)).contains(announced);
        assertThat(us.graph.ownUpdate(ID, US.id())).contains(announced);
    }

    @Test
    void aChangedPolicyIsToldWithALaterTimestampAndTheSameOneNotAgain() {
        usable(Party.POLICY, true);
        us.announces(ID, A);
        ChannelUpdate first = updates(other.settled()).getLast();
        usable(Party.POLICY, true);
        assertThat(updates(other.settled())).isEmpty();
        usable(DEARER, true);
        ChannelUpdate second = onlyUpdate(other);
        assertThat(second.feeBaseMsat()).isEqualTo(2_000);
        assertThat(second.timestamp()).isEqualTo(first.timestamp() + 1);
        assertThat(us.graph().channel(ID).orElseThrow().direction(Direction.of(second)).orElseThrow().update())
                .isEqualTo(second);
        assertThat(updates(flushed(third))).containsExactly(second);
    }

    /** lnd keeps the last inbound fee that it saw when an update has none. After a restart we know of no discount. */
    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void noInboundFeeIsAnnouncedAsZeros(boolean announced, boolean afterADiscount) {
        if (afterADiscount) {
            usable(new RelayPolicy(2_000, 200, 80, 1_000, 900_000_000, new InboundFee(-5_000, -5_000)), announced);
        }
        usable(DEARER, announced);
        Bytes zeros = Bytes.fromHex("fdd90308" + "00".repeat(8));
        assertThat(updates(other.settled()).getLast().extra()).isEqualTo(zeros);
        assertThat(us.graph.ownUpdate(ID, US.id())).as("the update in a failure").map(ChannelUpdate::extra)
                .contains(zeros);
    }

    @Test
    void theMaximumIsAtMostTheCapacity() {
        usable(new RelayPolicy(0, 0, 80, 1, Long.MAX_VALUE), false);
        assertThat(onlyUpdate(other).htlcMaximumMsat()).isEqualTo(Party.CAPACITY_SAT * 1000);
        usable(new RelayPolicy(0, 0, 80, Long.MAX_VALUE, Long.MAX_VALUE), false);
        assertThat(onlyUpdate(other).htlcMinimumMsat()).isEqualTo(Party.CAPACITY_SAT * 1000);
    }

    @Test
    void anUnusableChannelIsDisabledOnlyAfterAWhileAndEnabledAtOnce() {
        usable(Party.POLICY, true);
        us.announces(ID, A);
        flushed(third);
        unusable(Party.POLICY);
        passes(TestNode.LIMITS.disableDelay().minusSeconds(10));
        usable(Party.POLICY, true);
        assertThat(flushed(third)).as("back in time").isEmpty();
        unusable(Party.POLICY);
        passes(TestNode.LIMITS.disableDelay().minusSeconds(10));
        assertThat(flushed(third)).isEmpty();
        passes(Duration.ofSeconds(9));
        ChannelUpdate disabled = updates(flushed(third)).getFirst();
        assertThat(Direction.isDisabled(disabled)).isTrue();
        unusable(DEARER);
        ChannelUpdate stillDisabled = updates(flushed(third)).getFirst();
        assertThat(Direction.isDisabled(stillDisabled)).isTrue();
        other.settled();
        usable(DEARER, true);
        ChannelUpdate enabled = onlyUpdate(other);
        assertThat(Direction.isDisabled(enabled)).isFalse();
        assertThat(enabled.timestamp()).isGreaterThan(stillDisabled.timestamp());
        assertThat(updates(flushed(third))).containsExactly(enabled);
    }

    /** The first update is that after a start. */
    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void whatTheOperatorDisablesOrEnablesIsToldAtOnce(boolean announced, boolean atFirst) {
        for (boolean disabled : List.of(atFirst, !atFirst, atFirst)) {
            us.gossip.tell(new GossipCommand.LocalChannelUpdate(new ChannelRef(Bytes32.ZEROES), ID, Optional.empty(),
                    A.id(), Party.CAPACITY_SAT, announced, true, Party.POLICY, Optional.of(other.connection()),
                    disabled));
            assertThat(Direction.isDisabled(onlyUpdate(other))).isEqualTo(disabled);
        }
    }

    @Test
    void nothingIsSaidOfAChannelThatWasNeverUsable() {
        us.has(ID, A, false, false, Party.POLICY, Optional.of(other.connection()));
        idle.settled();
        passes(TestNode.LIMITS.disableDelay());
        assertThat(updates(other.settled())).isEmpty();
    }

    @Test
    void aChannelWhosePeerStaysAwayAfterARestartIsDisabled() {
        us.has(ID, A, true, false, Party.POLICY, Optional.empty());
        us.announces(ID, A);
        third.settled();
        passes(TestNode.LIMITS.disableDelay());
        assertThat(updates(flushed(third))).singleElement().matches(Direction::isDisabled);
    }

    @Test
    void aReconnectedPeerIsToldAgain() {
        usable(Party.POLICY, true);
        ChannelUpdate update = onlyUpdate(other);
        us.has(ID, A, true, false, Party.POLICY, Optional.empty());
        RawPeer again = peer(us, A);
        us.has(ID, A, true, true, Party.POLICY, Optional.of(again.connection()));
        assertThat(updates(again.settled())).containsExactly(update);
        assertThat(updates(other.settled())).isEmpty();
    }

    @Test
    void updatesAreMadeAnewBeforeTheyAreStale() {
        usable(Party.POLICY, true);
        us.announces(ID, A);
        ChannelUpdate first = updates(other.settled()).getLast();
        flushed(third);
        clock.advance(TestNode.LIMITS.refresh().minusHours(1));
        passes(TestNode.LIMITS.syncTimeout());
        assertThat(updates(third.settled())).isEmpty();
        clock.advance(Duration.ofHours(1));
        passes(TestNode.LIMITS.syncTimeout());
        ChannelUpdate second = updates(flushed(third)).getLast();
        assertThat(second.timestamp() - first.timestamp())
                .isBetween(TestNode.LIMITS.refresh().toSeconds(), Duration.ofDays(13).toSeconds());
    }

    @Test
    void anUpdateOfAFormerLifeIsOutdone() {
        usable(Party.POLICY, true);
        us.announces(ID, A);
        flushed(third);
        other.settled();
        ChannelUpdate former = US.updates(ID, A, clock.seconds() + 1_000);
        third.sends(former);
        third.sends(US.announcesItself(clock.seconds() + 1_000));
        ChannelUpdate newer = onlyUpdate(other);
        assertThat(newer.timestamp()).isEqualTo(former.timestamp() + 1);
        assertThat(flushed(other)).contains(newer).anyMatch(
                m -> m instanceof NodeAnnouncement n && n.timestamp() == newer.timestamp());
    }

    /** Time goes on while the answer is judged. A node of its own: two members of one would speak for each other. */
    @Test
    void anAnnouncementOfAFormerLifeIsOutdoneOnce() {
        NodeAnnouncement former = LocalGossip.nodeAnnouncement(C.signer(), Features.of(Features.BASIC_MPP),
                Bytes.fromHex("010203"), Bytes32.ZEROES, Bytes.fromHex("017f0000010001"), clock.seconds() + 1_000);
        Queue<Runnable> held = new ConcurrentLinkedQueue<>();
        AtomicReference<BooleanSupplier> holds = new AtomicReference<>(() -> false);
        TestNode busy = new TestNode(kit, C, chain, clock, TestNode.LIMITS, turn -> {
            if (holds.get().getAsBoolean()) {
                held.add(turn);
            } else {
                turn.run();
            }
        });
        RawPeer peer = peer(busy, B);
        busy.has(ID, A, true, true, Party.POLICY, Optional.empty());
        busy.announces(ID, A);
        eventually(() -> assertThat(announcedAt(busy)).isPositive());
        holds.set(() -> announcedAt(busy) == former.timestamp());
        peer.sends(former);
        eventually(() -> assertThat(held).hasSize(1));
        passes(TestNode.LIMITS.syncTimeout());
        peer.settled();
        holds.set(() -> false);
        held.remove().run();
        eventually(() -> assertThat(announcedAt(busy)).isGreaterThan(former.timestamp()));
        flushed(peer);
        flushed(peer);
        assertThat(announcedAt(busy)).isEqualTo(former.timestamp() + 1);
    }

    @Test
    void thePeersUpdateOfAnUnannouncedChannelIsKeptButNotRelayed() {
        usable(Party.POLICY, false);
        third.wants(0);
        flushed(third);
        ChannelUpdate theirs = A.updates(ID, US, NOW, false);
        third.sends(theirs);
        third.settled();
        assertThat(us.graph.peerUpdate(ID)).as("only the peer itself may say it").isEmpty();
        other.sends(theirs);
        other.settled();
        assertThat(us.graph.peerUpdate(ID)).contains(theirs);
        other.sends(A.updates(ID, US, NOW - 1, false));
        other.settled();
        assertThat(us.graph.peerUpdate(ID)).as("older").contains(theirs);
        assertThat(flushed(third)).isEmpty();
        assertThat(us.graph().channelCount()).isZero();
        us.gossip.tell(new GossipCommand.LocalChannelClosed(ID));
        other.settled();
        assertThat(us.graph.peerUpdate(ID)).isEmpty();
    }

    @Test
    void aForgedUpdateOfAnUnannouncedChannelIsIgnored() {
        usable(Party.POLICY, false);
        other.settled();
        // Signed by another, for the direction of the peer.
        int sign = A.id().compareTo(US.id());
        Party forger = Party.of(sign * C.id().compareTo(US.id()) > 0 ? 4 : 3);
        ChannelUpdate forged = LocalGossip.channelUpdate(Party.CHAIN, ID, forger.signer(), US.id(), Party.POLICY,
                true, false, NOW);
        ChannelUpdate turned = new ChannelUpdate(forged.signature(), forged.chainHash(), ID, forged.timestamp(),
                forged.messageFlags(), sign < 0 ? 0 : 1, forged.cltvExpiryDelta(), forged.htlcMinimumMsat(),
                forged.feeBaseMsat(), forged.feeProportionalMillionths(), forged.htlcMaximumMsat(), forged.extra());
        other.sends(turned);
        assertThat(other.settled()).noneMatch(Warning.class::isInstance);
        assertThat(us.graph.peerUpdate(ID)).isEmpty();
    }

    @Test
    void thePeersUpdateOfAnAnnouncedChannelIsRelayedAndKept() {
        third.wants(0);
        flushed(third);
        us.announces(ID, A);
        ChannelUpdate theirs = A.updates(ID, US, NOW);
        other.sends(theirs);
        other.settled();
        usable(Party.POLICY, true);
        other.settled();
        assertThat(us.graph.peerUpdate(ID)).as("heard before we knew the channel for ours").contains(theirs);
        assertThat(flushed(third)).startsWith(US.announces(ID, A)).contains(theirs);
    }

    @Test
    void aClosedChannelLeavesTheGraph() {
        usable(Party.POLICY, true);
        us.announces(ID, A);
        us.gossip.tell(new GossipCommand.LocalChannelClosed(ID));
        third.settled();
        assertThat(us.graph().channelCount()).isZero();
        assertThat(us.graph().nodeCount()).isZero();
    }

    private static long announcedAt(TestNode node) {
        return node.graph().node(node.party.id()).flatMap(Node::announcement).map(NodeAnnouncement::timestamp)
                .orElse(0L);
    }

    private void usable(RelayPolicy policy, boolean announced) {
        us.has(ID, A, announced, true, policy, Optional.of(other.connection()));
        idle.settled();
    }

    private void unusable(RelayPolicy policy) {
        us.has(ID, A, true, false, policy, Optional.of(other.connection()));
        idle.settled();
    }

    private static ChannelUpdate onlyUpdate(RawPeer peer) {
        List<ChannelUpdate> updates = updates(peer.settled());
        assertThat(updates).hasSize(1);
        return updates.getFirst();
    }
}
