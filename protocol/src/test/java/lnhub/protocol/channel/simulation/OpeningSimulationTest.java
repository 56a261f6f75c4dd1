package lnhub.protocol.channel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Unfunded;
import lnhub.protocol.channel.kit.ChainFault;
import lnhub.protocol.channel.kit.SignerMode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Seeded schedules of opening a channel. A seed that fails is replayed with {@code -Dsimulation.seed=S}. */
class OpeningSimulationTest {
    private static final int DEFAULT_SCHEDULES = 200;
    /** As long as so many schedules without a chain takes one of these. */
    private static final int TIMES_AS_LONG = 4;
    private static final int MOST_WITH_A_FAULT = 200;

    @Test
    void anOpeningEndsAsItsOperatorWasTold() {
        String seed = System.getProperty("simulation.seed", "");
        if (!seed.isBlank()) {
            run(Long.parseLong(seed.strip()), true);
            return;
        }
        int schedules = Math.max(1, Integer.getInteger("simulation.schedules", DEFAULT_SCHEDULES) / TIMES_AS_LONG);
        Map<String, Long> ends = Seeds.run(0, schedules, number -> run(number, false)).stream().flatMap(List::stream)
                .collect(Collectors.groupingBy(end -> end, TreeMap::new, Collectors.counting()));
        System.out.println(schedules + " schedules of opening: " + ends);
        if (schedules >= DEFAULT_SCHEDULES / TIMES_AS_LONG) {
            assertThat(ends).containsKeys("ANCHORS open", "ANCHORS closed on chain", "ZERO_FEE open",
                    "ZERO_FEE closed on chain", "given up once signed", "given up before");
        }
    }

    @ParameterizedTest
    @CsvSource({"FORGETS_FUNDING, 3000031, nothing is pending for ever",
        "OPENS_ANYWAY, 3000000, who is told no has a no"})
    void aPlantedFaultIsNoticed(ChainFault fault, long knownSeed, String invariant) {
        Seeds.Failure noticed = Seeds.firstFailure(knownSeed, MOST_WITH_A_FAULT,
                seed -> new OpeningSimulation(new Schedule(seed, false), fault).run())
                .orElseThrow(() -> new AssertionError(fault + " is not noticed"));
        System.out.println(fault + " is noticed by seed " + noticed.seed() + ": " + noticed.message());
        assertThat(noticed.message()).startsWith(invariant);
        // The same schedule holds without the fault.
        run(noticed.seed(), false);
    }

    /** @return what has become of each attempt */
    private static List<String> run(long seed, boolean printing) {
        OpeningSimulation simulation = new OpeningSimulation(new Schedule(seed, printing), ChainFault.NONE);
        try {
            simulation.signWith(SignerMode.of(seed));
            simulation.run();
            return simulation.openings.stream().map(OpeningSimulationTest::end).toList();
        } catch (AssertionError | RuntimeException broken) {
            throw new AssertionError(broken.getMessage()
                    + "\nreplay: mvn -pl protocol test -Dtest=OpeningSimulationTest -Dsimulation.seed=" + seed, broken);
        }
    }

    private static String end(SimOpening opening) {
        return switch (opening.alice.end.state()) {
            case Live open -> opening.format + " open";
            case Closed closed -> opening.height().isPresent() ? opening.format + " closed on chain"
                    : "given up once signed";
            case Unfunded never -> "given up before";
        };
    }
}
