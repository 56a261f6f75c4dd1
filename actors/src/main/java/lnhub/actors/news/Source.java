package lnhub.actors.news;

import java.util.function.Consumer;

/** Something that tells what happens. */
@FunctionalInterface
public interface Source<T> {
    /**
     * Tells of what happens from now on: in order, one at a time, on an actor's thread that is not to be blocked.
     *
     * @return ends it; what is on its way then may still come
     */
    Runnable listen(Consumer<T> listener);
}
