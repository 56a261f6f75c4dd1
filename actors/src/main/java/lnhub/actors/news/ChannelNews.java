package lnhub.actors.news;

import lnhub.actors.directory.ShownChannel;
import lnhub.protocol.transactions.OutPoint;

/** What happens to a channel, as far as an operator follows it. */
public sealed interface ChannelNews {

    /** Its funding transaction is published, or is the peer's to publish. */
    record Pending(OutPoint funding) implements ChannelNews {
    }

    record Opened(ShownChannel channel) implements ChannelNews {
    }

    /** A splice has a new candidate, which the backup of every process must get. */
    record Splicing(OutPoint candidate) implements ChannelNews {
    }

    /** Payments can go through it from now on, or cannot any more. */
    record Active(OutPoint funding, boolean active) implements ChannelNews {
    }

    /** A block has a transaction that ends it. */
    record Closed(ShownChannel channel) implements ChannelNews {
    }

    /** Nothing of it is left to be done. @param funded whether it ever was */
    record Resolved(OutPoint funding, boolean funded) implements ChannelNews {
    }
}
