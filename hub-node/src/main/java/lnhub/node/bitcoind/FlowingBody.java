package lnhub.node.bitcoind;

import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;

/**
 * The body of an answer, however slowly it comes, but not one that has stopped. The timeout of a request ends with the
 * head of its answer, and whoever only reads is never told that the other side is gone.
 */
final class FlowingBody implements BodySubscriber<byte[]> {
    private final BodySubscriber<byte[]> reader;
    private final Duration silence;
    private final CompletableFuture<byte[]> body = new CompletableFuture<>();
    private volatile Flow.Subscription subscription;
    private volatile CompletableFuture<Void> more = new CompletableFuture<>();

    FlowingBody(BodySubscriber<byte[]> reader, Duration silence) {
        this.reader = reader;
        this.silence = silence;
        reader.getBody().whenComplete((all, failure) -> {
            more.complete(null);
            if (failure == null) {
                body.complete(all);
            } else {
                body.completeExceptionally(failure);
            }
        });
    }

    private void awaitMore() {
        more.complete(null);
        more = new CompletableFuture<>();
        more.orTimeout(silence.toMillis(), TimeUnit.MILLISECONDS).exceptionally(silent -> {
            if (body.completeExceptionally(new HttpTimeoutException("the rest of the answer has not come"))) {
                subscription.cancel();
            }
            return null;
        });
    }

    @Override
    public CompletionStage<byte[]> getBody() {
        return body;
    }

    @Override
    public void onSubscribe(Flow.Subscription begun) {
        subscription = begun;
        awaitMore();
        reader.onSubscribe(begun);
    }

    @Override
    public void onNext(List<ByteBuffer> parts) {
        awaitMore();
        reader.onNext(parts);
    }

    @Override
    public void onError(Throwable failure) {
        reader.onError(failure);
    }

    @Override
    public void onComplete() {
        reader.onComplete();
    }
}
