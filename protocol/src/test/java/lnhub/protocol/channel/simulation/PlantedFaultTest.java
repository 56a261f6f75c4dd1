package lnhub.protocol.channel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The simulation can fail: it notices each mistake that it is there to notice. */
class PlantedFaultTest {
    /** So many are tried from the known seed on, where a change of the schedules has made it miss. */
    private static final int SCHEDULES = 600;

    /** The invariant that is broken first, where it can only be one. */
    private static final Map<Fault, String> NOTICED_BY = new EnumMap<>(Map.of(
            Fault.EFFECTS_FIRST, "durable before binding",
            Fault.EARLY_FAILURE, "fail only when dead",
            Fault.UNREPORTED_REVOCATION, "the signer learns each revocation",
            Fault.UNREPORTED_SUCCESSOR, "revoke only with a valid successor",
            Fault.SECOND_VERSION, "one version of each commitment"));

    /** A schedule that notices it; none is a seed of {@link SimulationTest}. */
    private static long knownSeed(Fault fault) {
        return switch (fault) {
            case EFFECTS_FIRST, SKIPPED_RESEND -> 1_000_000;
            case EARLY_FAILURE, SWAPPED_RESEND, FORGOTTEN_PREIMAGE -> 1_000_004;
            case NO_FENCE -> 1_000_009;
            case UNREPORTED_REVOCATION, UNREPORTED_SUCCESSOR, SECOND_VERSION -> 1_000_000;
            case FORGOTTEN_OFFERS -> 1_000_020;
            case UNRECORDED_CONNECTION -> 1_000_059;
            case UNRECORDED_REFUSAL -> 1_000_065;
            case EARLY_ACKNOWLEDGEMENT -> 1_000_283;
            case FORGOTTEN_HISTORY -> 1_000_296;
            case DELETED_FENCE -> 1_000_400;
            case NONE, TRUSTED_DATABASE, BOLTS_ALONE -> throw new IllegalArgumentException("not planted here");
        };
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = {"NONE", "TRUSTED_DATABASE", "BOLTS_ALONE"})
    void isNoticed(Fault fault) {
        Optional<Seeds.Failure> noticed = Seeds.firstFailure(knownSeed(fault), SCHEDULES,
                seed -> new Simulation(new Schedule(seed, false), fault).run());
        assertThat(noticed).as(fault + " within " + SCHEDULES + " schedules").isPresent();
        String message = noticed.get().message();
        assertThat(message).contains(NOTICED_BY.getOrDefault(fault, ""));
        System.out.println(fault + " is noticed by seed " + noticed.get().seed() + ": " + message);
    }
}
