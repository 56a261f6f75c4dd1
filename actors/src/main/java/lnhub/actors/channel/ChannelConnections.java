package lnhub.actors.channel;

import akka.actor.typed.javadsl.ActorContext;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.driver.Input;
import lnhub.protocol.units.ChannelRef;

/** Tells which of a channel's connections a message is from: the one in use, the new one, or neither. */
final class ChannelConnections {
    private final ChannelRef ref;
    private final ActorContext<ChannelCommand> context;
    private Optional<PeerLink> inUse = Optional.empty();
    private Optional<PeerLink> opened = Optional.empty();
    private int ended;

    ChannelConnections(ChannelRef ref, ActorContext<ChannelCommand> context) {
        this.ref = ref;
        this.context = context;
    }

    Optional<PeerLink> inUse() {
        return inUse;
    }

    /** How many that were in use have ended. */
    int ended() {
        return ended;
    }

    /** @return what it means to the channel, if anything */
    Optional<Input> receive(ChannelCommand.OfConnection message, ChannelState state) {
        boolean early = opened.filter(its -> its.connection.equals(message.connection())).isPresent();
        Optional<PeerLink> link = early ? opened : inUse.filter(its -> its.connection.equals(message.connection()));
        switch (message) {
            case ChannelCommand.PeerConnected connected -> {
                return link.isPresent() && !early ? Optional.empty() : Optional.of(open(connected));
            }
            case ChannelCommand.FromPeer from when link.isPresent() && link.get().accepts(from) -> {
                return Optional.of(early ? new Input.EarlyMessage(from.message(), from.number() == 1)
                        : new Input.Tell(new Command.FromPeer(from.message())));
            }
            case ChannelCommand.FromPeer from -> {
                refuseIfUnknown(link, from, state);
                return Optional.of(new Input.StaleMessage(from.message()));
            }
            case ChannelCommand.Count count -> {
                link.ifPresent(its -> its.count(count.sent()));
                refuseIfUnknown(link, count, state);
                return Optional.empty();
            }
            case ChannelCommand.PeerIsThere _ -> {
                return link.map(_ -> new Input.Pong(early));
            }
            case ChannelCommand.LastError last -> {
                return link.filter(_ -> !early).map(_ -> new Input.LastError(last.channelId(), last.text()));
            }
            case ChannelCommand.PeerDisconnected _ -> {
                return link.map(this::close);
            }
        }
    }

    private Input open(ChannelCommand.PeerConnected connected) {
        opened.ifPresent(former -> context.unwatch(former.connection));
        context.watchWith(connected.connection(), new ChannelCommand.PeerDisconnected(connected.connection()));
        opened = Optional.of(new PeerLink(ref, connected.connection()));
        return new Input.Opened(connected.features());
    }

    private Input close(PeerLink link) {
        context.unwatch(link.connection);
        if (opened.equals(Optional.of(link))) {
            opened = Optional.empty();
            return new Input.ClosedEarly();
        }
        inUse = Optional.empty();
        ended++;
        return new Input.Tell(new Command.Disconnected());
    }

    /** It was replaced, or its PeerConnected was lost. A channel that has ended leaves it to the others. */
    private static void refuseIfUnknown(Optional<PeerLink> link, ChannelCommand.OfConnection from, ChannelState state) {
        if (link.isEmpty() && state instanceof Live) {
            from.connection().tell(new ConnectionCommand.Close("a channel does not know the connection"));
        }
    }

    void ping(boolean overNewConnection) {
        // A pong is no consent to a feerate that was lost between processes: then the connection closes instead.
        inUse.filter(_ -> !overNewConnection).ifPresent(PeerLink::tellCounts);
        (overNewConnection ? opened : inUse)
                .ifPresent(link -> link.connection.tell(new ConnectionCommand.AskPeer(context.getSelf())));
    }

    void useNew() {
        PeerLink link = opened.orElseThrow();
        inUse.ifPresent(old -> context.unwatch(old.connection));
        inUse = opened;
        opened = Optional.empty();
        link.connection.tell(new ConnectionCommand.Speaks(ref, context.getSelf()));
    }

    void closeNew(String why) {
        opened.ifPresent(link -> link.close(why));
        opened = Optional.empty();
    }

    /** The channel has nothing more to say, and the connection outlives it. */
    void leave() {
        inUse.ifPresent(link -> link.connection.tell(new ConnectionCommand.Leaves(ref)));
        inUse = Optional.empty();
    }

    /** The peer may have got more or less than the next incarnation finds in the journal: both must reestablish. */
    void closeAll() {
        Stream.concat(inUse.stream(), opened.stream()).forEach(link -> link.close("a channel restarts"));
        inUse = Optional.empty();
    }
}
