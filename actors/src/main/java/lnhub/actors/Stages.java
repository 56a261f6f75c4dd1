package lnhub.actors;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Combines stages that run in parallel. */
public final class Stages {
    private Stages() {
    }

    /** Their results, in their order. If one fails, this fails once all have ended. */
    public static <T> CompletionStage<List<T>> all(Stream<? extends CompletionStage<T>> stages) {
        List<CompletableFuture<T>> all = stages.map(CompletionStage::toCompletableFuture).toList();
        return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> all.stream().map(CompletableFuture::join).toList());
    }
}
