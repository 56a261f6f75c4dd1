package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A process starts beside one whose bitcoind answers, but lacks the last block. Both are real gossip actors. */
@Tag("proof")
class StartBesideALaggingMemberTest extends GossipFixture {
    private static final ShortChannelId PRIVATE = ShortChannelId.of(20, 1, 0);

    /** Neither end says it again, and invoices name the channel by it. */
    @Test
    void aChannelThatIsLeftOutDoesNotHoldUpWhatWasSaidOfPrivateOnes() {
        TestNode lagging = node(US);
        RawPeer carol = peer(lagging, C);
        tellsOfAb(carol);
        lagging.has(PRIVATE, C, false, true, Party.POLICY, Optional.of(carol.connection()));
        eventually(() -> assertThat(lagging.graph.ownUpdate(PRIVATE, US.id())).isPresent());
        carol.sends(C.updates(PRIVATE, US, NOW, false));
        eventually(() -> assertKnown(lagging, ID));
        eventually(() -> assertThat(lagging.graph.peerUpdate(PRIVATE)).isPresent());

        TestChain ahead = new TestChain();
        ahead.block();
        TestNode started = new TestNode(kit, US, ahead, clock, TestNode.LIMITS, Runnable::run);
        RawPeer peer = peer(started, B);
        for (int round = 0; round < 60; round++) {
            passes(TestNode.LIMITS.retry());
            carol.settled();
            peer.settled();
        }
        assertThat(started.graph.peerUpdate(PRIVATE)).contains(C.updates(PRIVATE, US, NOW, false));
        assertThat(started.graph().channel(ID)).as("may be spent").isEmpty();

        chain.block();
        eventually(() -> {
            clock.advance(TestNode.LIMITS.flush());
            assertKnown(started, ID);
        });
    }
}
