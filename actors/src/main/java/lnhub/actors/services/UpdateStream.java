package lnhub.actors.services;

import java.util.function.Consumer;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.news.Source;

/** One stream to a client: nothing follows its end, and its source is unsubscribed then. For all threads. */
public final class UpdateStream<T> implements Subscription {
    private final Updates<T> updates;
    private Runnable unlisten = () -> { };
    private volatile boolean ended;

    public UpdateStream(Updates<T> updates) {
        this.updates = updates;
    }

    /** Listens to one source until the stream ends. */
    public synchronized <E> void listen(Source<E> source, Consumer<E> listener) {
        unlisten = source.listen(listener);
    }

    /** Takes no lock, so it may be called with another one held. */
    public boolean hasEnded() {
        return ended;
    }

    public synchronized void next(T update) {
        if (!ended) {
            updates.next(update);
        }
    }

    public synchronized void completed() {
        if (!ended) {
            cancel();
            updates.completed();
        }
    }

    public synchronized void failed(Throwable cause) {
        if (!ended) {
            cancel();
            updates.failed(cause);
        }
    }

    @Override
    public synchronized void cancel() {
        ended = true;
        unlisten.run();
    }
}
