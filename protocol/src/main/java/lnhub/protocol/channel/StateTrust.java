package lnhub.protocol.channel;

/**
 * How far a channel trusts that its state is the latest, from least to most. The database contract says that it is;
 * but to publish a revoked commitment costs the whole balance, so the peer's evidence is used too. Each level but
 * {@link #LOST} is kept in memory only, see {@link Live#trust}.
 */
public enum StateTrust {
    /**
     * Commits were lost: the peer or the chain has proved it, or the database's epoch was behind. The channel signs no
     * commitment and publishes none of ours, but claims its outputs of one that the peer publishes. This is final.
     */
    LOST,
    /** The state was read from the journal, and the peer has said nothing yet. */
    RECOVERED,
    /** As {@link #REESTABLISHED}, but over an earlier connection. */
    REESTABLISHED_EARLIER,
    /**
     * The numbers in the peer's channel_reestablish have matched. It sends them unasked, so they may have stalled on a
     * connection that it has long given up: they count for an error only until the next connection begins.
     */
    REESTABLISHED,
    /** The peer has signed our next commitment, which it does only after it has accepted our numbers. */
    SIGNED;

    /** Whether the peer holds no HTLC of ours that this state lacks. */
    public boolean isMatchedByPeer() {
        return compareTo(REESTABLISHED_EARLIER) >= 0;
    }

    /** Whether the peer's error may make us force close at once. */
    public boolean allowsCloseOnError() {
        return compareTo(REESTABLISHED) >= 0;
    }

    StateTrust atLeast(StateTrust other) {
        return compareTo(other) >= 0 ? this : other;
    }

    /** After numbers that do not match: those that did may have stalled. */
    StateTrust contradicted() {
        return this == SIGNED ? this : RECOVERED;
    }

    StateTrust overANewConnection() {
        return this == REESTABLISHED ? REESTABLISHED_EARLIER : this;
    }
}
