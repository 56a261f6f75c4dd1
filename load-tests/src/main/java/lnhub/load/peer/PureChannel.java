package lnhub.load.peer;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import lnhub.protocol.channel.fsm.Channel;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.Message;

/**
 * A channel that a peer opens, or closes again, by the pure rules of the project's own channels. Many are funded by one
 * transaction: it is published by whoever made it, once all have signed.
 */
final class PureChannel {
    private final Context context;
    private final Consumer<Message> connection;
    private final Consumer<Event.Recorded> journal;
    private final CompletableFuture<Effect.FundChannel> wanted = new CompletableFuture<>();
    private final CompletableFuture<Void> signed = new CompletableFuture<>();
    private final CompletableFuture<Normal> opened = new CompletableFuture<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final Deque<Command> commands = new ArrayDeque<>();
    private ChannelState state;
    private Link link = Link.DOWN;
    private boolean closing;

    /** @param state {@link ChannelState#NEW}, or as far as it is. */
    PureChannel(ChannelState state, Context context, Consumer<Message> connection) {
        this(state, context, connection, events -> { });
    }

    /** @param journal told of all that it records */
    PureChannel(ChannelState state, Context context, Consumer<Message> connection, Consumer<Event.Recorded> journal) {
        this.state = state;
        this.context = context;
        this.connection = connection;
        this.journal = journal;
    }

    /** Over a new connection. */
    void connected() {
        run(new Command.Connected(SyntheticPeer.CHANNEL_FEATURES));
    }

    void open(Command.Open open) {
        connected();
        run(open);
    }

    /** As whoever is asked for a channel. */
    void accept(Command.Accept accept) {
        connected();
        run(accept);
    }

    /** Both sides have agreed on a transaction that closes it. */
    CompletableFuture<Void> closed() {
        return closed;
    }

    /** The output that the funding transaction must have. */
    CompletableFuture<Effect.FundChannel> wanted() {
        return wanted;
    }

    void fund(Bytes transaction, OutPoint funding) {
        run(new Command.FundingPrepared(transaction, funding));
    }

    /** The hub has signed: the funding transaction may be published. */
    CompletableFuture<Void> signed() {
        return signed;
    }

    void deep(ShortChannelId place) {
        run(new Command.FundingDeep(place));
    }

    /** Both sides are ready. */
    CompletableFuture<Normal> opened() {
        return opened;
    }

    void message(ChannelMessage message) {
        run(new Command.FromPeer(message));
    }

    /** As soon as the hub has said where it is. */
    synchronized void closeWhenUp() {
        if (link.isUp() && !closing) {
            closing = true;
            run(new Command.Close());
        }
    }

    void failed(String why) {
        IllegalStateException reason = new IllegalStateException(why);
        wanted.completeExceptionally(reason);
        signed.completeExceptionally(reason);
        opened.completeExceptionally(reason);
        closed.completeExceptionally(reason);
    }

    private synchronized void run(Command first) {
        commands.add(first);
        while (!commands.isEmpty()) {
            Decision decision = Channel.decide(state, commands.remove(), link, context);
            if (decision instanceof Decision.Recorded recorded) {
                Event.Recorded events = new Event.Recorded(recorded.events());
                state = state.apply(events);
                journal.accept(events);
            }
            link = decision.link();
            decision.effects().forEach(this::run);
        }
        switch (state) {
            case Normal open -> opened.complete(open);
            case Closing agreed -> closed.complete(null);
            default -> { }
        }
    }

    private void run(Effect effect) {
        switch (effect) {
            case Effect.SendBinding message -> connection.accept(message.message());
            case Effect.Send message -> connection.accept(message.message());
            case Effect.FundChannel output -> wanted.complete(output);
            case Effect.PublishTx transaction -> signed.complete(null);
            case Effect.Answer(Effect.Outcome.Refused refused) -> failed(refused.reason());
            case Effect.Disconnect end -> failed(end.reason());
            default -> { }
        }
    }
}
