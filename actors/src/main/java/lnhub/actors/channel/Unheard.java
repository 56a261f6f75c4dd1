package lnhub.actors.channel;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.closing.TemporaryErrors;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * What the peer has said and the channel does not hear yet, since its state may be an old one: all of an
 * {@link EarlyConnection}, and an error that only its age vouches for.
 */
final class Unheard {
    /**
     * Errors come by way of the peer's entity, so the numbers that were said before one may come after it, and after
     * the end of their connection. If they were lost, the next connection has time to repeat them.
     */
    private static final long NUMBERS_WITHIN_MS = 60_000;

    private record AgedError(Command.PeerError error, long sinceMs) {
    }

    private final ChannelRef ref;
    private final ActorContext<ChannelCommand> context;
    private final InstantSource clock;
    private final Consumer<List<ChannelCommand>> hear;
    private Optional<EarlyConnection> early = Optional.empty();
    private Optional<AgedError> aged = Optional.empty();
    /** Of the last error that has come since the newest connection began. */
    private Optional<String> lastText = Optional.empty();
    /** The same of the one before, with which the channel goes on if an early one comes to nothing. */
    private Optional<String> textBefore = Optional.empty();

    /**
     * @param clock the steady one, by which the channel tells the age of an error
     * @param hear has the channel deal with these next
     */
    Unheard(ChannelRef ref, ActorContext<ChannelCommand> context, InstantSource clock,
            Consumer<List<ChannelCommand>> hear) {
        this.ref = ref;
        this.context = context;
        this.clock = clock;
        this.hear = hear;
    }

    boolean isEmpty() {
        return early.isEmpty() && aged.isEmpty();
    }

    void connected(ChannelCommand.PeerConnected connected) {
        textBefore = lastText;
        lastText = Optional.empty();
        early = Optional.of(new EarlyConnection(ref, context.getSelf(), connected, clock));
    }

    boolean isEarly(ActorRef<ConnectionCommand> connection) {
        return early.isPresent() && early.get().connection().equals(connection);
    }

    void askAgain() {
        early.ifPresent(EarlyConnection::askAgain);
    }

    void keep(ChannelCommand.Count count) {
        early.orElseThrow().keep(count);
    }

    /** @return whether no answer is waited for any more */
    boolean keep(ChannelCommand.FromPeer message, ChannelState state) {
        return early.orElseThrow().keep(message, state);
    }

    /** Whether this error has to wait. To repeat one that waits for its numbers does not make it wait longer. */
    boolean keeps(Command.PeerError error, ChannelState state, Link link) {
        lastText = Optional.of(error.text());
        if (early.isPresent()) {
            early.get().keepError(new ChannelCommand.Tell(error));
            return true;
        }
        boolean waits = state instanceof Live live && TemporaryErrors.believesForItsAge(live, error, link,
                clock.millis());
        if (waits && aged.isEmpty()) {
            aged = Optional.of(new AgedError(error, clock.millis()));
        }
        return waits;
    }

    /** A connection still knows a channel by its temporary id, which the peer may use for another one by now. */
    boolean hasMissed(ChannelCommand.LastError last, ChannelState state) {
        return state instanceof Live live && early.isEmpty() && !lastText.equals(Optional.of(last.text()))
                && List.of(Bytes32.ZEROES, live.funded().params().channelId()).contains(last.channelId());
    }

    /** The error that has waited, once numbers have come that fit, or none are waited for any more. */
    Optional<Command> takeDueError(Link link) {
        Optional<Command> due = aged.filter(kept -> link.isUp()
                || Math.abs(clock.millis() - kept.sinceMs()) >= NUMBERS_WITHIN_MS).map(AgedError::error);
        if (due.isPresent()) {
            aged = Optional.empty();
        }
        return due;
    }

    /** The peer is there. @return its connection, if that is used from now on: what it has said is heard next */
    Optional<ChannelCommand.PeerConnected> answered(boolean caughtUp) {
        EarlyConnection waiting = early.orElseThrow();
        waiting.answered();
        if (!caughtUp) {
            return Optional.empty();
        }
        early = Optional.empty();
        hear.accept(waiting.said());
        return Optional.of(waiting.connected());
    }

    /** An answer that came while the chain was searched counts now. */
    void caughtUp() {
        early.filter(EarlyConnection::isAnswered).ifPresent(waiting ->
                hear.accept(List.of(new ChannelCommand.PeerIsThere(waiting.connection()))));
    }

    void forgetConnection() {
        early.ifPresent(waiting -> {
            lastText = textBefore;
            context.unwatch(waiting.connection());
            hear.accept(waiting.error());
        });
        early = Optional.empty();
    }

    void dropConnection() {
        early.ifPresent(waiting -> waiting.connection().tell(new ConnectionCommand.Close("a channel restarts")));
    }
}
