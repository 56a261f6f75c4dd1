package lnhub.protocol.channel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import lnhub.protocol.channel.kit.SignerMode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Seeded schedules of a channel that splices. A seed that fails is replayed with {@code -Dsimulation.seed=S}. */
class SpliceSimulationTest {
    /** A fault that needs more seeds than this to show is one that the simulation is too weak for. */
    private static final int SEEDS_FOR_A_FAULT = 600;

    @Test
    void honestEndsLoseNothing() {
        String seed = System.getProperty("simulation.seed", "");
        if (!seed.isBlank()) {
            run(Long.parseLong(seed.strip()), SpliceFault.NONE, true);
            return;
        }
        int schedules = Integer.getInteger("simulation.schedules", 200);
        Map<String, Long> seen = Seeds.run(0, schedules, number -> run(number, SpliceFault.NONE, false)).stream()
                .flatMap(Set::stream).collect(Collectors.groupingBy(each -> each, TreeMap::new, Collectors.counting()));
        System.out.println(schedules + " schedules with splices: " + seen);

        assertThat(seen).containsKeys("A splices in", "A splices out", "B splices in", "B splices out",
                "mutual close", "force close during a splice", "reorganisation of a splice",
                "deep reorganisation of a splice", "breach of the funding", "breach of the parent",
                "breach of the latest candidate", "breach of a replaced candidate",
                "breach with unexplained outputs", "a repeated txid is refused",
                "an answer is lost after TxSignatures", "an answer is lost after CommitmentSigned");
        for (String step : List.of("Requested", "Proposed", "Building", "NEGOTIATED", "COMMITTED", "SIGNED")) {
            assertThat(seen).containsKeys("crash at " + step, "disconnect at " + step);
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void aPlantedFaultIsCaught(SpliceFault fault) {
        Optional<Seeds.Failure> caught = Seeds.firstFailure(0, SEEDS_FOR_A_FAULT, seed -> run(seed, fault, false));

        assertThat(caught).isPresent();
        System.out.println(fault + " is caught by seed " + caught.get().seed() + ": "
                + caught.get().message().lines().findFirst().orElse(""));
        assertThat(run(caught.get().seed(), SpliceFault.NONE, false)).as("the same seed without it").isNotEmpty();
    }

    private static Set<String> run(long seed, SpliceFault fault, boolean printing) {
        SpliceSimulation simulation = new SpliceSimulation(new Schedule(seed, printing), fault);
        try {
            simulation.signWith(fault == SpliceFault.NONE ? SignerMode.of(seed) : SignerMode.NONE);
            simulation.run();
            return simulation.seen;
        } catch (AssertionError | RuntimeException broken) {
            throw new AssertionError(broken.getMessage()
                    + "\nreplay: mvn -pl protocol test -Dtest=SpliceSimulationTest -Dsimulation.seed=" + seed, broken);
        }
    }
}
