package lnhub.protocol.channel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.kit.SignerMode;
import lnhub.protocol.transactions.CommitmentFormat;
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
        List<Outcome> outcomes = Seeds.run(0, schedules, number -> Outcome.of(run(number, false)));
        long closed = outcomes.stream().mapToLong(Outcome::closedEnds).sum();
        Map<CommitmentFormat, Long> forced = outcomes.stream().flatMap(outcome -> outcome.forceClosed().stream())
                .collect(Collectors.groupingBy(format -> format, Collectors.counting()));
        System.out.println(schedules + " schedules on chain: " + closed + " channel ends closed, by force " + forced);
        assertThat(closed).isGreaterThan(schedules / 2);
        assertThat(CommitmentFormat.ALL).allSatisfy(format -> assertThat(forced.getOrDefault(format, 0L))
                .as("force closes of " + format).isGreaterThanOrEqualTo(schedules / 5));
    }

    private record Outcome(long closedEnds, List<CommitmentFormat> forceClosed) {
        static Outcome of(ChainSimulation simulation) {
            return new Outcome(simulation.nodes.stream().flatMap(node -> node.entities.values().stream())
                    .filter(entity -> entity.state instanceof Closed).count(), simulation.forceClosed());
        }
    }

    private static ChainSimulation run(long seed, boolean printing) {
        ChainSimulation simulation = new ChainSimulation(new Schedule(seed, printing), SimChainFault.NONE);
        try {
            simulation.signWith(SignerMode.of(seed));
            simulation.run();
            return simulation;
        } catch (AssertionError | RuntimeException broken) {
            throw new AssertionError(simulation.adversary + ", " + simulation.weather + ": " + broken.getMessage()
                    + "\nreplay: mvn -pl protocol test -Dtest=ChainSimulationTest -Dsimulation.seed=" + seed, broken);
        }
    }
}
