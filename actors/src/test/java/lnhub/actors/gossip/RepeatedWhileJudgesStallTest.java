package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A channel is announced at each connection of its peer, also while the threads that judge wait for a table. */
class RepeatedWhileJudgesStallTest extends GossipFixture {
    @Test
    void theSameWaitsOnce() {
        CompletableFuture<Void> judges = new CompletableFuture<>();
        AtomicInteger turns = new AtomicInteger();
        TestNode us = new TestNode(kit, US, chain, clock, TestNode.LIMITS, turn -> {
            turns.incrementAndGet();
            judges.thenRun(turn);
        });
        us.has(ID, A, true, true, Party.POLICY, Optional.empty());
        for (int connection = 0; connection < 1_000; connection++) {
            us.announces(ID, A);
        }
        peer(us, C).settled();

        judges.complete(null);
        eventually(() -> assertThat(us.graph().channel(ID).filter(channel -> channel.hasUpdate())).isPresent());

        assertThat(turns.get()).as("turns of 64 tasks").isLessThan(10);
    }
}
