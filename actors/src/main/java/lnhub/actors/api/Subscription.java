package lnhub.actors.api;

/** Ends the updates of a stream, not what they report on. */
public interface Subscription {
    void cancel();
}
