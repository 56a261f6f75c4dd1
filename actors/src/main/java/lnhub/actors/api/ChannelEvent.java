package lnhub.actors.api;

import lnhub.protocol.transactions.OutPoint;

/** What has happened to a channel. */
public sealed interface ChannelEvent {

    /** Its funding transaction is published, or is the peer's to publish. */
    record Pending(OutPoint funding) implements ChannelEvent {
    }

    record Opened(Channel channel) implements ChannelEvent {
    }

    /** Payments can go through it from now on, or cannot any more. */
    record Active(OutPoint funding, boolean active) implements ChannelEvent {
    }

    /** A block has the transaction that ends it. */
    record Closed(ClosedChannel channel) implements ChannelEvent {
    }

    /** Nothing of it is left to be done. @param funded false: its funding never came */
    record Resolved(OutPoint funding, boolean funded) implements ChannelEvent {
    }
}
