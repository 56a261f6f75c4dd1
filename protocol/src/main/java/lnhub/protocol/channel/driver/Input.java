package lnhub.protocol.channel.driver;

import lnhub.protocol.channel.Command;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelMessage;

/** What reaches a channel. It has at most two connections: the one in use, and a new one that is to replace it. */
public sealed interface Input {

    /** From this node or the chain, or from the connection in use. */
    record Tell(Command command) implements Input {
    }

    /** A new connection, in place of any other that is not in use yet. */
    record Opened(Command.PeerFeatures features) implements Input {
    }

    /** Over the new connection. @param first whether it is the first that the peer has sent to this channel there */
    record EarlyMessage(ChannelMessage message, boolean first) implements Input {
    }

    /** The new connection has ended before it was used. */
    record ClosedEarly() implements Input {
    }

    /** Over any other connection, or behind a message that was lost. */
    record StaleMessage(ChannelMessage message) implements Input {
    }

    /** The answer to an {@link Effect.Ping}. */
    record Pong(boolean overNewConnection) implements Input {
    }

    /** The connection in use repeats the peer's last error, which may have been lost between processes. */
    record LastError(Bytes32 channelId, String text) implements Input {
    }
}
