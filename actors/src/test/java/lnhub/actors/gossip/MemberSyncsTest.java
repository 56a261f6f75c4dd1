package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.Message;
import lnhub.routing.graph.Direction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the processes of one node tell each other of the network. */
@Tag("ci")
class MemberSyncsTest extends GossipFixture {

    @Test
    void whatOneAcceptsAllKnowAndTellTheirPeersOnceWithoutAskingTheChainAgain() {
        TestNode one = node(US);
        List<TestNode> others = List.of(node(US), node(US));
        List<RawPeer> peers = others.stream().map(other -> peer(other, C)).toList();
        peers.forEach(peer -> peer.wants(0));
        peers.forEach(this::flushed);
        RawPeer sender = peer(one, A);
        tellsOfAb(sender);
        sender.sends(A.announcesItself(NOW));
        sender.settled();
        for (int i = 0; i < others.size(); i++) {
            List<Message> told = new ArrayList<>();
            TestNode other = others.get(i);
            RawPeer peer = peers.get(i);
            eventually(() -> {
                told.addAll(gossip(peer.settled()));
                assertKnown(other, ID);
                assertThat(other.graph().node(A.id()).orElseThrow().announcement()).contains(A.announcesItself(NOW));
            });
            told.addAll(flushed(peer));
            told.addAll(flushed(peer));
            assertThat(told).containsExactlyInAnyOrder(A.announces(ID, B), A.updates(ID, B, NOW),
                    B.updates(ID, A, NOW), A.announcesItself(NOW));
            assertThat(told.getFirst()).isInstanceOf(ChannelAnnouncement.class);
        }
        assertThat(chain.lookups).hasValue(1);
        sender.sends(A.updates(ID, B, NOW + 1));
        others.forEach(other -> eventually(() -> assertThat(timestamp(other)).isEqualTo(NOW + 1)));
    }

    @Test
    void oneThatJoinsGetsEverythingAlsoWhenTheOneThatHeardItIsGone() {
        TestNode first = node(US);
        TestNode second = node(US);
        RawPeer sender = peer(first, A);
        List<ShortChannelId> ids = IntStream.range(0, 700)
                .mapToObj(i -> ShortChannelId.of(10 + i / 10, i % 10, 0)).toList();
        for (ShortChannelId id : ids) {
            onChain(id, A, B);
            sender.sends(A.announces(id, B));
            sender.sends(A.updates(id, B, NOW));
            if (id.txIndex() == 9) {
                sender.settled();
            }
        }
        sender.sends(B.announcesItself(NOW));
        sender.settled();
        eventually(() -> assertSame(first, second));
        assertThat(first.graph().channelCount()).isEqualTo(ids.size());
        kit.stop(first.gossip);
        TestNode third = node(US);
        eventually(() -> assertSame(second, third));
        assertThat(third.graph().node(B.id()).orElseThrow().announcement()).contains(B.announcesItself(NOW));
        assertThat(chain.lookups).hasValue(ids.size());
    }

    @Test
    void noSignatureIsVerifiedTwice() {
        TestNode node = node(US);
        RawPeer peer = peer(node, C);
        peer.settled();
        RawMember member = new RawMember(kit, US);
        var to = member.joins(Long.MAX_VALUE);
        to.tell(new MemberMessage.Accepted(member.ref(), 1, 5, new SharedGossip(TestChain.HEIGHT,
                List.of(RawMember.unsigned(ID, A, B, NOW)), List.of(RawMember.unsigned(A.announcesItself(NOW))),
                List.of(), List.of())));
        member.awaitsAsk(5);
        peer.settled();
        assertKnown(node, ID);
        assertThat(node.graph().node(A.id()).orElseThrow().announcement()).isPresent();
        // A peer that tells the same, forged as well, has it not looked at either.
        peer.sends(RawMember.unsigned(ID, A, B, NOW).announcement());
        peer.sends(RawMember.unsigned(A.updates(ID, B, NOW)));
        peer.sends(RawMember.unsigned(A.announcesItself(NOW)));
        peer.settled();
        assertThat(peer.closed()).isEmpty();
        assertThat(chain.lookups).hasValue(0);
        assertThat(flushed(peer)).as("as its filter wants").isEmpty();
        peer.wants(0);
        assertThat(flushed(peer)).hasSize(4);
    }

