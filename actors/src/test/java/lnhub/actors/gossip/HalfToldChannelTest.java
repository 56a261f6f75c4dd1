package lnhub.actors.gossip;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A peer relays only what is new. What was said of a channel before the last hour has to be asked for. */
class HalfToldChannelTest extends GossipFixture {
    private static final long YESTERDAY = NOW - Duration.ofDays(1).toSeconds();

    /** @param told how many of the channel's three messages a stranger has passed on before he left */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void whatAStrangerLeftOutIsLearnedFromAnHonestPeer(int told) {
        onChain(ID, A, B);
        var all = List.of(A.announces(ID, B), A.updates(ID, B, YESTERDAY), B.updates(ID, A, YESTERDAY));
        TestNode honest = node(C);
        RawPeer source = peer(honest, A);
        all.forEach(source::sends);
        flushed(source);
        assertKnown(honest, ID);
        TestNode started = node(US);
        RawPeer stranger = peer(started, Party.of(5));
        all.subList(0, told).forEach(stranger::sends);
        stranger.settled();
        stranger.leaves();
        started.connect(kit, honest);
        eventually(() -> assertKnown(started, ID));
    }
}
