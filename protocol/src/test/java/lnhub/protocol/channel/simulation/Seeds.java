package lnhub.protocol.channel.simulation;

import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/** Runs of consecutive seeds, on all cores: each is a world of its own. */
public final class Seeds {
    private static final int AT_ONCE = Runtime.getRuntime().availableProcessors();

    private Seeds() {
    }

    private record Outcome<T>(T result, Throwable failure) {
    }

    /** What each run gives, in the order of their seeds. The first one that fails, by that order, is thrown. */
    public static <T> List<T> run(long first, int count, LongFunction<T> run) {
        List<Outcome<T>> outcomes = LongStream.range(first, first + count).parallel()
                .mapToObj(seed -> outcome(run, seed)).toList();
        for (Outcome<T> outcome : outcomes) {
            if (outcome.failure() instanceof AssertionError broken) {
                throw broken;
            } else if (outcome.failure() instanceof RuntimeException broken) {
                throw broken;
            }
        }
        return outcomes.stream().map(Outcome::result).toList();
    }

    /** A run that failed, and how. */
    public record Failure(long seed, String message) {
    }

    /** The first run that fails, by the order of their seeds; it runs a few more than are needed. */
    public static Optional<Failure> firstFailure(long first, int most, LongConsumer run) {
        for (long from = first; from < first + most; from += AT_ONCE) {
            Optional<Failure> failed = LongStream.range(from, Math.min(from + AT_ONCE, first + most)).parallel()
                    .mapToObj(seed -> failure(run, seed)).flatMap(Optional::stream).findFirst();
            if (failed.isPresent()) {
                return failed;
            }
        }
        return Optional.empty();
    }

    /** Only what a check has found counts: a run that breaks down otherwise has noticed nothing. */
    private static Optional<Failure> failure(LongConsumer run, long seed) {
        try {
            run.accept(seed);
            return Optional.empty();
        } catch (AssertionError broken) {
            return Optional.of(new Failure(seed, String.valueOf(broken.getMessage())));
        }
    }

    private static <T> Outcome<T> outcome(LongFunction<T> run, long seed) {
        try {
            return new Outcome<>(run.apply(seed), null);
        } catch (AssertionError | RuntimeException broken) {
            return new Outcome<>(null, broken);
        }
    }
}
