package lnhub.actors.chain;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What happens in a {@link WatcherSimulation}. Any step is possible at any time, so that any can be left out. */
record WatcherSchedule(List<Step> steps) {
    private static final int PHASES = 7;
    private static final int STEPS_IN_A_PHASE = 6;

    enum Kind {
        MINE(5), FORK(4), OTHER_BRANCH(4), CRASH(1), FAIL(2), RESTART(1), MOVE(1), TICK(2), ASK(8),
        FOLLOW(12), ANSWER(12), SEARCH(8), CHANNEL(12), BURST(4), CLOSE(0), SETTLE(0);

        private final int weight;

        Kind(int weight) {
            this.weight = weight;
        }
    }

    /** @param dice seeds whatever is left to choose */
    record Step(Kind kind, int dice) {
    }

    /** In each phase some kinds stand still: with even chances nothing would ever be late for long. */
    static WatcherSchedule of(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Step> steps = new ArrayList<>();
        // Most faults need a channel that knows something and a watcher that does not, and the next start hides them.
        List<Kind> opening = new ArrayList<>(Collections.nCopies(random.nextInt(3), Kind.MINE));
        opening.addFirst(random.nextBoolean() ? Kind.CLOSE : Kind.MINE);
        opening.addAll(List.of(Kind.TICK, Kind.SETTLE, random.nextInt(4) == 0 ? Kind.MINE : Kind.MOVE, Kind.TICK));
        if (random.nextBoolean()) {
            opening.addAll(List.of(Kind.ASK, random.nextBoolean() ? Kind.SEARCH : Kind.ANSWER));
        }
        opening.add(List.of(Kind.MINE, Kind.FORK, Kind.OTHER_BRANCH, Kind.ASK).get(random.nextInt(4)));
        opening.forEach(kind -> steps.add(new Step(kind, random.nextInt())));
        for (int phase = random.nextInt(1, PHASES); phase > 0; phase--) {
            List<Kind> urn = new ArrayList<>(List.of(Kind.TICK));
            Stream.of(Kind.values()).forEach(kind ->
                    urn.addAll(Collections.nCopies(kind.weight * random.nextInt(3), kind)));
            for (int i = 0; i < STEPS_IN_A_PHASE; i++) {
                steps.add(new Step(urn.get(random.nextInt(urn.size())), random.nextInt()));
            }
        }
        return new WatcherSchedule(steps);
    }

    /** Without the steps that the failure does not need: nobody reads a trace of a thousand lines. */
    WatcherSchedule shrunk(Predicate<WatcherSchedule> fails) {
        WatcherSchedule least = this;
        for (int size = steps.size() / 2; size > 0; size /= 2) {
            for (int from = least.steps.size() - size; from >= 0; from -= size) {
                WatcherSchedule less = new WatcherSchedule(new ArrayList<>(least.steps));
                less.steps.subList(from, from + size).clear();
                least = fails.test(less) ? less : least;
            }
        }
        return least == this ? this : least.shrunk(fails);
    }
}
