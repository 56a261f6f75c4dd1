package lnhub.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who gives way. */
class StrangersMemoryTest {

    private final List<Holder> gone = new ArrayList<>();
    private long now;
    /** Ten bytes are sure for everybody. */
    private final StrangersMemory memory = new StrangersMemory(1_000, 100, () -> now);

    private final class Holder {
        private long bytes;
        private long moved;
        private final StrangersMemory.Share share = memory.open(() -> bytes, () -> moved, () -> gone.add(this));

        Holder holds(long held) {
            bytes = held;
            share.count();
            return this;
        }
    }

    private void pass(int seconds) {
        now += Duration.ofSeconds(seconds).toNanos();
    }

    @Test
    void ofThoseWhoCameTogetherTheGreatestGoesAndCountsNoMore() {
        new Holder().holds(300);
        Holder greatest = new Holder().holds(400);
        new Holder().holds(300);
        assertThat(gone).isEmpty();
        new Holder().holds(20);
        greatest.holds(900).share.release();
        assertThat(gone).containsExactly(greatest);
        assertThat(memory.heldBytes()).isEqualTo(620);
    }

    @Test
    void whoReadsMuchOutlastsThoseWhoSitOnLessThoughTheyStir() {
        Holder reader = new Holder().holds(600);
        Holder first = new Holder().holds(200);
        pass(1);
        Holder second = new Holder().holds(200);
        for (int i = 0; i < 10; i++) {
            pass(1);
            first.moved++;
            first.holds(200);
            reader.moved += 600;
            reader.holds(600);
        }
        pass(1);
        new Holder().holds(300);
        assertThat(gone).containsExactly(first, second);
    }

    @Test
    void whoHoldsLittleMayDoSoForLong() {
        new Holder().holds(10);
        pass(1_000);
        Holder greedy = new Holder().holds(995);
        assertThat(gone).containsExactly(greedy);
    }
}
