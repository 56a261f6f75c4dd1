package lnhub.node.bitcoind;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import lnhub.actors.chain.ChainException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The first answers of the chain, without which a node does not start. One that is busy (starting up, catching up) is
 * waited for as long as it takes, saying so; one that does not answer, for a while; any other refusal is final.
 */
public final class BitcoindStartup {
    private static final Logger LOG = LoggerFactory.getLogger(BitcoindStartup.class);

    private final Duration unreachableAtMost;
    private final Duration pause;
    private final LongSupplier nanos;
    private String said = "";

    /** @param unreachableAtMost how long nobody may answer. @param pause between two questions */
    public BitcoindStartup(Duration unreachableAtMost, Duration pause) {
        this(unreachableAtMost, pause, System::nanoTime);
    }

    BitcoindStartup(Duration unreachableAtMost, Duration pause, LongSupplier nanos) {
        this.unreachableAtMost = unreachableAtMost;
        this.pause = pause;
        this.nanos = nanos;
    }

    /** @throws ChainException when the chain cannot be used, or nobody answers for too long */
    public <T> T await(Supplier<CompletionStage<T>> question) throws InterruptedException {
        return await(question, Optional::empty);
    }

    /**
     * The same, where an answer may be known from before: that will do when the chain stays busy.
     *
     * @throws ChainException when the chain cannot be used, or nobody answers for too long
     */
    public <T> T await(Supplier<CompletionStage<T>> question, Supplier<Optional<T>> before)
            throws InterruptedException {
        long began = nanos.getAsLong();
        long unreachableSince = began;
        while (true) {
            try {
                return answer(question.get().toCompletableFuture());
            } catch (ExecutionException failed) {
                if (!(failed.getCause() instanceof ChainException refused)) {
                    throw new IllegalStateException("the chain could not be asked", failed.getCause());
                }
                switch (refused.kind()) {
                    case BUSY -> {
                        unreachableSince = nanos.getAsLong();
                        Optional<T> known = unreachableSince - began > unreachableAtMost.toNanos() ? before.get()
                                : Optional.empty();
                        if (known.isPresent()) {
                            LOG.warn("going on with what the chain said before the last stop: {}",
                                    refused.getMessage());
                            return known.get();
                        }
                    }
                    case UNREACHABLE -> {
                        if (nanos.getAsLong() - unreachableSince > unreachableAtMost.toNanos()) {
                            throw refused;
                        }
                    }
                    default -> throw refused;
                }
                say(refused.getMessage());
                Thread.sleep(pause);
            }
        }
    }

    /** A question may take thirty calls, and each of them has a timeout of its own. */
    private <T> T answer(Future<T> asked) throws InterruptedException, ExecutionException {
        try {
            return asked.get(unreachableAtMost.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException slow) {
            say("bitcoind answers slowly");
            return asked.get();
        }
    }

    private void say(String message) {
        if (!message.equals(said)) {
            LOG.warn("waiting for the chain: {}", message);
            said = message;
        }
    }
}
