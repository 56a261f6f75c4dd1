package lnhub.routing.gossip;

/** Why a gossip message changed nothing, though its sender did no wrong. */
public enum IgnoreReason {
    OTHER_CHAIN,
    /** Known already, or older than what is known. */
    NOT_NEWER,
    UNKNOWN_CHANNEL,
    UNKNOWN_NODE,
    NOT_BURIED,
    /** Another announcement of the channel waits for the chain, and may turn out to be the false one. */
    CONTESTED,
    /** node_id_1 is not the lesser one. lnd does not look, and passes such an announcement on. */
    NODES_NOT_IN_ORDER,
    /** The funding output was spent and the update does not disable the channel. */
    CLOSING,
    /** More than two weeks old. */
    STALE,
    TOO_FAR_IN_FUTURE,
    /** htlc_maximum_msat below the minimum or above the capacity. */
    INVALID_LIMITS,
    /** Only for the other end of the channel: dont_forward is set, or not everybody can read it ({@link Readable}). */
    NOT_FOR_US,
    TOO_LONG,
    /** See {@link Readable}. */
    UNREADABLE,
    /** lnd takes it, and passes it on. Others would part from us for it. */
    HIGH_SIGNATURE,
    RATE_LIMITED,
    /** The graph was full, and all else in it had more capacity for its bytes. */
    NO_ROOM,
    TOO_MANY_WAITING
}
