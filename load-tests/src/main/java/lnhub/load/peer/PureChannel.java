package lnhub.load.peer;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import lnhub.actors.node.InMemoryChannel;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.signer.LocalNodeSigner;
import lnhub.protocol.signer.NodeSigner;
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
    /** These channels are never deep enough to be announced, so any node key will do. */
    private static final NodeSigner NO_ANNOUNCEMENTS =
            new LocalNodeSigner(PrivateKey.wrap(Hashes.sha256(new byte[0]).toArray()));

    private final InMemoryChannel channel;
    private final Consumer<Message> connection;
    private final CompletableFuture<Effect.FundChannel> wanted = new CompletableFuture<>();
    private final CompletableFuture<Void> signed = new CompletableFuture<>();
    private final CompletableFuture<Normal> opened = new CompletableFuture<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private boolean closing;

    /** @param state {@link ChannelState#NEW}, or as far as it is. */
    PureChannel(ChannelState state, Context context, LocalChannelSigner signer, Consumer<Message> connection) {
        this(state, context, signer, connection, events -> { });
    }

    /** @param journal told of all that it records */
    PureChannel(ChannelState state, Context context, LocalChannelSigner signer, Consumer<Message> connection,
            Consumer<Event.Recorded> journal) {
        this.connection = connection;
        this.channel = new InMemoryChannel(state, context, signer, NO_ANNOUNCEMENTS, (before, record) -> {
            journal.accept(record);
            return before.apply(record);
        }, this::run);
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
        if (channel.link().isUp() && !closing) {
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

    private synchronized void run(Command command) {
        channel.tell(command);
        switch (channel.state()) {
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
