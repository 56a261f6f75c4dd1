package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Three processes of one node hear different things, while the chain is slow, and processes come and go. It can fail:
 * seeds 4 and 12 did before updates that had waited were told on, and before those that stay compared what they know
 * when a process had left. {@code -Dgossip.seed=S -Dgossip.schedules=1} replays one.
 */
@Tag("ci")
class GossipConvergenceTest extends GossipFixture {
    private static final int FIRST = Integer.getInteger("gossip.seed", 1);
    private static final int SCHEDULES = Integer.getInteger("gossip.schedules", 12);
    private static final int LOSSY = 6;
    private static final int TIMES = 60;

    @Test
    void onceAllIsQuietEveryProcessKnowsTheSameAndItsPeersHaveHeardIt() {
        for (int seed = FIRST; seed < FIRST + SCHEDULES; seed++) {
            assertThat(new GossipSchedule(this, seed, false).run()).as("with -Dgossip.seed=%d", seed).isEmpty();
        }
    }

    /** Before they compared again when one had left, one run in thirty ended with processes that differ. */
    @Tag("proof")
    @Test
    void theSameWhenMessagesBetweenProcessesWereLost() {
        for (int time = 0; time < TIMES; time++) {
            assertThat(new GossipSchedule(this, LOSSY, true).run()).as("run %d of %d", time, TIMES).isEmpty();
        }
    }
}
