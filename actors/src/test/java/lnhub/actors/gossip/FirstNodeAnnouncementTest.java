package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.routing.forward.RelayPolicy;
import lnhub.routing.graph.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the node says of itself after a start does not keep a time to come. */
@Tag("proof")
class FirstNodeAnnouncementTest extends GossipFixture {
    private static final RelayPolicy DEARER = new RelayPolicy(2_000, 200, 80, 1_000, 900_000_000);

    @Test
    void itIsMadeAnewWhenTheClockIsPutRight() {
        clock.advance(Duration.ofDays(60));
        TestNode us = node(US);
        us.has(ID, A, true, true, Party.POLICY, Optional.empty());
        us.announces(ID, A);
        eventually(() -> assertThat(announcedAt(us)).isPresent());

        clock.advance(Duration.ofDays(-60));

        eventually(() -> assertThat(announcedAt(us)).contains(NOW));
    }

    @Test
    void itIsSignedOnceThoughMuchWaitsBeforeIt() {
        CompletableFuture<Void> judges = new CompletableFuture<>();
        TestNode us = new TestNode(kit, US, chain, clock, TestNode.LIMITS, judges::thenRun);
        RawPeer carol = peer(us, C);
        us.has(ID, A, true, true, Party.POLICY, Optional.empty());
        us.announces(ID, A);
        us.has(ID, A, true, true, DEARER, Optional.empty());
        for (int tx = 0; tx < 640; tx++) {
            us.has(ShortChannelId.of(TestChain.HEIGHT - 30, tx, 0), B, false, true, Party.POLICY, Optional.empty());
        }
        carol.settled();

        judges.complete(null);
        eventually(() -> assertThat(announcedAt(us)).isPresent());
        carol.settled();

        assertThat(announcedAt(us)).contains(NOW);
    }

    /** lnd takes a node's word of any time to come, and no other until then. */
    @Test
    void aClockThatIsAheadForAMinuteDoesNotDateIt() {
        TestNode us = node(US);
        us.has(ID, A, true, true, Party.POLICY, Optional.empty());
        us.announces(ID, A);
        eventually(() -> assertThat(announcedAt(us)).isPresent());

        clock.advance(Duration.ofDays(60));
        passes(TestNode.LIMITS.syncTimeout());
        flushed(peer(us, B));

        assertThat(announcedAt(us)).contains(NOW);
    }

    /** Its only peer was away for two weeks: the others have pruned the channel, and the node with it. */
    @Test
    void aNetworkThatHasForgottenTheNodeHearsOfItAgain() {
        TestNode us = node(US);
        us.has(ID, A, true, true, Party.POLICY, Optional.empty());
        us.announces(ID, A);
        eventually(() -> assertThat(announcedAt(us)).isPresent());
        us.has(ID, A, true, false, Party.POLICY, Optional.empty());
        clock.advance(Duration.ofDays(15));
        RawPeer bob = peer(us, B);
        flushed(bob); // what he hears now is of a node without channels

        ShortChannelId second = ShortChannelId.of(TestChain.HEIGHT - 10, 1, 0);
        us.has(second, B, true, true, Party.POLICY, Optional.of(bob.connection()));
        us.announces(second, B);
        bob.settled();
        clock.advance(Duration.ofDays(1));
        for (int halfMinute = 0; halfMinute < 120; halfMinute++) {
            us.gossip.tell(new GossipInternal.Tick());
        }

        assertThat(flushed(bob)).hasAtLeastOneElementOfType(NodeAnnouncement.class);
    }

    private static Optional<Long> announcedAt(TestNode node) {
        return node.graph().node(US.id()).flatMap(Node::announcement).map(NodeAnnouncement::timestamp);
    }
}