    @Test
    void whatIsLostIsAskedForAgain() {
        TestNode node = node(US);
        RawPeer peer = peer(node, C);
        RawMember member = new RawMember(kit, US);
        peer.settled();
        var to = member.joins(Long.MAX_VALUE);
        // The answer got lost; one to another question is not taken for it.
        to.tell(new MemberMessage.Accepted(member.ref(), 2, 3,
                RawMember.tells(TestChain.HEIGHT, RawMember.unsigned(ID, A, B, NOW))));
        peer.settled();
        assertThat(node.graph().channelCount()).isZero();
        passes(TestNode.LIMITS.retry());
        member.awaitsAsk(1);
        MemberMessage answer = new MemberMessage.Accepted(member.ref(), 1, 2,
                RawMember.tells(TestChain.HEIGHT, RawMember.unsigned(ID, A, B, NOW)));
        to.tell(answer);
        member.awaitsAsk(2);
        to.tell(answer);
        peer.settled();
        assertKnown(node, ID);
        // What is too long ago for single numbers is found by comparing.
        to.tell(new MemberMessage.Position(member.ref(), Long.MAX_VALUE, 900));
        MemberMessage.Compare compare = member.awaits(MemberMessage.Compare.class);
        assertThat(compare.count()).isOne();
        ShortChannelId missed = ShortChannelId.of(20, 1, 0);
        to.tell(new MemberMessage.Part(member.ref(), compare.start(), new GossipCursor.End(),
                RawMember.tells(TestChain.HEIGHT, RawMember.unsigned(missed, A, C, NOW))));
        member.awaitsAsk(900);
        peer.settled();
        assertKnown(node, missed);
    }

    @Test
    void onlyWhatIsAcceptedHereIsToldAndWhatWasDroppedIsComparedInstead() {
        TestNode node = node(US);
        RawPeer sender = peer(node, A);
        RawMember member = new RawMember(kit, US);
        var to = member.joins(Long.MAX_VALUE);
        to.tell(new MemberMessage.Accepted(member.ref(), 1, 2, RawMember.tells(TestChain.HEIGHT,
                RawMember.unsigned(ShortChannelId.of(20, 1, 0), A, C, NOW))));
        member.awaitsAsk(2);
        to.tell(new MemberMessage.Ask(member.ref(), 1));
        tellsOfAb(sender);
        sender.settled();
        SharedGossip told = member.awaits(MemberMessage.Accepted.class).gossip();
        assertThat(told.channels()).extracting(SharedGossip.Funded::shortChannelId).containsExactly(ID);
        assertThat(told.channels().getFirst().funding()).contains(A.funds(ID, B).outPoint());
        to.tell(new MemberMessage.Ask(member.ref(), 77));
        MemberMessage.Position position = member.awaits(MemberMessage.Position.class);
        to.tell(new MemberMessage.Compare(member.ref(), GossipCursor.START, GossipCursor.START.nextKind(), 0, 0));
        assertThat(member.awaits(MemberMessage.Part.class).gossip().channels()).hasSize(2);
        to.tell(new MemberMessage.Ask(member.ref(), position.next()));
        sender.sends(A.updates(ID, B, NOW + 1));
        sender.settled();
        assertThat(member.awaits(MemberMessage.Accepted.class).gossip().channels()).singleElement().matches(
                channel -> channel.updates().contains(A.updates(ID, B, NOW + 1)));
    }

    @Test
    void aChannelThatWasSpentDoesNotComeBackThroughAProcessThatHasNotSeenIt() {
        TestNode node = node(US);
        RawPeer peer = peer(node, C);
        RawMember member = new RawMember(kit, US);
        peer.settled();
        var to = member.joins(Long.MAX_VALUE);
        SharedGossip.Funded channel = RawMember.unsigned(ID, A, B, NOW);
        to.tell(new MemberMessage.Accepted(member.ref(), 1, 2, RawMember.tells(TestChain.HEIGHT, channel)));
        member.awaitsAsk(2);
        chain.block(A.funds(ID, B).outPoint());
        peer.settled();
        assertThat(node.graph().channel(ID).orElseThrow().isSpent()).as("watched though told of").isTrue();
        for (int i = 0; i < 72; i++) {
            chain.block();
        }
        peer.settled();
        assertThat(node.graph().channelCount()).isZero();
        SharedGossip.Funded open = RawMember.unsigned(ShortChannelId.of(20, 1, 0), A, B, NOW);
        to.tell(new MemberMessage.Accepted(member.ref(), 2, 3, RawMember.tells(TestChain.HEIGHT, channel, open)));
        peer.settled();
        assertThat(node.graph().channelCount()).isZero();
        passes(TestNode.LIMITS.retry());
        to.tell(new MemberMessage.Part(member.ref(), member.awaitsCompare().start(), new GossipCursor.End(),
                RawMember.tells(TestChain.HEIGHT + 73, open)));
        peer.settled();
        assertThat(node.graph().channel(ID)).isEmpty();
        assertKnown(node, open.shortChannelId());
    }

