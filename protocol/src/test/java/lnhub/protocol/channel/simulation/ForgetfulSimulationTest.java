package lnhub.protocol.channel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/** Seeded schedules in which a database loses its last records. Seeds are replayed with {@code -Dsimulation.seed=S}. */
class ForgetfulSimulationTest {
    private static final int DEFAULT_SCHEDULES = 200;
    /** As long as so many schedules without a chain takes one with it. */
    private static final int TIMES_AS_LONG = 10;
    private static final int MOST_SCHEDULES = 400;
    private static final long SEED_FOR_TRUSTED_DATABASE = 109;
    private static final long SEED_FOR_FORGETS_LOSS = 20;

    @Test
    void nothingIsPaidTwiceAndNoOldStatePublished() {
        String seed = System.getProperty("simulation.seed", "");
        if (!seed.isBlank()) {
            new ForgetfulSimulation(new Schedule(Long.parseLong(seed.strip()), true), Fault.NONE).run();
            return;
        }
        int schedules = Math.max(1, Integer.getInteger("simulation.schedules", DEFAULT_SCHEDULES) / TIMES_AS_LONG);
        Queue<CommitmentFormat> forced = new ConcurrentLinkedQueue<>();
        Optional<Seeds.Failure> failure = Seeds.firstFailure(0, schedules, number -> {
            ForgetfulSimulation simulation = new ForgetfulSimulation(new Schedule(number, false), Fault.NONE);
            simulation.run();
            forced.addAll(simulation.forceClosed());
        });
        assertThat(failure).as("replay: mvn -pl protocol test -Dtest=ForgetfulSimulationTest -Dsimulation.seed=S")
                .isEmpty();
        assertThat(forced).filteredOn(CommitmentFormat.ZERO_FEE::equals).as("force closes of zero-fee channels")
                .hasSizeGreaterThanOrEqualTo(schedules / 5);
    }

    @Test
    void whoTrustsItsDatabaseIsNoticed() {
        Optional<Seeds.Failure> noticed = Seeds.firstFailure(SEED_FOR_TRUSTED_DATABASE, MOST_SCHEDULES, number ->
                new ForgetfulSimulation(new Schedule(number, false), Fault.TRUSTED_DATABASE).run());
        assertThat(noticed).as("TRUSTED_DATABASE within " + MOST_SCHEDULES + " schedules").isPresent();
        System.out.println("TRUSTED_DATABASE is noticed by seed " + noticed.get().seed());
        assertThat(noticed.get().message()).contains("never publish a revoked commitment", "the peer sent an error");
        new ForgetfulSimulation(new Schedule(noticed.get().seed(), false), Fault.NONE).run();
    }

    @Test
    void whoForgetsItsLossWithTheBlockThatShowedItIsNoticed() {
        Optional<Seeds.Failure> noticed = Seeds.firstFailure(SEED_FOR_FORGETS_LOSS, MOST_SCHEDULES, number ->
                new ForgetfulSimulation(new Schedule(number, false), Fault.NONE, SimChainFault.FORGETS_LOSS).run());
        assertThat(noticed).as("FORGETS_LOSS within " + MOST_SCHEDULES + " schedules").isPresent();
        System.out.println("FORGETS_LOSS is noticed by seed " + noticed.get().seed());
        assertThat(noticed.get().message()).contains("never publish a revoked commitment");
    }
}
