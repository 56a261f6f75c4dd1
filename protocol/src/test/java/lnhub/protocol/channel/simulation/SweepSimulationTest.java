package lnhub.protocol.channel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.LongConsumer;
import lnhub.protocol.channel.scenarios.RandomScenarios;
import lnhub.protocol.channel.scenarios.ScenarioRun;
import lnhub.protocol.channel.scenarios.SweepChecks;
import lnhub.protocol.channel.scenarios.SweepFault;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The promise of ops/guide/sweeper.md in seeded scenarios. One is replayed with {@code -Dsimulation.seed=S}. */
class SweepSimulationTest {
    private static final int INSIDE = 2_000;
    private static final int OUTSIDE = 500;
    private static final int IN_CI = 100;
    private static final int QUICK = 6;
    /** So many are tried from the known seed on, where a change of the scenarios has made it miss. */
    private static final int SEARCHED = 200;

    @Test
    void aFewSeeds() {
        Long seed = Long.getLong("simulation.seed");
        if (seed == null) {
            run(0, QUICK, SweepSimulationTest::inside);
        } else {
            run(seed, 1, seed < INSIDE ? SweepSimulationTest::inside : SweepSimulationTest::outside);
        }
    }

    @Test
    @Tag("ci")
    void thePromiseHoldsInsideItsBounds() {
        run(QUICK, IN_CI - QUICK, SweepSimulationTest::inside);
    }

    @Test
    @Tag("proof")
    void thePromiseHoldsForAllFixedSeeds() {
        run(IN_CI, INSIDE - IN_CI, SweepSimulationTest::inside);
    }

    @Test
    @Tag("proof")
    void budgetsAndRevokedStatesHoldOutsideTheBounds() {
        run(INSIDE, OUTSIDE, SweepSimulationTest::outside);
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"NO_DEADLINES, 1, promise 1", "LATE_DEADLINES, 1, promise 1", "NO_CPFP, 0, promise 1",
        "OVERESTIMATES, 1, promise 3", "KEEPS_LIST, 1, promise 4"})
    void aPlantedFaultBreaksThePromise(SweepFault fault, long knownSeed, String broken) {
        Seeds.Failure noticed = Seeds.firstFailure(knownSeed, SEARCHED, seed -> inside(seed, fault)).orElseThrow();

        System.out.println(fault + " is noticed by seed " + noticed.seed());
        assertThat(noticed.message()).contains(broken);
        inside(noticed.seed());
    }

    private static void inside(long seed) {
        inside(seed, SweepFault.NONE);
    }

    private static void inside(long seed, SweepFault fault) {
        RandomScenarios drawn = RandomScenarios.inside(seed);
        new SweepChecks(ScenarioRun.of(drawn.scenario(), fault)).always().promise(drawn.rate);
    }

    private static void outside(long seed) {
        new SweepChecks(ScenarioRun.of(RandomScenarios.outside(seed).scenario(), SweepFault.NONE)).always();
    }

    private static void run(long first, int count, LongConsumer check) {
        Seeds.run(first, count, seed -> {
            try {
                check.accept(seed);
                return seed;
            } catch (AssertionError | RuntimeException broken) {
                throw new AssertionError(broken.getMessage() + "\nreplay: mvn -pl protocol test"
                        + " -Dtest=SweepSimulationTest -Dscenario.trace=true -Dsimulation.seed=" + seed, broken);
            }
        });
    }
}