    @Test
    void aMemberThatHasSeenFewerBlocksIsComparedWithLater() {
        TestNode node = node(US);
        peer(node, C).settled();
        chain.block();
        RawMember member = new RawMember(kit, US);
        var to = member.awaits(MemberMessage.Ask.class).from();
        to.tell(new MemberMessage.Position(member.ref(), 1, 1));
        for (int height : new int[] {TestChain.HEIGHT, TestChain.HEIGHT + 1}) {
            MemberMessage.Compare compare = member.awaits(MemberMessage.Compare.class);
            to.tell(new MemberMessage.Part(member.ref(), compare.start(), new GossipCursor.End(),
                    RawMember.tells(height, RawMember.unsigned(ID, A, B, NOW))));
            peer(node, C).settled();
            assertThat(node.graph().channel(ID).isPresent()).isEqualTo(height > TestChain.HEIGHT);
            passes(TestNode.LIMITS.retry());
        }
        member.awaitsAsk(1);
    }

    @Test
    void aMemberThatDoesNotAnswerGivesWayToAnotherAndIsAskedAgain() {
        TestNode node = node(US);
        RawPeer peer = peer(node, C);
        peer.settled();
        RawMember silent = new RawMember(kit, US);
        var to = silent.awaits(MemberMessage.Ask.class).from();
        to.tell(new MemberMessage.Position(silent.ref(), 1, 1));
        silent.awaits(MemberMessage.Compare.class);
        RawMember other = new RawMember(kit, US);
        other.awaits(MemberMessage.Ask.class);
        to.tell(new MemberMessage.Position(other.ref(), 2, 1));
        for (int i = 0; i < 6; i++) {
            peer.settled();
            passes(TestNode.LIMITS.retry());
        }
        other.hasNothing(to);
        other.awaitsAsk(1);
    }

    @Test
    void whatOneThatLeftHadJustToldAnotherIsFound() {
        TestNode node = node(US);
        RawPeer peer = peer(node, C);
        peer.settled();
        RawMember leaving = new RawMember(kit, US);
        leaving.joins(Long.MAX_VALUE);
        RawMember staying = new RawMember(kit, US);
        var to = staying.joins(Long.MAX_VALUE);
        leaving.leaves();
        new RawMember(kit, US).awaits(MemberMessage.Ask.class);
        peer.settled();
        passes(TestNode.LIMITS.retry());
        // Compared with at once it would not have had it yet, and not have been compared with again for an hour.
        staying.awaits(MemberMessage.Ask.class);
        MemberMessage.Compare compare = staying.awaits(MemberMessage.Compare.class);
        to.tell(new MemberMessage.Part(staying.ref(), compare.start(), new GossipCursor.End(),
                RawMember.tells(TestChain.HEIGHT, RawMember.unsigned(ID, A, B, NOW))));
        peer.settled();
        assertKnown(node, ID);
    }

    @Test
    void twoThatKnowTheSameFindItByDigestsOnly() {
        TestNode node = node(US);
        RawPeer sender = peer(node, A);
        tellsOfAb(sender);
        sender.sends(A.announcesItself(NOW));
        sender.settled();
        RawMember member = new RawMember(kit, US);
        var to = member.awaits(MemberMessage.Ask.class).from();
        to.tell(new MemberMessage.Position(member.ref(), 1, 1));
        for (int kinds = 0; kinds < 3; kinds++) {
            MemberMessage.Compare asked = member.awaits(MemberMessage.Compare.class);
            to.tell(new MemberMessage.Compare(member.ref(), asked.start(), asked.end(), asked.count(),
                    asked.digest()));
            MemberMessage.Part part = member.awaits(MemberMessage.Part.class);
            assertThat(part.gossip()).isEqualTo(RawMember.NOTHING);
            assertThat(part.next()).isEqualTo(asked.end());
            to.tell(new MemberMessage.Part(member.ref(), part.start(), part.next(), part.gossip()));
        }
        member.awaitsAsk(1);
        assertThat(chain.lookups).hasValue(1);
    }

    private static long timestamp(TestNode node) {
        return node.graph().channel(ID).orElseThrow().direction(Direction.of(A.updates(ID, B, NOW))).orElseThrow()
                .update().timestamp();
    }

    private static void assertSame(TestNode one, TestNode other) {
        assertThat(other.graph().channelCount()).isEqualTo(one.graph().channelCount());
        one.graph().channels().forEach(channel -> {
            var known = other.graph().channel(channel.shortChannelId()).orElseThrow();
            assertThat(known.announcement()).isEqualTo(channel.announcement());
            for (int direction = 0; direction < 2; direction++) {
                assertThat(known.direction(direction).map(Direction::update))
                        .isEqualTo(channel.direction(direction).map(Direction::update));
            }
        });
        one.graph().nodes().forEach(node -> assertThat(other.graph().node(node.nodeId()).orElseThrow().announcement())
                .isEqualTo(node.announcement()));
    }
}
