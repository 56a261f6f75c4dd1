package lnhub.actors.services;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.RecipientRef;
import akka.actor.typed.javadsl.AskPattern;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import lnhub.actors.acceptor.Acceptors;
import lnhub.actors.backup.ChannelSeal;
import lnhub.actors.backup.SavedSplices;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.Wallet;
import lnhub.actors.directory.AllMembers;
import lnhub.actors.directory.ClosingListeners;
import lnhub.actors.directory.Tables;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.gossip.GraphView;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.persistence.kryo.AkkaKryoSerializer;
import lnhub.persistence.kryo.Capability;
import lnhub.protocol.channel.Command;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.signer.NodeSigner;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.routing.graph.Graph;

/**
 * What the API needs of the node around it.
 *
 * @param interceptorRequired whether nothing is forwarded without an HTLC interceptor's decision
 * @param seal makes and opens backups of channels
 * @param keptBackup the last one that this process has outside the database; empty bytes: there is none.
 *     Throws {@link lnhub.actors.api.Refused} where it cannot be read
 * @param stop stops the node; completes when nothing of it runs any more
 */
public record ApiServices(ActorSystem<?> system, NodeFacts facts, Tables tables, Channels channels, ChainAccess chain,
        GraphView gossip, OwnAnnouncement announcement, NodeFeeds news, boolean interceptorRequired, ChannelSeal seal,
        Supplier<Bytes> keptBackup, NodeSigner nodeSigner, Supplier<CompletionStage<Void>> stop) {
    private static final Duration HEARD_WITHIN = Duration.ofSeconds(30);
    private static final AtomicLong ACTORS = new AtomicLong();

    public boolean allows(Capability capability) {
        return AkkaKryoSerializer.registry(system).clusterVersion().allows(capability);
    }

    public Graph graph() {
        return gossip.graph();
    }

    /** Our channel_update for a channel of ours, announced or not. */
    public Optional<ChannelUpdate> ownUpdate(ShortChannelId channel) {
        return gossip.ownUpdate(channel, facts.nodeId());
    }

    /** Between processes it may be lost: see {@link #order}. */
    public void tell(ChannelRef ref, Command command) {
        channels.entities().apply(ref).tell(new ChannelCommand.Tell(command));
    }

    /** Fails unless the channel confirms that it has the order. */
    public CompletionStage<Void> order(ChannelRef ref, ChannelCommand.Orderable order) {
        return this.<ChannelCommand.Snapshot>ask(ref, replyTo -> new ChannelCommand.Order(order, replyTo), HEARD_WITHIN)
                .thenRun(() -> { });
    }

    public <T> CompletionStage<T> ask(ChannelRef ref, Function<ActorRef<T>, ChannelCommand> question, Duration within) {
        return AskPattern.ask(channels.entities().apply(ref), question::apply, within, system.scheduler());
    }

    public <T> CompletionStage<T> ask(PublicKey peer, Function<ActorRef<T>, PeerCommand> question, Duration within) {
        return AskPattern.ask(channels.peers().apply(peer), question::apply, within, system.scheduler());
    }

    /** Starts the actor of one call, under this name and a number. */
    public <T> ActorRef<T> spawn(String name, Behavior<T> behavior) {
        return system.systemActorOf(behavior, name + "-" + ACTORS.incrementAndGet(), Props.empty());
    }

    public void after(Duration delay, Runnable task) {
        system.scheduler().scheduleOnce(delay, task, system.executionContext());
    }

    /**
     * The node's channels and their peers.
     *
     * @param all as forwarding and payments see them
     * @param members asked for their channels and connections
     * @param closingListeners told of every channel that has ended, once that is stored
     * @param keys for what a channel on chain can claim; they may block, or be refused
     * @param awake whether all channels have had time to wake up since the process started
     * @param acceptors programs that decide on the channels of peers
     */
    public record Channels(NodeChannels all, AllMembers members, ClosingListeners closingListeners,
            Function<ChannelRef, RecipientRef<ChannelCommand>> entities,
            Function<PublicKey, RecipientRef<PeerCommand>> peers, Function<ChannelRef, ChannelPublicKeys> keys,
            BooleanSupplier awake, Acceptors acceptors, SavedSplices savedSplices) {
    }

    /** The chain, and the money on it. @param view heights and fee rates as they were heard of last */
    public record ChainAccess(Chain blocks, ChainView view, Wallet wallet) {
    }
}
