package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.GossipTimestampFilter;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.QueryChannelRange;
import lnhub.protocol.wire.QueryShortChannelIds;
import lnhub.protocol.wire.ReplyChannelRange;
import lnhub.protocol.wire.ReplyShortChannelIdsEnd;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.Warning;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What peers are asked for, and what they may ask for: BOLT 7, "Query Messages". */
@Tag("ci")
class GossipQueriesTest extends GossipFixture {
    @Test
    void aLateJoinerFindsThroughQueriesWhatItsFilterLeavesOut() {
        long old = NOW - 86_400;
        TestNode early = node(US);
        RawPeer sender = peer(early, A);
        int channels = 1_010;
        for (int i = 0; i < channels; i++) {
            ShortChannelId id = ShortChannelId.of(10 + i / 100, i % 100, 0);
            onChain(id, A, B);
            sender.sends(A.announces(id, B));
            sender.sends(A.updates(id, B, old));
            sender.sends(B.updates(id, A, old));
            if (i % 101 == 100) {
                sender.settled();
            }
        }
        sender.sends(B.announcesItself(old));
        sender.settled();
        assertThat(early.graph().channelCount()).isEqualTo(channels);
        TestNode late = busyNode(C);
        List<Message> asked = late.connect(kit, early);
        eventually(() -> {
            assertThat(late.graph().channelCount()).isEqualTo(channels);
            assertThat(late.graph().channels()).allMatch(
                    channel -> channel.direction(0).isPresent() && channel.direction(1).isPresent());
            assertThat(late.graph().node(B.id()).orElseThrow().announcement()).contains(B.announcesItself(old));
        });
        assertThat(asked).filteredOn(QueryShortChannelIds.class::isInstance).hasSize(3);
    }

    @Test
    void aPeerThatLeavesQueriesUnansweredGivesWayToAnother() {
        TestNode node = node(US);
        List<RawPeer> silent = List.of(peer(node, A), peer(node, B), peer(node, C));
        silent.forEach(peer -> assertThat(peer.settled()).anyMatch(QueryChannelRange.class::isInstance));
        RawPeer next = peer(node, Party.of(5));
        assertThat(next.settled()).anyMatch(GossipTimestampFilter.class::isInstance)
                .noneMatch(QueryChannelRange.class::isInstance);
        passes(TestNode.LIMITS.syncTimeout());
        assertThat(next.settled()).anyMatch(QueryChannelRange.class::isInstance);
    }

    /** After a start the graph is empty but for our own channels, and strangers may be the first to connect. */
    @Test
    void aPeerWithAChannelIsAskedBeforeStrangersWhoCameEarlier() {
        TestNode node = node(US);
        for (int i = 0; i < 30; i++) {
            peer(node, Party.of(10 + i));
        }
        node.announces(ID, A);
        RawPeer alice = peer(node, A);
        assertThat(alice.settled()).noneMatch(QueryChannelRange.class::isInstance);
        passes(TestNode.LIMITS.syncTimeout());
        assertThat(alice.settled()).anyMatch(QueryChannelRange.class::isInstance);
    }

    @Test
    void strangersWhoAreBeingAskedDoNotKeepItFromLookingAgain() {
        TestNode node = node(US);
        node.announces(ID, A);
        RawPeer alice = peer(node, A);
        QueryChannelRange query = alice.awaits(QueryChannelRange.class);
        alice.sends(new ReplyChannelRange(Party.CHAIN, 0, query.numberOfBlocks(), true, Bytes.wrap(new byte[1]),
                TlvStream.EMPTY));
        alice.settled();
        for (int i = 0; i < 30; i++) {
            peer(node, Party.of(10 + i)).settled();
        }
        passes(TestNode.LIMITS.resync());
        assertThat(alice.settled()).anyMatch(QueryChannelRange.class::isInstance);
    }

    /** lnd sends 100 kB of gossip a second to all its peers together: an answer may come after we have given it up. */
    @Test
    void answersThatComeTooLateAreNoReasonToPart() {
        TestNode node = node(US);
        RawPeer slow = peer(node, A);
        QueryChannelRange query = slow.awaits(QueryChannelRange.class);
        slow.settled();
        passes(TestNode.LIMITS.syncTimeout());
        slow.settled();
        for (int i = 0; i < 20; i++) {
            slow.sends(new ReplyChannelRange(Party.CHAIN, i, i < 19 ? 1 : query.numberOfBlocks() - 19, i == 19,
                    Bytes.wrap(new byte[1]), TlvStream.EMPTY));
            slow.sends(new ReplyShortChannelIdsEnd(Party.CHAIN, true, TlvStream.EMPTY));
        }
        assertThat(slow.settled()).noneMatch(Warning.class::isInstance);
        assertThat(slow.closed()).isEmpty();
    }

    @Test
    void looksAgainNowAndThenForWhatItMissed() {
        TestNode node = node(US);
        RawPeer peer = peer(node, A);
        QueryChannelRange query = peer.awaits(QueryChannelRange.class);
        assertThat(query.firstBlocknum()).isZero();
        assertThat(query.numberOfBlocks()).isEqualTo(TestChain.HEIGHT + 1);
        peer.sends(new ReplyChannelRange(Party.CHAIN, 0, query.numberOfBlocks(), true, Bytes.wrap(new byte[1]),
                TlvStream.EMPTY));
        peer.settled();
        passes(TestNode.LIMITS.resync().minusMinutes(1));
        assertThat(peer.settled()).noneMatch(QueryChannelRange.class::isInstance);
        passes(TestNode.LIMITS.resync());
        assertThat(peer.settled()).anyMatch(QueryChannelRange.class::isInstance);
    }

    @Test
    void aPeerThatKeepsAnsweringWhatNobodyAskedIsWarnedAFewTimesAndDisconnected() {
        TestNode node = node(US);
        RawPeer peer = peer(node, A);
        for (int i = 0; i < 1_000; i++) {
            peer.sends(new ReplyShortChannelIdsEnd(Party.CHAIN, true, TlvStream.EMPTY));
        }
        for (int i = 0; i < 10; i++) {
            peer.awaits(Warning.class);
        }
        assertThat(peer.awaitsClose()).contains("not asked for");
        peer(node, B).settled();
    }

    @Test
    void aPeerWithoutQueriesIsNotListenedToButAnswered() {
        TestNode node = node(US);
        RawPeer peer = new RawPeer(kit, node, A, false);
        assertThat(peer.settled()).filteredOn(GossipTimestampFilter.class::isInstance).singleElement()
                .isEqualTo(new GossipTimestampFilter(Party.CHAIN, 0xFFFF_FFFFL, 0, TlvStream.EMPTY));
        assertThat(peer.settled()).isEmpty();
        RawPeer other = peer(node, B);
        tellsOfAb(other);
        other.settled();
        peer.wants(0);
        assertThat(flushed(peer)).contains(A.announces(ID, B));
    }

    @Test
    void undecodableQueriesAreWarnedAbout() {
        TestNode node = node(US);
        RawPeer peer = peer(node, A);
        peer.sends(new QueryShortChannelIds(Party.CHAIN, Bytes.fromHex("01"), TlvStream.EMPTY));
        peer.awaits(Warning.class);
        peer.sends(new QueryShortChannelIds(Bytes32.ZEROES, Bytes.fromHex("00"), TlvStream.EMPTY));
        assertThat(peer.awaits(ReplyShortChannelIdsEnd.class).fullInformation()).isFalse();
    }
}
