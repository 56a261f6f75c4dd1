package lnhub.actors.services;

import lnhub.actors.api.Updates;

/** One stream to the operator: nothing follows its end. Used by one actor. */
public final class UpdateStream<T> {
    private final Updates<T> updates;
    private boolean ended;

    public UpdateStream(Updates<T> updates) {
        this.updates = updates;
    }

    public boolean hasEnded() {
        return ended;
    }

    public void next(T update) {
        if (!ended) {
            updates.next(update);
        }
    }

    public void completed() {
        if (!ended) {
            ended = true;
            updates.completed();
        }
    }

    public void failed(Throwable cause) {
        if (!ended) {
            ended = true;
            updates.failed(cause);
        }
    }

    /** Nobody listens any more. */
    public void cancelled() {
        ended = true;
    }
}
