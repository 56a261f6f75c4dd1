package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import lnhub.routing.graph.Node;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node's older announcement comes only with a channel that is asked for, and one that is up to date seldom is. */
class UntoldNodeTest extends GossipFixture {
    private static final long YESTERDAY = NOW - Duration.ofDays(1).toSeconds();

    /** @param told how many of the channel's three messages a stranger has passed on before he left */
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aNodeThatAStrangerLeftOutIsLearnedFromAnHonestPeer(int told) {
        onChain(ID, A, B);
        var channel = List.of(A.announces(ID, B), A.updates(ID, B, YESTERDAY), B.updates(ID, A, YESTERDAY));
        TestNode honest = node(C);
        RawPeer source = peer(honest, A);
        channel.forEach(source::sends);
        source.sends(A.announcesItself(YESTERDAY));
        flushed(source);
        TestNode started = node(US);
        RawPeer stranger = peer(started, Party.of(5));
        channel.subList(0, told).forEach(stranger::sends);
        stranger.settled();
        stranger.leaves();
        started.connect(kit, honest);
        RawPeer watcher = new RawPeer(kit, started, Party.of(6), false);
        for (int hours = 0; hours <= PeerSyncs.PARTS; hours++) {
            for (int turns = 0; turns < 3; turns++) {
                flushed(source);
                flushed(watcher);
            }
            passes(TestNode.LIMITS.resync());
        }
        assertThat(started.graph().node(A.id()).flatMap(Node::announcement)).contains(A.announcesItself(YESTERDAY));
    }
}
