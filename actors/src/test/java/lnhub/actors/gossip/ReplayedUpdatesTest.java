package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.wire.ChannelUpdate;
import lnhub.routing.graph.Direction;
import org.junit.jupiter.api.Test;

/** A node that has just started knows no channels, and anybody can have kept what their ends said in two weeks. */
class ReplayedUpdatesTest extends GossipFixture {
    private static final long DAY = 86_400;

    @Test
    void whoReplaysOldUpdatesDoesNotUseUpTheBudgetOfTheirSigner() {
        TestNode us = node(US);
        RawPeer stranger = peer(us, C);
        RawPeer honest = peer(us, B);
        onChain(ID, A, B);
        stranger.sends(A.announces(ID, B));
        eventually(() -> assertThat(us.graph().channel(ID)).isPresent());
        for (int daysAgo = 12; daysAgo > 2; daysAgo--) {
            stranger.sends(A.updates(ID, B, NOW - daysAgo * DAY));
        }
        stranger.settled();
        ChannelUpdate latest = A.updates(ID, B, NOW);
        honest.sends(latest);
        flushed(honest);
        assertThat(us.graph().channel(ID).orElseThrow().direction(Direction.of(latest)).orElseThrow().update()
                .timestamp()).isEqualTo(NOW);
    }
}
