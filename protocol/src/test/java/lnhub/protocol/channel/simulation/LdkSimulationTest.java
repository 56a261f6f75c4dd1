package lnhub.protocol.channel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Seeded schedules beside a peer with the rules of LDK. Seeds are replayed with {@code -Dsimulation.seed=S}. */
class LdkSimulationTest {
    private static final int DEFAULT_SCHEDULES = 600;
    /** As long as so many schedules of {@link SimulationTest} takes one beside LDK. */
    private static final int TIMES_AS_LONG = 10;
    private static final int MOST_SCHEDULES = 200;

    @Test
    void noChannelIsClosedForWhatTheHubSays() {
        String seed = System.getProperty("simulation.seed", "");
        if (!seed.isBlank()) {
            run(Long.parseLong(seed.strip()), true);
            return;
        }
        int schedules = Math.max(1, Integer.getInteger("simulation.schedules", DEFAULT_SCHEDULES) / TIMES_AS_LONG);
        long paid = Seeds.run(0, schedules, number -> run(number, false)).stream().mapToLong(Long::longValue).sum();
        System.out.println(schedules + " schedules beside LDK: " + paid + " payments");
        assertThat(paid).isGreaterThan(schedules);
    }

    private static long run(long seed, boolean printing) {
        try {
            return new LdkSimulation(new Schedule(seed, printing), Fault.NONE).run();
        } catch (AssertionError | RuntimeException broken) {
            throw new AssertionError(broken.getMessage() + "\nreplay: mvn -pl protocol test -Dtest=LdkSimulationTest"
                    + " -Dsimulation.seed=" + seed, broken);
        }
    }

    @Test
    void whoKeepsToTheBoltsAloneIsNoticed() {
        Optional<Seeds.Failure> noticed = Seeds.firstFailure(0, MOST_SCHEDULES, number ->
                new LdkSimulation(new Schedule(number, false), Fault.BOLTS_ALONE).run());
        assertThat(noticed).as("BOLTS_ALONE within " + MOST_SCHEDULES + " schedules").isPresent();
        assertThat(noticed.get().message()).contains("LDK closes");
        System.out.println("BOLTS_ALONE is noticed by schedule " + noticed.get().seed() + ": "
                + noticed.get().message());
    }
}
