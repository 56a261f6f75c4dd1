package lnhub.node.wallet;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import lnhub.actors.chain.ChainException;
import lnhub.node.bitcoind.RpcError;

/** Runs what asks bitcoind's wallet, in order, on a thread of its own. */
final class OneAtATime implements AutoCloseable {
    private final ExecutorService thread;
    private final Set<Object> waiting = ConcurrentHashMap.newKeySet();

    interface Task<T> {
        T run() throws InterruptedException;
    }

    interface Step {
        void run() throws InterruptedException;
    }

    OneAtATime(String name) {
        this.thread = Executors.newSingleThreadExecutor(Thread.ofVirtual().name(name).factory());
    }

    <T> CompletionStage<T> run(Task<T> task) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        try {
            thread.execute(() -> {
                try {
                    answer.complete(task.run());
                } catch (InterruptedException closing) {
                    answer.completeExceptionally(ended());
                } catch (RpcError error) {
                    answer.completeExceptionally(refused(error));
                } catch (RuntimeException | Error failed) {
                    answer.completeExceptionally(failed);
                }
            });
        } catch (RejectedExecutionException closed) {
            answer.completeExceptionally(ended());
        }
        return answer;
    }

    CompletionStage<Void> step(Step step) {
        return run(() -> {
            step.run();
            return null;
        });
    }

    /** Does nothing while a step of this caller has not begun: that one still comes before all that is asked later. */
    CompletionStage<Void> stepUnlessWaiting(Object caller, Step step) {
        return !waiting.add(caller) ? CompletableFuture.completedFuture(null) : step(() -> {
            waiting.remove(caller);
            step.run();
        });
    }

    static ChainException refused(RpcError error) {
        return new ChainException(ChainException.Kind.REFUSED,
                "bitcoind's wallet refused: " + error.getMessage() + " (" + error.code() + ")", error);
    }

    private static ChainException ended() {
        return new ChainException(ChainException.Kind.UNREACHABLE, "the wallet has been closed");
    }

    boolean isOver() {
        return thread.isShutdown();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
