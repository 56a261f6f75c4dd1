package lnhub.protocol.channel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import lnhub.protocol.channel.kit.SignerMode;
import lnhub.protocol.channel.simulation.Simulation.Situation;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/**
 * Seeded schedules of faults. {@code -Dsimulation.schedules=N} runs N of them; a failing one prints the command that
 * replays it alone, with a trace.
 */
class SimulationTest {
    private static final int DEFAULT_SCHEDULES = 200;
    private static final int FEW_SCHEDULES = 100;

    @Test
    void survivesEverySchedule() {
        String seed = System.getProperty("simulation.seed", "");
        if (!seed.isBlank()) {
            run(Long.parseLong(seed.strip()), true);
            return;
        }
        int schedules = Integer.getInteger("simulation.schedules", DEFAULT_SCHEDULES);
        Map<Situation, Integer> reached = new ConcurrentSkipListMap<>();
        List<int[]> counts = Seeds.run(0, schedules, number -> {
            Simulation simulation = run(number, false);
            simulation.reached.forEach(situation -> reached.merge(situation, 1, Integer::sum));
            return new int[] {simulation.payments.size(),
                simulation.nodes.stream().mapToInt(node -> node.history.size()).sum(),
                simulation.nodes.stream().mapToInt(SimulationTest::forwardsFromZeroFee).sum()};
        });
        int payments = counts.stream().mapToInt(count -> count[0]).sum();
        int forwards = counts.stream().mapToInt(count -> count[1]).sum();
        int zeroFee = counts.stream().mapToInt(count -> count[2]).sum();
        System.out.println(schedules + " schedules: " + payments + " payments, " + forwards + " forwards paid, "
                + zeroFee + " from zero-fee channels; schedules with " + reached);
        // Schedules in which nothing gets through test little; a few of them may.
        assertThat(forwards).isGreaterThanOrEqualTo((schedules - FEW_SCHEDULES) / 3);
        assertThat(zeroFee).isGreaterThanOrEqualTo((schedules - FEW_SCHEDULES) / 10);
        assertThat(Situation.values()).allSatisfy(situation -> assertThat(reached.getOrDefault(situation, 0))
                .as("schedules with " + situation).isGreaterThanOrEqualTo((schedules - FEW_SCHEDULES) / 20));
    }

    private static int forwardsFromZeroFee(SimNode node) {
        return (int) node.history.values().stream()
                .filter(forward -> node.edges.get(forward.incoming()).format() == CommitmentFormat.ZERO_FEE).count();
    }

    private static Simulation run(long seed, boolean printing) {
        Simulation simulation = new Simulation(new Schedule(seed, printing), Fault.NONE);
        try {
            simulation.signWith(SignerMode.of(seed));
            simulation.run();
            return simulation;
        } catch (AssertionError | RuntimeException broken) {
            throw new AssertionError(broken.getMessage() + "\nreplay: mvn -pl protocol test -Dtest=SimulationTest"
                    + " -Dsimulation.seed=" + seed, broken);
        }
    }
}
