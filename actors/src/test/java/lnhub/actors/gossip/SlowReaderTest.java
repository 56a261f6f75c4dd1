package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import lnhub.routing.graph.Graph;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A stranger who reads a few kilobytes every few minutes is never parted from, and never has room for what waits for
 * him. That must not hold the graph as it was then: with one more of them every few minutes, all that was ever said.
 */
@Tag("proof")
class SlowReaderTest extends GossipFixture {
    private static final Duration STEP = TestNode.LIMITS.syncTimeout().dividedBy(2);
    private static final int CHANGES = 4;

    private final TestNode node = node(US);
    private final RawPeer witness = new RawPeer(kit, node, A, false);
    private final RawPeer stranger = new RawPeer(kit, node, C, false);
    private final List<WeakReference<Graph>> graphs = new ArrayList<>();

    @Test
    void keepsNoOldGraphsAlive() {
        fallBehind();
        witness.sends(B.updates(ID, A, NOW + 1));
        flushed(witness);
        System.gc();
        assertThat(graphs.stream().filter(graph -> graph.get() != null).count()).as("old graphs").isZero();
    }

    @Test
    void missesNothingForHalfAnHour() {
        fallBehind();
        goOn(Duration.ofMinutes(30));
        stranger.unsentBytes = 0;
        stranger.readsUntilAsked();
        assertThat(updates(stranger.settled())).contains(A.updates(ID, B, NOW + CHANGES - 1));
    }

    private void fallBehind() {
        tellsOfAb(witness);
        eventually(() -> assertKnown(node, ID));
        stranger.wants(0);
        stranger.settled();
        stranger.unsentBytes = 40_000;
        stranger.readsUntilAsked();
        for (int i = 1; i < CHANGES; i++) {
            witness.sends(A.updates(ID, B, NOW + i));
            flushed(witness);
            graphs.add(new WeakReference<>(node.graph()));
        }
    }

    private void goOn(Duration duration) {
        for (long step = 0; step < duration.dividedBy(STEP); step++) {
            passes(STEP);
            witness.settled();
        }
    }
}
