package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.ReplyChannelRange;
import lnhub.protocol.wire.TlvStream;
import lnhub.routing.gossip.GossipRules;
import lnhub.routing.gossip.NetworkView;
import lnhub.routing.gossip.Outcome;
import lnhub.routing.graph.Graph;
import org.junit.jupiter.api.Test;

/** Peers take turns in being asked for what we have missed, and not each of them answers. */
class HourlyLookTest extends GossipFixture {
    private final GossipRules rules = GossipRules.standard(Party.CHAIN, US.id());
    private final NetworkView view = ((Outcome.Accepted) NetworkView.of(rules, Graph.EMPTY)
            .announcedLocally(A.announces(ID, B), Party.CAPACITY_SAT, NOW)).view();
    private final PeerSyncs syncs = new PeerSyncs(new GossipServices(US.signer(), rules,
            Features.of(Features.BASIC_MPP), () -> new AnnouncementFields("", 0, List.of()), chain, clock,
            TestNode.LIMITS,
            Runnable::run, new GraphView(), id -> id, () -> false), () -> view);

    private GossipPeer comes(Party party) {
        GossipPeer peer = new GossipPeer(kit.system().ignoreRef(), party.id(), true, new EarlyChannels.Room());
        syncs.connected(peer);
        return peer;
    }

    /** A stranger may have told of it first, without its nodes' announcements: those come only with a channel. */
    @Test
    void aChannelOfWhichNothingSeemsToBeMissingIsAskedForOnceADay() {
        syncs.blockHeight(TestChain.HEIGHT);
        GossipPeer peer = comes(C);
        assertThat(isAskedForTheChannel(peer)).as("when he connects").isFalse();
        int asked = 0;
        for (int hours = 0; hours < PeerSyncs.PARTS; hours++) {
            clock.advance(TestNode.LIMITS.resync());
            syncs.tick(List.of(peer));
            asked += isAskedForTheChannel(peer) ? 1 : 0;
        }
        assertThat(asked).isOne();
    }

    private boolean isAskedForTheChannel(GossipPeer peer) {
        Bytes ids = Bytes.wrap(ByteBuffer.allocate(1 + Long.BYTES).putLong(1, ID.value()).array());
        assertThat(syncs.receive(peer,
                new ReplyChannelRange(Party.CHAIN, 0, TestChain.HEIGHT + 1, true, ids, TlvStream.EMPTY))).isEmpty();
        boolean asked = syncs.expectsEnd(peer);
        syncs.forget(peer);
        return asked;
    }

    @Test
    void noPartOfTheChannelsIsLeftForGoodToTheSamePeer() {
        syncs.blockHeight(TestChain.HEIGHT);
        List<GossipPeer> peers = List.of(comes(A), comes(B));
        Set<Integer> askedOfOne = new HashSet<>();
        for (int hours = 0; hours < 7 * PeerSyncs.PARTS; hours++) {
            clock.advance(TestNode.LIMITS.syncTimeout());
            syncs.tick(peers);
            clock.advance(TestNode.LIMITS.resync());
            syncs.tick(peers);
            askedOfOne.add(peers.getFirst().askedPart);
        }
        assertThat(askedOfOne).as("in a week").hasSize(PeerSyncs.PARTS);
    }

    /** His other connections sit out their turns, so that the last one has never been asked. */
    @Test
    void whoHasJustComeAndWaitsForHisTurnDoesNotTakeTheLookFromOthers() {
        syncs.blockHeight(TestChain.HEIGHT);
        GossipPeer honest = comes(A);
        clock.advance(TestNode.LIMITS.syncTimeout());
        syncs.tick(List.of(honest));
        clock.advance(TestNode.LIMITS.resync());
        syncs.tick(List.of(honest, comes(B), comes(C), comes(Party.of(5)), comes(Party.of(6))));
        assertThat(honest.askedPart).isZero();
    }
}
