package lnhub.actors.api;

import lnhub.actors.Paced;

/**
 * Receives a stream. Calls come one at a time, never concurrently, and none after {@code completed} or
 * {@code failed}. They must return quickly: they may run on an actor's thread.
 */
public interface Updates<T> extends Paced {
    void next(T update);

    void completed();

    /** @param cause a {@link Refused}, or whatever else went wrong */
    void failed(Throwable cause);
}
