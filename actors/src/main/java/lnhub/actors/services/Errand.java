package lnhub.actors.services;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The answer to what spends money after a wait in which no list shows it. Who has stopped waiting finds nothing, and
 * asks again: so cancelling gives up what is not spent yet. The answer still comes, and says which it was.
 */
public final class Errand<T> extends CompletableFuture<T> {
    public static final String GIVEN_UP = "nobody waits for it";

    private static final Logger LOG = LoggerFactory.getLogger(Errand.class);

    private final CompletableFuture<Void> givenUp = new CompletableFuture<>();

    private Errand() {
    }

    public static <T> CompletionStage<T> of(Function<Errand<?>, CompletionStage<T>> work) {
        LOG.debug("a client waits for what spends money");
        Errand<T> errand = new Errand<>();
        work.apply(errand).whenComplete((done, failure) -> {
            if (failure == null) {
                errand.complete(done);
            } else {
                errand.completeExceptionally(failure);
            }
        });
        return errand;
    }

    @Override
    public boolean cancel(boolean interrupt) {
        // Asked first, since giving up may end the work at once.
        boolean unanswered = !isDone();
        givenUp.complete(null);
        if (unanswered) {
            LOG.info("a client has stopped waiting: what it asked for is given up, unless it is paid already");
        }
        return false;
    }

    public boolean isGivenUp() {
        return givenUp.isDone();
    }

    /** On the thread of whoever gives it up, or at once. */
    public void whenGivenUp(Runnable reaction) {
        givenUp.thenRun(reaction);
    }

    /** Right before the wallet is told to pay. */
    public void requireWanted() {
        if (isGivenUp()) {
            throw Refusals.precondition("nothing was paid: " + GIVEN_UP);
        }
    }
}
