package lnhub.actors.api;

/** Why a channel is pending. */
public enum PendingState {
    /** Funding published or about to be, not deep enough yet. */
    OPENING,
    /** Shutdown agreed or asked for, or a closing transaction published but not confirmed. */
    WAITING_CLOSE,
    /** A commitment transaction is on chain and not everything of it is resolved. */
    FORCE_CLOSING
}
