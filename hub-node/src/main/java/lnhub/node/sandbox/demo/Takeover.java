package lnhub.node.sandbox.demo;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import lnhub.ops.command.NodeClient;
import lnhub.ops.lnrpc.LightningGrpc.LightningBlockingStub;

/** Repeats a step of the story when a process of the hub has died, or a node was too slow. Other failures end it. */
final class Takeover {
    /** What was asked of a process that is dead may never be answered, also when another one has passed it on. */
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(30);
    private static final int REPETITIONS = (int) (Demo.PATIENCE_SECONDS / ANSWER_WITHIN.toSeconds());

    /** Those of the hub. */
    interface Processes {
        /** Whether one has ended, or is about to be known to have. */
        boolean haveLostOne() throws IOException, InterruptedException;

        /** Until all are at work, and what the dead one had is with another. */
        void awaitSettled() throws IOException, InterruptedException;
    }

    interface Step<T> {
        T take() throws IOException, InterruptedException;
    }

    private final Processes processes;
    private final Story story;

    Takeover(Processes processes, Story story) {
        this.processes = processes;
        this.story = story;
    }

    /** For one call of a step. */
    static LightningBlockingStub ask(DemoNode node) {
        return node.client().lightning().withDeadlineAfter(ANSWER_WITHIN.toSeconds(), TimeUnit.SECONDS);
    }

    /** @param step that does no harm when it is taken twice */
    <T> T outlast(Step<T> step) throws IOException, InterruptedException {
        return outlast(step, step);
    }

    /** @param again in its place once it has failed, when nobody knows how far it came */
    <T> T outlast(Step<T> first, Step<T> again) throws IOException, InterruptedException {
        for (int repeated = 0; ; repeated++) {
            try {
                return (repeated == 0 ? first : again).take();
            } catch (StatusRuntimeException | IOException failure) {
                if (repeated == REPETITIONS || !processes.haveLostOne() && !isTransient(failure)) {
                    throw failure;
                }
                story.tell("interrupted, and taken up again: " + failure.getMessage());
                processes.awaitSettled();
            }
        }
    }

    private static boolean isTransient(Exception failure) {
        return failure instanceof StatusRuntimeException call
                && NodeClient.TRANSIENT.contains(call.getStatus().getCode());
    }
}
