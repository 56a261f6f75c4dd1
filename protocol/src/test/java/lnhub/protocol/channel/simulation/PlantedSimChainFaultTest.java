package lnhub.protocol.channel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The simulation on a chain can fail: it notices each mistake that it is there to notice. */
@Tag("ci")
class PlantedSimChainFaultTest {
    /** So many are tried from the known seed on, where a change of the schedules has made it miss. */
    private static final int SCHEDULES = 400;

    /** A schedule that notices it; none is a seed of {@link ChainSimulationTest}. */
    private static long knownSeed(SimChainFault fault) {
        return switch (fault) {
            case NO_MINIMUM, UNRECORDED_CLAIM, DEAF, NO_CLAIMS, SKIPPED_BLOCKS -> 2_000_171;
            case ALL_OR_NOTHING -> 2_000_173;
            case NEVER_AGAIN -> 2_000_178;
            case ANY_RATE, UNSEEN_PREIMAGE -> 2_000_185;
            case FORGOTTEN_UNDOING -> 2_000_203;
            case NO_DEPTH -> 2_000_208;
            case NO_RECORDS -> 2_000_286;
            case URGENT_BY_HEIGHT -> 2_000_268;
            case HASTY -> 2_000_444;
            case NONE, FORGETS_LOSS -> throw new IllegalArgumentException("not planted here");
        };
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = {"NONE", "FORGETS_LOSS"})
    void isNoticed(SimChainFault fault) {
        Optional<Seeds.Failure> noticed = Seeds.firstFailure(knownSeed(fault), SCHEDULES,
                seed -> new ChainSimulation(new Schedule(seed, false), fault).run());
        assertThat(noticed).as(fault + " within " + SCHEDULES + " schedules").isPresent();
        // The same schedule against the same adversary in the same weather holds without the fault.
        new ChainSimulation(new Schedule(noticed.get().seed(), false), Fault.NONE, SimChainFault.NONE,
                fault.adversary(), fault.weather()).run();
        String message = noticed.get().message();
        System.out.println(fault + " is noticed by seed " + noticed.get().seed() + ": "
                + message.substring(0, Math.min(120, message.length())));
    }
}
