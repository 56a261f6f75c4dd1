package lnhub.ops.api;

import com.google.protobuf.Message;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import lnhub.actors.DatabaseOutage;
import lnhub.actors.StageFailure;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.ops.access.OwnRefusal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries the node's stages and streams over to gRPC's observers, failures included. */
public final class Answers {
    private static final Logger LOG = LoggerFactory.getLogger(Answers.class);

    private Answers() {
    }

    /** A stream that ends with its operation, and so does not count among the {@link OpenStreams}. */
    public static <A, B extends Message> void many(StreamObserver<B> caller, Function<Updates<A>, Subscription> start,
            Function<A, Optional<B>> reply) {
        new ClientStream<>((ServerCallStreamObserver<B>) caller, reply, () -> { }).start(start);
    }

    /** Cancels the stage when the client of the current call stops waiting. */
    public static <A> CompletionStage<A> whileAwaited(CompletionStage<A> stage) {
        Context.current().addListener(over -> stage.toCompletableFuture().cancel(false), Runnable::run);
        return stage;
    }

    /** A {@link Refused} with its own code and words; anything else is ours to look into, not the client's. */
    public static StatusRuntimeException status(Throwable failure) {
        Throwable cause = StageFailure.cause(failure);
        return switch (cause) {
            case Refused refused -> OwnRefusal.of(Status.fromCode(Status.Code.valueOf(refused.code().name()))
                    .withDescription(refused.getMessage()));
            case StatusRuntimeException status -> status;
            // In an outage it is so for each call, and its trace shows only a timer.
            case TimeoutException late -> {
                LOG.debug("A call of the API got no answer: {}", late.getMessage());
                yield Status.INTERNAL.withDescription("the node has no answer in time: its database, or one of its"
                        + " processes, may be away").asRuntimeException();
            }
            case Throwable outage when DatabaseOutage.caused(outage) -> {
                LOG.debug("A call of the API lacked the database: {}", outage.getMessage());
                yield Status.INTERNAL.withDescription("the database does not answer").asRuntimeException();
            }
            default -> {
                LOG.error("A call of the API failed", cause);
                yield Status.INTERNAL.withDescription("the node failed to answer (" + cause.getClass().getSimpleName()
                        + "); its log says more").asRuntimeException();
            }
        };
    }
}
