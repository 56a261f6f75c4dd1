package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.ReplyChannelRange;
import lnhub.protocol.wire.TlvStream;
import lnhub.routing.gossip.GossipRules;
import lnhub.routing.gossip.NetworkView;
import lnhub.routing.gossip.SyncState;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Graph;
import org.junit.jupiter.api.Test;

/** An output of a few hundred sat makes two nodes of the graph: a stranger can connect as thousands of them. */
class CrowdInTheGraphTest extends GossipFixture {
    private static final long DUST_SAT = 330;
    private final List<Party> crowd = IntStream.range(100, 160).mapToObj(Party::of).toList();
    private final GossipRules rules = GossipRules.standard(Party.CHAIN, US.id());
    private final NetworkView view = NetworkView.of(rules, graph());
    private final PeerSyncs syncs = new PeerSyncs(new GossipServices(US.signer(), rules,
            Features.of(Features.BASIC_MPP), () -> new AnnouncementFields("", 0, List.of()), chain, clock,
            TestNode.LIMITS,
            Runnable::run, new GraphView(), id -> id, () -> false), () -> view);
    private final List<GossipPeer> peers = new ArrayList<>();

    @Test
    void aPeerWithAChannelDoesNotWaitUntilAllOfThemHaveSatOutTheirTurns() {
        syncs.blockHeight(TestChain.HEIGHT);
        crowd.forEach(this::comes);
        GossipPeer partner = comes(A);
        clock.advance(TestNode.LIMITS.syncTimeout());
        syncs.tick(peers);
        assertThat(isAsked(partner)).isTrue();
    }

    @Test
    void theyGetHalfOfTheHourlyLooksAndNoMore() {
        syncs.blockHeight(TestChain.HEIGHT);
        GossipPeer partner = comes(A);
        knowsNothing(partner);
        crowd.forEach(party -> knowsNothing(comes(party)));
        int looks = 0;
        for (int hours = 0; hours < 24; hours++) {
            clock.advance(TestNode.LIMITS.resync());
            syncs.tick(peers);
            looks += isAsked(partner) ? 1 : 0;
            peers.stream().filter(CrowdInTheGraphTest::isAsked).forEach(this::knowsNothing);
        }
        assertThat(looks).isEqualTo(12);
    }

    private Graph graph() {
        Graph graph = Graph.EMPTY.with(Channel.announced(US.announces(ID, A), Party.CAPACITY_SAT));
        for (int i = 0; i < crowd.size(); i += 2) {
            ShortChannelId id = ShortChannelId.of(ID.blockHeight(), 8, i);
            graph = graph.with(Channel.announced(crowd.get(i).announces(id, crowd.get(i + 1)), DUST_SAT));
        }
        return graph;
    }

    private GossipPeer comes(Party party) {
        GossipPeer peer = new GossipPeer(kit.system().ignoreRef(), party.id(), true, new EarlyChannels.Room());
        peers.add(peer);
        syncs.connected(peer);
        return peer;
    }

    private void knowsNothing(GossipPeer peer) {
        assertThat(syncs.receive(peer, new ReplyChannelRange(Party.CHAIN, 0, TestChain.HEIGHT + 1, true,
                Bytes.wrap(new byte[1]), TlvStream.EMPTY))).isEmpty();
    }

    private static boolean isAsked(GossipPeer peer) {
        return !(peer.sync instanceof SyncState.Idle);
    }
}
