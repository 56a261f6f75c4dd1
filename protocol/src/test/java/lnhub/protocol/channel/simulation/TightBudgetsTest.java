package lnhub.protocol.channel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.protocol.channel.kit.ChainFault;
import lnhub.protocol.channel.kit.SignerMode;
import lnhub.protocol.channel.kit.TestNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The simulations with signers that have small budgets and stop midway. They refuse approvals and nothing that binds,
 * and every invariant holds. {@code -Dsimulation.seed=S} replays a seed.
 */
@Tag("ci")
class TightBudgetsTest {
    private static final int DEFAULT_SCHEDULES = 200;

    private static Stream<TestNode> run(Simulation simulation) {
        simulation.signWith(SignerMode.TIGHT);
        simulation.run();
        return simulation.nodes.stream().map(node -> node.keys);
    }

    @Test
    void paymentsForwardsAndClosesToAForeignAddress() {
        assertThat(refusals(5, schedule -> run(new Simulation(schedule, Fault.NONE)))).contains(
                "ReserveHtlcs daily-budget", "ReserveHtlcs max-in-flight", "ReserveHtlcs stopped",
                "ApproveDelivery daily-budget");
    }

    @Test
    void openingsWithAPush() {
        assertThat(refusals(10, schedule -> {
            OpeningSimulation simulation = new OpeningSimulation(schedule, ChainFault.NONE);
            simulation.signWith(SignerMode.TIGHT);
            simulation.run();
            return Stream.of(simulation.alice, simulation.bob);
        })).contains("AddChannel daily-budget", "AddChannel stopped");
    }

    @Test
    void splicesToAForeignAddress() {
        assertThat(refusals(20, schedule -> {
            SpliceSimulation simulation = new SpliceSimulation(schedule, SpliceFault.NONE);
            simulation.signWith(SignerMode.TIGHT);
            simulation.run();
            return simulation.channel.sides().stream().map(side -> side.end.node);
        })).contains("AddSplice daily-budget", "AddSplice stopped", "ReserveHtlcs daily-budget");
    }

    /** @param part of the schedules that the simulations without a chain run */
    private static Set<String> refusals(int part, Function<Schedule, Stream<TestNode>> run) {
        Long replayed = Long.getLong("simulation.seed");
        int schedules = Math.max(DEFAULT_SCHEDULES, Integer.getInteger("simulation.schedules", 0)) / part;
        return Seeds.run(replayed == null ? 0 : replayed, replayed == null ? schedules : 1, seed -> {
            try {
                return run.apply(new Schedule(seed, replayed != null)).flatMap(node -> node.validator.stream())
                        .flatMap(signer -> signer.refusals.stream()).toList();
            } catch (AssertionError | RuntimeException broken) {
                throw new AssertionError("seed " + seed + ": " + broken.getMessage(), broken);
            }
        }).stream().flatMap(List::stream).collect(Collectors.toSet());
    }
}
