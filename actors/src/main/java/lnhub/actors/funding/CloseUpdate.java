package lnhub.actors.funding;

import lnhub.protocol.units.Bytes32;

/** The progress of a close. */
public sealed interface CloseUpdate {
    /** @param pendingHtlcs that must end before a cooperative close */
    record Begun(int pendingHtlcs) implements CloseUpdate {
    }

    record Pending(Bytes32 closingTxid) implements CloseUpdate {
    }

    /** Confirmed as deep as the node asks for. */
    record Closed(Bytes32 closingTxid) implements CloseUpdate {
    }
}
