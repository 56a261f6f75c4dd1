package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Test;

/** A private channel ends in one process, which dies. Each that starts takes over what the others remember. */
class EndedUnheardTest extends GossipFixture {
    private static final ShortChannelId LIVING = ShortChannelId.of(TestChain.HEIGHT - 10, 1, 0);

    @Test
    void aChannelWhoseEndWasToldIsForgotten() {
        forgottenAfterAMonth(true);
    }

    @Test
    void soIsOneThatNobodyHasSpokenForSince() {
        forgottenAfterAMonth(false);
    }

    /** Its host speaks again before two weeks are over. */
    @Test
    void oneThatLivesIsKept() {
        TestNode host = node(US);
        TestNode other = node(US);
        host.has(ID, A, false, true, Party.POLICY, Optional.empty());
        eventually(() -> assertThat(other.graph.ownUpdate(ID, US.id())).isPresent());
        for (int round = 0; round < 3; round++) {
            long before = other.graph.ownUpdate(ID, US.id()).orElseThrow().timestamp();
            clock.advance(Duration.ofDays(13));
            passes(TestNode.LIMITS.syncTimeout());
            eventually(() -> assertThat(other.graph.ownUpdate(ID, US.id()))
                    .hasValueSatisfying(update -> assertThat(update.timestamp()).isGreaterThan(before)));
        }
    }

    private void forgottenAfterAMonth(boolean told) {
        TestNode host = node(US);
        TestNode other = node(US);
        host.has(ID, A, false, true, Party.POLICY, Optional.empty());
        eventually(() -> assertThat(other.graph.ownUpdate(ID, US.id())).isPresent());
        if (told) {
            host.gossip.tell(new GossipCommand.LocalChannelClosed(ID));
            eventually(() -> assertThat(other.graph.ownUpdate(ID, US.id())).isEmpty());
        }
        kit.stop(host.gossip);
        clock.advance(Duration.ofDays(30));
        passes(TestNode.LIMITS.syncTimeout());
        peer(other, B).settled();

        TestNode next = node(US);
        // It speaks once it has taken over all that the other knows.
        next.has(LIVING, C, false, true, Party.POLICY, Optional.empty());
        eventually(() -> assertThat(other.graph.ownUpdate(LIVING, US.id())).isPresent());

        assertThat(next.graph.ownUpdate(ID, US.id())).isEmpty();
    }
}
