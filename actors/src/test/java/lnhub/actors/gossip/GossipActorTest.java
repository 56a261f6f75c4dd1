package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.protocol.wire.ReplyChannelRange;
import lnhub.protocol.wire.Warning;
import org.junit.jupiter.api.Test;

/** What a node hears of others, whom it tells of it, and whose connection it ends. */
class GossipActorTest extends GossipFixture {
    @Test
    void threeNodesLearnOfAChannelAndOfEachOther() {
        onChain(ID, A, B);
        TestNode a = busyNode(A);
        TestNode b = busyNode(B);
        TestNode c = busyNode(C);
        List<Message> aToB = a.connect(kit, b);
        List<Message> bToC = b.connect(kit, c);
        // Whoever still asks for all there is is told all there is, his own included.
        eventually(() -> assertThat(aToB).anyMatch(ReplyChannelRange.class::isInstance));
        a.has(ID, B, true, true, Party.POLICY, Optional.empty());
        b.has(ID, A, true, true, Party.POLICY, Optional.empty());
        a.announces(ID, B);
        b.announces(ID, A);
        for (TestNode node : List.of(a, b, c)) {
            eventually(() -> {
                assertKnown(node, ID);
                assertThat(node.graph().node(A.id()).orElseThrow().announcement()).isPresent();
                assertThat(node.graph().node(B.id()).orElseThrow().announcement()).isPresent();
            });
        }
        assertThat(chain.lookups).as("only the third node must ask the chain").hasValue(1);
        // Nothing goes back to where it came from: b's own only.
        assertThat(bToC).filteredOn(NodeAnnouncement.class::isInstance).hasSizeGreaterThanOrEqualTo(2);
        assertThat(aToB).filteredOn(m -> m instanceof NodeAnnouncement n && n.nodeId().equals(B.id())).isEmpty();
    }

    @Test
    void whatIsAcceptedGoesToThoseWhoAskedForItAndNotBack() {
        TestNode node = node(US);
        RawPeer sender = peer(node, A);
        RawPeer asking = peer(node, B);
        RawPeer silent = peer(node, C);
        sender.wants(0);
        asking.wants(0);
        flushed(asking);
        tellsOfAb(sender);
        sender.sends(A.announcesItself(NOW));
        sender.settled();
        assertKnown(node, ID);
        assertThat(gossip(asking.settled())).as("staggered").isEmpty();
        assertThat(flushed(asking)).containsExactly(A.announces(ID, B), A.updates(ID, B, NOW),
                B.updates(ID, A, NOW), A.announcesItself(NOW));
        assertThat(gossip(sender.settled())).isEmpty();
        assertThat(gossip(silent.settled())).isEmpty();
    }

    @Test
    void aMistakeAboutOneMessageEndsNeitherGossipNorTheGraph() {
        TestNode node = node(US);
        RawPeer sender = peer(node, A);
        RawPeer asking = peer(node, B);
        asking.wants(0);
        tellsOfAb(sender);
        sender.settled();
        flushed(asking);

        // The actor throws for it.
        node.gossip.tell(new GossipCommand.LocalChannelUpdate(null, null, null, null, 0, true, true, null, null));
        sender.sends(A.announcesItself(NOW));
        sender.settled();
        assertKnown(node, ID);
        assertThat(flushed(asking)).containsExactly(A.announcesItself(NOW));
    }

    /** Whoever names a channel of others in an onion for us is told that it is none of ours. */
    @Test
    void whatOthersSayOfTheirChannelsIsNotTakenForOurs() {
        TestNode node = node(US);
        RawPeer sender = peer(node, A);
        tellsOfAb(sender);
        sender.settled();
        assertKnown(node, ID);
        assertThat(node.graph.ownUpdate(ID, US.id())).isEmpty();
        assertThat(node.graph.ownUpdate(ID, A.id())).contains(A.updates(ID, B, NOW));
    }

    @Test
    void aNewerUpdateReplacesTheOneThatWaitsForTheFlush() {
        TestNode node = node(US);
        RawPeer sender = peer(node, A);
        RawPeer asking = peer(node, B);
        asking.wants(0);
        flushed(asking);
        tellsOfAb(sender);
        sender.settled();
        sender.sends(A.updates(ID, B, NOW + 1));
        sender.settled();
        assertThat(flushed(asking)).containsExactly(A.announces(ID, B), A.updates(ID, B, NOW + 1),
                B.updates(ID, A, NOW));
    }

    @Test
    void aForgedAnnouncementCostsTheConnection() {
        TestNode node = node(US);
        RawPeer forger = peer(node, A);
        onChain(ID, A, B);
        ChannelAnnouncement m = A.announces(ID, B);
        forger.sends(new ChannelAnnouncement(m.nodeSignature2(), m.nodeSignature1(), m.bitcoinSignature1(),
                m.bitcoinSignature2(), m.features(), m.chainHash(), m.shortChannelId(), m.nodeId1(), m.nodeId2(),
                m.bitcoinKey1(), m.bitcoinKey2(), m.extra()));
        forger.awaits(Warning.class);
        assertThat(forger.awaitsClose()).contains("invalid signature");
        forger.sends(m);
        assertThat(gossip(peer(node, B).settled())).isEmpty();
        assertThat(node.graph().channelCount()).isZero();
        assertThat(chain.lookups).hasValue(0);
    }

    @Test
    void whatAConnectionDoesNotTakeIsNotMade() {
        TestNode node = node(US);
        RawPeer sender = peer(node, A);
        int channels = 300;
        for (int i = 0; i < channels; i++) {
            ShortChannelId id = ShortChannelId.of(10, i, 0);
            onChain(id, A, B);
            sender.sends(A.announces(id, B));
            sender.sends(A.updates(id, B, NOW));
        }
        sender.settled();
        RawPeer slow = peer(node, B);
        slow.unsentBytes = 1 << 20;
        slow.wants(0);
        sender.settled();
        passes(TestNode.LIMITS.flush());
        sender.settled();
        slow.readsUntilAsked();
        sender.settled();
        assertThat(slow.unread()).as("while the connection is full").isZero();
        slow.unsentBytes = 0;
        passes(TestNode.LIMITS.flush());
        assertThat(Stream.generate(slow::settled).limit(8).flatMap(List::stream))
                .filteredOn(ChannelAnnouncement.class::isInstance).hasSize(channels);
    }

    @Test
    void aConnectionThatEndsIsForgotten() {
        TestNode node = node(US);
        RawPeer leaving = peer(node, A);
        leaving.settled();
        leaving.readsUntilAsked();
        leaving.leaves();
        leaving.sends(A.announces(ID, B));
        RawPeer other = peer(node, B);
        tellsOfAb(other);
        other.settled();
        passes(TestNode.LIMITS.flush());
        other.settled();
        assertThat(leaving.unread()).isZero();
        assertKnown(node, ID);
    }

    @Test
    void stopsListeningToTheChainWhenItStops() {
        TestNode node = node(US);
        peer(node, A).settled();
        assertThat(chain.listeners()).isOne();
        kit.stop(node.gossip);
        assertThat(chain.listeners()).isZero();
    }
}
