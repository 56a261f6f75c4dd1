package lnhub.protocol.channel;

/** How sure a channel is that the state it has recovered is the latest: a database may have lost its last records. */
public enum Assurance {
    /** The peer has said nothing yet. */
    NONE,
    /** As {@link #NUMBERS}, but another connection has begun since, over which they were not repeated. */
    EARLIER_NUMBERS,
    /**
     * Its channel_reestablish has fitted. It says that unasked, so the words may have stalled on a connection that it
     * has long given up: they vouch for an error until the next one begins, for all else while it lasts.
     */
    NUMBERS,
    /** It has signed our next commitment, which it does only after it has heard our numbers. */
    SIGNATURE;

    Assurance atLeast(Assurance other) {
        return compareTo(other) >= 0 ? this : other;
    }

    /** After numbers that do not fit: those that did may have stalled. */
    Assurance contradicted() {
        return this == SIGNATURE ? this : NONE;
    }

    Assurance overANewConnection() {
        return this == NUMBERS ? EARLIER_NUMBERS : this;
    }
}
