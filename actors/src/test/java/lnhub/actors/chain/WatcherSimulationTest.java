package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import lnhub.protocol.channel.Command;
import org.junit.jupiter.api.Test;

/** Seeded schedules of a watcher and a channel. A seed that fails is replayed with {@code -Dsimulation.seed=S}. */
class WatcherSimulationTest {
    private static final int DEFAULT_SCHEDULES = 200;
    /** They are short, and what they look for is rare. */
    private static final int TIMES_AS_MANY = 5;

    private final SteppedActor<ChainWatcher.Message> watcher = new SteppedActor<>();

    @Test
    void aChannelLearnsWhatTheChainHasAndNoHeightBeforeItsSpends() {
        String seed = System.getProperty("simulation.seed", "");
        LongStream seeds = !seed.isEmpty() ? LongStream.of(Long.parseLong(seed))
                : LongStream.range(0, TIMES_AS_MANY * Long.getLong("simulation.schedules", DEFAULT_SCHEDULES));

        seeds.forEach(each -> run(each, command -> false));
    }

    /** Few schedules come to it. Whoever changes the schedules has to find such seeds anew. */
    @Test
    void answersFromABranchThatTheFollowerNeverSeesAreNotBelieved() {
        LongStream.of(349, 15349, 16977, 48883).forEach(seed -> run(seed, command -> false));
    }

    /** As rare: it fails unless {@link Inquiry} has blocks compared again after some were found to be gone. */
    @Test
    void blocksAreComparedAgainAfterSomeWereGone() {
        run(20107, command -> false);
    }

    @Test
    void aSpendThatIsNotToldIsNoticed() {
        assertNoticed(command -> command instanceof Command.OutputSpent spent
                && !spent.output().equals(SimBranch.FUNDING), "a height before a spend");
    }

    @Test
    void aSecondStageThatIsNotToldIsNoticed() {
        assertNoticed(command -> command instanceof Command.OutputSpent spent
                && spent.output().equals(SimBranch.SECOND_STAGE), "other facts than the chain");
    }

    @Test
    void blocksThatAreHeldBackForEverAreNoticed() {
        assertNoticed(Command.NewBlock.class::isInstance, "does not know the height");
    }

    private void assertNoticed(Predicate<Command> lost, String complaint) {
        assertThatThrownBy(() -> LongStream.range(0, DEFAULT_SCHEDULES).forEach(seed -> run(seed, lost)))
                .hasMessageContainingAll(complaint, "-Dsimulation.seed=", "channel hears");
    }

    private void run(long seed, Predicate<Command> lost) {
        WatcherSchedule schedule = WatcherSchedule.of(seed);
        Optional<String> broken = new WatcherSimulation(watcher, lost).run(schedule);
        if (broken.isPresent()) {
            WatcherSchedule least = schedule.shrunk(less -> new WatcherSimulation(watcher, lost).run(less).isPresent());
            WatcherSimulation again = new WatcherSimulation(watcher, lost);
            String end = again.run(least).orElseThrow();
            throw new AssertionError(broken.get() + "\nreplay: mvn -pl actors -am test -Dtest=WatcherSimulationTest"
                    + " -Dsurefire.failIfNoSpecifiedTests=false -Dsimulation.seed=" + seed
                    + "\nwithout needless steps:\n" + again.trace + "\n" + end);
        }
    }
}
