package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The simulation on a chain can fail: it notices each mistake that it is there to notice. */
class PlantedSimChainFaultTest {
    /** Not a seed of {@link ChainSimulationTest}. */
    private static final long FIRST_SEED = 2_000_170;
    private static final int SCHEDULES = 400;
    /** So many schedules did not notice it when it was last looked for from the first; they are not run each time. */
    private static final Map<SimChainFault, Integer> IN_VAIN = Map.of(SimChainFault.HASTY, 118,
            SimChainFault.SPENT_COIN, 57, SimChainFault.ANY_RATE, 15, SimChainFault.KEEPS_COINS, 33,
            SimChainFault.URGENT_BY_HEIGHT, 43, SimChainFault.FORGOTTEN_UNDOING, 18);

    @ParameterizedTest
    @EnumSource(names = {"FORGOTTEN_UNDOING", "NO_DEPTH", "UNRECORDED_CLAIM", "COIN_FOR_EACH", "ALL_OR_NOTHING",
        "URGENT_BY_HEIGHT"})
    void isNoticedSoon(SimChainFault fault) {
        isNoticed(fault);
    }

    @Tag("proof")
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE,
            names = {"NONE", "FORGOTTEN_UNDOING", "NO_DEPTH", "UNRECORDED_CLAIM", "COIN_FOR_EACH", "ALL_OR_NOTHING",
                "URGENT_BY_HEIGHT", "FORGETS_LOSS"})
    void isNoticedInTheEnd(SimChainFault fault) {
        isNoticed(fault);
    }

    private static void isNoticed(SimChainFault fault) {
        Optional<Seeds.Failure> noticed = Seeds.firstFailure(FIRST_SEED + IN_VAIN.getOrDefault(fault, 0), SCHEDULES,
                seed -> new ChainSimulation(new Schedule(seed, false), fault).run());
        assertThat(noticed).as(fault + " within " + SCHEDULES + " schedules").isPresent();
        // The same schedule against the same adversary in the same weather holds without the fault.
        new ChainSimulation(new Schedule(noticed.get().seed(), false), Fault.NONE, SimChainFault.NONE,
                fault.adversary(), fault.weather()).run();
        String message = noticed.get().message();
        System.out.println(fault + " is noticed by schedule " + (noticed.get().seed() - FIRST_SEED + 1) + ": "
                + message.substring(0, Math.min(120, message.length())));
    }
}
