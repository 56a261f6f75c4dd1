package lnhub.protocol.channel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The schedules of {@link SimulationTest} with somebody outside each node who decides what it forwards. */
class HoldingSimulationTest {
    private static final int SCHEDULES = 200;
    /** Not a seed of other tests. */
    private static final long FIRST_SEED = 5_000_000;

    /** In the end there is a minute without disturbance: what was asked or answered in vain is asked again. */
    private static final class Held extends Simulation {
        Held(long seed) {
            super(new Schedule(seed, false), Fault.NONE);
            nodes.forEach(node -> node.holding = true);
        }

        @Override
        void conclude(Quiescence quiescence) {
            for (int i = 0; i < 12; i++) {
                nodes.forEach(node -> node.keys.nowMs += 5_000);
                quiescence.reach();
            }
            super.conclude(quiescence);
        }
    }

    @Test
    void nothingIsLostOrForwardedTwice() {
        List<Integer> forwards = Seeds.run(FIRST_SEED, SCHEDULES, seed -> {
            Simulation simulation = new Held(seed);
            try {
                simulation.run();
            } catch (AssertionError broken) {
                throw new AssertionError("seed " + seed + ": " + broken.getMessage(), broken);
            }
            return simulation.nodes.stream().mapToInt(node -> node.history.size()).sum();
        });
        assertThat(forwards.stream().mapToInt(Integer::intValue).sum()).isGreaterThan(SCHEDULES / 10);
    }
}
