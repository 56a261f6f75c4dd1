package lnhub.node.signer.core;

import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import lnhub.protocol.signer.rules.Rules;
import lnhub.protocol.signer.rules.SignerState;
import lnhub.protocol.signer.rules.Outcome;

/**
 * Runs functions on the signer's state, one at a time and in the order of the calls. Each future fails once this
 * process has lost the lead, and also if its function throws. What depends on a future must not block.
 */
public interface Decisions {

    /** Applies the outcome's rows, and completes when they and all before them are committed. */
    CompletableFuture<Outcome> decide(Function<Rules, Outcome> decision);

    /** Sees what is not committed yet. The query must change nothing, and keep neither argument. */
    <T> CompletableFuture<T> read(BiFunction<Rules, SignerState, T> query);
}
