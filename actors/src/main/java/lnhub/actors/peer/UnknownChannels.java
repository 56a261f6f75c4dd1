package lnhub.actors.peer;

import akka.actor.typed.ActorRef;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.RecoveryCompleted;
import akka.persistence.typed.RecoveryFailed;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.SignalHandler;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.Message;

/**
 * Tells one connection that a channel is unknown, for which the peer closes it on chain. So that is never said from
 * memory: the peer's entity may have been replaced, and the channel opened with its successor. The journal is read
 * anew, once, after the connection has come. An append would tell as well, but strangers are to leave no rows.
 */
final class UnknownChannels {
    /** So many wait for the journal; the peer speaks of the others again over its next connection. */
    private static final int MOST_WAITING = 64;

    private final ActorRef<ConnectionCommand> connection;
    private final CompletableFuture<Read> read = new CompletableFuture<>();
    private final Runnable readAnew;
    private int waiting;

    private record Read(PeerState state, long events) {
    }

    UnknownChannels(PersistenceId peer, ActorContext<?> context, ActorRef<ConnectionCommand> connection,
            Runnable readAnew) {
        this.readAnew = readAnew;
        this.connection = connection;
        ActorRef<Reader.Stop> reader = context.spawnAnonymous(Behaviors.setup(own -> new Reader(peer, own, read)));
        reader.tell(new Reader.Stop());
    }

    boolean isFor(ActorRef<ConnectionCommand> other) {
        return connection.equals(other);
    }

    boolean isRead() {
        return read.isDone();
    }

    /** @param events how many the peer's entity knows of, which does not know the channel */
    void tell(ChannelMessage asked, long events) {
        Bytes32 channelId = asked.channelId();
        boolean mayBePending = asked instanceof ChannelReestablish theirs && theirs.mayBePending();
        // We may have funded it and lost our data. For an error alone Core Lightning deletes the only commitment that
        // is left; for zeros it publishes that. The connection adds the error to them.
        Message answer = mayBePending ? ChannelReestablish.zeros(channelId, ChannelReestablish.NO_POINT)
                : error(channelId);
        if (read.isDone() || waiting++ < MOST_WAITING) {
            read.whenComplete((found, failed) -> {
                boolean behind = failed == null && found.events() > events
                        && found.state().channel(channelId).isPresent();
                if (behind) {
                    // It may be the successor that lacks a late record: it would end each connection like this one.
                    readAnew.run();
                }
                connection.tell(failed != null || behind
                        ? new ConnectionCommand.Close("the peer's entity may have been replaced")
                        : new ConnectionCommand.Send(answer));
            });
        }
    }

    static ErrorMessage error(Bytes32 channelId) {
        return ErrorMessage.of(channelId, "unknown channel");
    }

    /** Writes nothing. */
    private static final class Reader extends EventSourcedBehavior<Reader.Stop, PeerEvent, PeerState> {
        private final ActorContext<Stop> context;
        private final CompletableFuture<Read> read;

        /** Heard when all is read. */
        private record Stop() {
        }

        Reader(PersistenceId peer, ActorContext<Stop> context, CompletableFuture<Read> read) {
            super(peer);
            this.context = context;
            this.read = read;
        }

        @Override
        public PeerState emptyState() {
            return PeerState.NEW;
        }

        @Override
        public EventHandler<PeerState, PeerEvent> eventHandler() {
            return PeerState::apply;
        }

        @Override
        public CommandHandler<Stop, PeerEvent, PeerState> commandHandler() {
            return (state, stop) -> Effect().stop();
        }

        @Override
        public SignalHandler<PeerState> signalHandler() {
            return newSignalHandlerBuilder()
                    .onSignal(RecoveryCompleted.instance(),
                            state -> read.complete(new Read(state, lastSequenceNumber(context))))
                    // Akka does not always tell of its end while it is being read.
                    .onSignal(RecoveryFailed.class, (state, failed) -> read.cancel(false))
                    .onSignal(PostStop.instance(), state -> read.cancel(false))
                    .build();
        }
    }
}
