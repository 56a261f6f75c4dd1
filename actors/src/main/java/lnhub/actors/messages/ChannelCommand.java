package lnhub.actors.messages;

import akka.actor.typed.ActorRef;
import java.util.Optional;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.units.Bytes32;

/** What a channel entity receives. */
public sealed interface ChannelCommand {

    /** A command of the pure channel. */
    record Tell(Command command) implements Orderable {
    }

    /** From the watcher of this process, for the incarnation that has asked and no other. */
    record CaughtUp(Command.CaughtUp command, long incarnation) implements ChannelCommand {
    }

    /** A command whose outcome somebody waits for: every later {@link Effect.Outcome} is sent to {@code replyTo}. */
    record Ask(Command command, ActorRef<Effect.Outcome> replyTo) implements ChannelCommand {
    }

    /** From or about one connection to the peer. */
    sealed interface OfConnection extends ChannelCommand {
        ActorRef<ConnectionCommand> connection();
    }

    /**
     * A message of the peer. One that came over a connection which was replaced since is ignored.
     *
     * @param number of the message among those that this connection has sent to this channel, from 1;
     *     {@link #UNCOUNTED} when the peer's entity has passed it on
     */
    record FromPeer(ActorRef<ConnectionCommand> connection, long number, lnhub.protocol.wire.ChannelMessage message)
            implements OfConnection {
        public static final long UNCOUNTED = 0;
    }

    /**
     * So many messages of the peer this connection has sent to this channel until now: between processes some may be
     * lost. {@link ConnectionCommand.Counted} answers.
     */
    record Count(ActorRef<ConnectionCommand> connection, long sent) implements OfConnection {
    }

    /**
     * The last error of the peer's over this connection. It went by way of the peer's entity, without a number: a
     * channel that has missed it would sign HTLCs that only the chain can end.
     *
     * @param channelId as the peer has said it; zeroes for all of its channels
     */
    record LastError(ActorRef<ConnectionCommand> connection, Bytes32 channelId, String text) implements OfConnection {
    }

    /** The peer is connected. A connection that was there before is gone. */
    record PeerConnected(ActorRef<ConnectionCommand> connection, Command.PeerFeatures features)
            implements OfConnection {
    }

    record PeerDisconnected(ActorRef<ConnectionCommand> connection) implements OfConnection {
    }

    /** It has answered a ping that was sent after it was asked for. */
    record PeerIsThere(ActorRef<ConnectionCommand> connection) implements OfConnection {
    }

    /** The state as it is durable, and as it is {@link ChannelState#shown}. */
    record Query(ActorRef<Snapshot> replyTo) implements ChannelCommand {
    }

    record Snapshot(ChannelState state, boolean connected) {
    }

    /** The chain has been given a transaction, or other members an opening: whoever waits may rely on it. */
    record Published(Effect.Outcome outcome) implements ChannelCommand {
    }

    /** What the network is told; the sender has stored it. @param disabled not to route over it */
    record Announce(boolean disabled) implements Orderable {
    }

    /** What an {@link Order} may carry. */
    sealed interface Orderable extends ChannelCommand {
    }

    /** An operator's order that has no outcome and is not recorded: the answer says that the channel has it. */
    record Order(Orderable order, ActorRef<Snapshot> replyTo) implements ChannelCommand {
    }

    /** What we ask for forwarding through this channel has changed. */
    record PolicyChanged() implements ChannelCommand {
    }

    /** Now and then: repeat what is owed. */
    record Tick() implements ChannelCommand {
    }

    /** The peer's entity knows this channel, durably. */
    record Registered() implements ChannelCommand {
    }

    /** To itself: go on with what waited for a write. */
    record Next() implements ChannelCommand {
    }

    /** Nothing was ever recorded of this channel and nothing will be. */
    record Vanish() implements ChannelCommand {
    }

    /** What it is about, where it is said again and again, and each time may cost a write or count as time gone by. */
    static Optional<?> repeated(ChannelCommand message) {
        return switch (message) {
            case Tell(Command.OfferHtlc asked) when asked.offer().origin() instanceof Origin.Forwarded from ->
                    Optional.of(from);
            case Tell(Command.Settle outcome) -> Optional.of(outcome);
            case Tick tick -> Optional.of(tick);
            default -> Optional.empty();
        };
    }
}
