package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.graph.Direction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Another process of the node has a bitcoind of its own, which answers but lacks the last block. */
@Tag("proof")
class LaggingMemberTest extends GossipFixture {
    private static final ShortChannelId OTHER = ShortChannelId.of(20, 1, 0);

    @Test
    void aChannelThatWeKnowIsSpentDoesNotHoldUpWhatElseItTells() {
        TestNode node = node(US);
        tellsAfterABlock(node, RawMember.unsigned(OTHER, A, C, NOW + 1));
        assertThat(node.graph().channel(OTHER).orElseThrow().isSpent()).isTrue();
        assertThat(timestamp(node)).as("of the update of a channel that is open").isEqualTo(NOW + 1);
    }

    @Test
    void aChannelThatIsNewToUsDoesNotHoldUpWhatElseItTells() {
        TestNode node = node(US);
        tellsAfterABlock(node, RawMember.unsigned(ShortChannelId.of(21, 1, 0), B, C, NOW));
        assertThat(timestamp(node)).as("of the update of a channel that is open").isEqualTo(NOW + 1);
    }

    @Test
    void theNewOneIsTakenOnlyOnceItHasSeenTheBlock() {
        TestNode node = node(US);
        SharedGossip.Funded beside = RawMember.unsigned(ShortChannelId.of(21, 1, 0), B, C, NOW);
        RawMember member = tellsAfterABlock(node, beside);
        for (int height : new int[] {TestChain.HEIGHT, TestChain.HEIGHT + 1}) {
            passes(TestNode.LIMITS.retry());
            MemberMessage.Compare compare = member.awaitsCompare();
            compare.from().tell(new MemberMessage.Part(member.ref(), compare.start(), new GossipCursor.End(),
                    RawMember.tells(height, beside)));
            peer(node, C).settled();
            assertThat(node.graph().channel(beside.shortChannelId()).isPresent()).isEqualTo(height > TestChain.HEIGHT);
        }
    }

    /** Comparing with it never ends while it lags. A third one may have been told what we lack by one that has died. */
    @Test
    void itDoesNotKeepUsFromComparingWithAnother() {
        TestNode node = node(US);
        RawPeer peer = peer(node, B);
        peer.settled();
        RawMember well = new RawMember(kit, US);
        well.joins(Long.MAX_VALUE);
        tellsAfterABlock(node, RawMember.unsigned(ShortChannelId.of(21, 1, 0), B, C, NOW));
        for (int round = 0; round < 20; round++) {
            passes(TestNode.LIMITS.retry());
            peer.settled();
        }
        well.awaitsCompare();
    }

    /** As after a start of ours: the first comparison is the one that does not end. */
    @Test
    void oneThatLagsFromTheStartIsFollowedAllTheSame() {
        TestNode node = node(US);
        RawPeer peer = peer(node, C);
        peer.settled();
        RawMember well = new RawMember(kit, US);
        ActorRef<MemberMessage> to = well.joins(Long.MAX_VALUE);
        to.tell(new MemberMessage.Accepted(well.ref(), 1, 2,
                RawMember.tells(TestChain.HEIGHT, RawMember.unsigned(ID, A, B, NOW))));
        well.awaitsAsk(2);
        RawMember lagging = lagsFromTheStart(peer);
        to.tell(new MemberMessage.Accepted(lagging.ref(), 1, 2,
                RawMember.tells(TestChain.HEIGHT, RawMember.unsigned(ID, A, B, NOW + 1))));
        peer.settled();
        assertThat(timestamp(node)).as("of the update of a channel that is open").isEqualTo(NOW + 1);
        assertThat(node.graph().channel(OTHER)).isEmpty();
    }

    @Test
    void oneThatLagsFromTheStartDoesNotKeepUsFromComparingWithAnother() {
        RawPeer peer = peer(node(US), C);
        peer.settled();
        RawMember well = new RawMember(kit, US);
        well.joins(Long.MAX_VALUE);
        lagsFromTheStart(peer);
        well.awaitsCompare();
    }

    /** For twenty rounds it answers with a channel that was spent in the block which it lacks. */
    private RawMember lagsFromTheStart(RawPeer peer) {
        chain.block(A.funds(OTHER, C).outPoint());
        peer.settled();
        RawMember member = new RawMember(kit, US);
        ActorRef<MemberMessage> to = member.awaits(MemberMessage.Ask.class).from();
        to.tell(new MemberMessage.Position(member.ref(), Long.MAX_VALUE, 1));
        GossipCursor start = member.awaitsCompare().start();
        for (int round = 0; round < 20; round++) {
            to.tell(new MemberMessage.Part(member.ref(), start, start.nextKind(),
                    RawMember.tells(TestChain.HEIGHT, RawMember.unsigned(OTHER, A, C, NOW))));
            peer.settled();
            passes(TestNode.LIMITS.retry());
            peer.settled();
        }
        return member;
    }

    /** Both know two channels. The block that only we see spends one; it tells an update of the other, and this. */
    private RawMember tellsAfterABlock(TestNode node, SharedGossip.Funded beside) {
        RawPeer peer = peer(node, C);
        RawMember member = new RawMember(kit, US);
        peer.settled();
        ActorRef<MemberMessage> to = member.joins(Long.MAX_VALUE);
        to.tell(new MemberMessage.Accepted(member.ref(), 1, 3, RawMember.tells(TestChain.HEIGHT,
                RawMember.unsigned(ID, A, B, NOW), RawMember.unsigned(OTHER, A, C, NOW))));
        member.awaitsAsk(3);
        chain.block(A.funds(OTHER, C).outPoint());
        peer.settled();
        to.tell(new MemberMessage.Accepted(member.ref(), 3, 5,
                RawMember.tells(TestChain.HEIGHT, beside, RawMember.unsigned(ID, A, B, NOW + 1))));
        peer.settled();
        return member;
    }

    private static long timestamp(TestNode node) {
        return node.graph().channel(ID).orElseThrow().direction(Direction.of(A.updates(ID, B, NOW))).orElseThrow()
                .update().timestamp();
    }
}
