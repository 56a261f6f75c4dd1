package lnhub.protocol.channel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.LongConsumer;
import lnhub.protocol.channel.kit.SignerMode;
import lnhub.protocol.channel.scenarios.RandomScenarios;
import lnhub.protocol.channel.scenarios.ScenarioRun;
import lnhub.protocol.channel.scenarios.SweepChecks;
import lnhub.protocol.channel.scenarios.SweepFault;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

/** The promise of ops/guide/sweeper.md in seeded scenarios. One is replayed with {@code -Dsimulation.seed=S}. */
class SweepSimulationTest {
    /** The promise is made for channels whose commitments the wallet can pay for. */
    private static final List<CommitmentFormat> FORMATS =
            CommitmentFormat.ALL.stream().filter(CommitmentFormat::allowsCpfp).toList();
    private static final int INSIDE = 2_000;
    private static final int OUTSIDE = 500;
    private static final int IN_CI = 100;
    private static final int QUICK = 6;
    /** So many are tried from the known seed on, where a change of the scenarios has made it miss. */
    private static final int SEARCHED = 200;

    @ParameterizedTest
    @FieldSource("FORMATS")
    void aFewSeeds(CommitmentFormat format) {
        Long seed = Long.getLong("simulation.seed");
        if (seed == null) {
            run(0, QUICK, inside(format));
        } else {
            run(seed, 1, seed < INSIDE ? inside(format) : outside(format));
        }
    }

    @ParameterizedTest
    @FieldSource("FORMATS")
    @Tag("ci")
    void thePromiseHoldsInsideItsBounds(CommitmentFormat format) {
        run(QUICK, IN_CI - QUICK, inside(format));
    }

    @ParameterizedTest
    @FieldSource("FORMATS")
    @Tag("proof")
    void thePromiseHoldsForAllFixedSeeds(CommitmentFormat format) {
        run(IN_CI, INSIDE - IN_CI, inside(format));
    }

    @ParameterizedTest
    @FieldSource("FORMATS")
    @Tag("proof")
    void budgetsAndRevokedStatesHoldOutsideTheBounds(CommitmentFormat format) {
        run(INSIDE, OUTSIDE, outside(format));
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"NO_DEADLINES, 1, promise 1", "LATE_DEADLINES, 1, promise 1", "NO_CPFP, 0, promise 1",
        "OVERESTIMATES, 1, promise 3", "KEEPS_LIST, 1, promise 4"})
    void aPlantedFaultBreaksThePromise(SweepFault fault, long knownSeed, String broken) {
        Seeds.Failure noticed = Seeds.firstFailure(knownSeed, SEARCHED, seed ->
                inside(seed, CommitmentFormat.ANCHORS, fault)).orElseThrow();

        System.out.println(fault + " is noticed by seed " + noticed.seed());
        assertThat(noticed.message()).contains(broken);
        inside(noticed.seed(), CommitmentFormat.ANCHORS, SweepFault.NONE);
    }

    private static LongConsumer inside(CommitmentFormat format) {
        return seed -> inside(seed, format, SweepFault.NONE);
    }

    private static void inside(long seed, CommitmentFormat format, SweepFault fault) {
        RandomScenarios drawn = RandomScenarios.inside(seed, format);
        SignerMode mode = fault == SweepFault.NONE ? SignerMode.of(seed) : SignerMode.NONE;
        new SweepChecks(ScenarioRun.of(drawn.scenario().signedWith(mode), fault)).always().promise(drawn.rate);
    }

    private static LongConsumer outside(CommitmentFormat format) {
        return seed -> new SweepChecks(ScenarioRun.of(RandomScenarios.outside(seed, format).scenario()
                .outsideBounds().signedWith(SignerMode.of(seed)), SweepFault.NONE)).always();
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
