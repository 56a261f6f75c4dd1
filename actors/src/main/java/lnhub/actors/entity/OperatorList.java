package lnhub.actors.entity;

import java.util.concurrent.CompletionStage;

/** Where an operator finds payments, or invoices, again. */
@FunctionalInterface
public interface OperatorList<T> {

    /** Completes when it is stored, or cannot be. Repeating it is harmless, and an older view changes nothing. */
    CompletionStage<?> put(T view);
}
