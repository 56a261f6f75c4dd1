package lnhub.protocol.channel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Closed;
import org.junit.jupiter.api.Test;

/** Seeded schedules with a chain and an adversary. A seed that fails is replayed with {@code -Dsimulation.seed=S}. */
class ChainSimulationTest {
    private static final int DEFAULT_SCHEDULES = 200;
    /** As long as so many schedules without a chain takes one with it. */
    private static final int TIMES_AS_LONG = 10;

    @Test
    void honestNodesLoseNothing() {
        String seed = System.getProperty("simulation.seed", "");
        if (!seed.isBlank()) {
            run(Long.parseLong(seed.strip()), true);
            return;
        }
        int schedules = Math.max(1, Integer.getInteger("simulation.schedules", DEFAULT_SCHEDULES) / TIMES_AS_LONG);
        long closed = Seeds.run(0, schedules, number -> run(number, false).nodes.stream()
                .flatMap(node -> node.entities.values().stream())
                .filter(entity -> entity.state instanceof Closed).count()).stream().mapToLong(count -> count).sum();
        System.out.println(schedules + " schedules on chain: " + closed + " channel ends closed");
        assertThat(closed).isGreaterThan(schedules / 2);
    }

    private static ChainSimulation run(long seed, boolean printing) {
        ChainSimulation simulation = new ChainSimulation(new Schedule(seed, printing), SimChainFault.NONE);
        try {
            simulation.run();
            return simulation;
        } catch (AssertionError | RuntimeException broken) {
            throw new AssertionError(simulation.adversary + ", " + simulation.weather + ": " + broken.getMessage()
                    + "\nreplay: mvn -pl protocol test -Dtest=ChainSimulationTest -Dsimulation.seed=" + seed, broken);
        }
    }
}
