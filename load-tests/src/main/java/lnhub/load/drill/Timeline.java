package lnhub.load.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import lnhub.load.report.DrillReport.Step;

/** What is seen of an action: by the drill itself, by the hub's peers, and in the logs of its processes. */
final class Timeline {
    private static final double MS = 1e3;
    private static final double NANOS = 1e9;
    /** What of a log is worth telling, and what it means. */
    private static final Map<String, String> SIGNS = Map.of(
            "as UNREACHABLE", "detection: a process is found to be silent",
            "this process goes on without", "decision: the others go on without it",
            "the database does not answer", "the database is missed",
            "the database answers again", "the database is back");

    private final Consumer<String> progress;
    private final List<Watch> watches = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();
    private Instant began = Instant.now();

    /** Something that should hold, and may cease to for a while. */
    private static final class Watch {
        private final BooleanSupplier condition;
        private final String ceases;
        private final String holds;
        private boolean held = true;

        private Watch(BooleanSupplier condition, String ceases, String holds) {
            this.condition = condition;
            this.ceases = ceases;
            this.holds = holds;
        }
    }

    /** @param progress is told each step at once */
    Timeline(Consumer<String> progress) {
        this.progress = progress;
    }

    /** @param condition is looked at again and again, and told of when it ceases to hold and when it holds again */
    void watch(BooleanSupplier condition, String ceases, String holds) {
        watches.add(new Watch(condition, ceases, holds));
    }

    /** The next action. */
    void begin() {
        steps.clear();
        began = Instant.now();
    }

    double seconds() {
        return secondsAt(Instant.now());
    }

    private double secondsAt(Instant when) {
        return Duration.between(began, when).toMillis() / MS;
    }

    void note(String what) {
        Step step = new Step(seconds(), what);
        steps.add(step);
        progress.accept(String.format(Locale.ROOT, "%6.1f s: %s", step.seconds(), what));
    }

    /** One that is over. */
    void silence(Gaps.Silence still) {
        double ago = (System.nanoTime() - still.beganNanos()) / NANOS;
        steps.add(new Step(seconds() - ago, String.format(Locale.ROOT,
                "gaps in payments: %d, of up to %.1f s", still.channels(), still.longestNanos() / NANOS)));
    }

    void look() {
        for (Watch watch : watches) {
            boolean holds = watch.condition.getAsBoolean();
            if (holds != watch.held) {
                watch.held = holds;
                note(holds ? watch.holds : watch.ceases);
            }
        }
    }

    /** In order, with the first sign of each kind that is in one of these logs. */
    List<Step> steps(List<Path> logs) throws IOException {
        List<Step> all = new ArrayList<>(steps);
        for (Map.Entry<String, String> sign : SIGNS.entrySet()) {
            Optional<Instant> first = Optional.empty();
            for (Path log : logs) {
                first = Stream.concat(first.stream(), firstIn(log, sign.getKey()).stream())
                        .min(Comparator.naturalOrder());
            }
            first.ifPresent(when -> all.add(new Step(secondsAt(when), sign.getValue())));
        }
        all.sort(Comparator.comparingDouble(Step::seconds));
        return all;
    }

    private Optional<Instant> firstIn(Path log, String words) throws IOException {
        try (Stream<String> lines = Files.lines(log)) {
            return lines.filter(line -> line.contains(words) && line.matches("[0-9]{4}-[0-9]{2}-.*"))
                    .map(line -> OffsetDateTime.parse(line.substring(0, line.indexOf(' '))).toInstant())
                    .filter(when -> !when.isBefore(began)).findFirst();
        }
    }
}
