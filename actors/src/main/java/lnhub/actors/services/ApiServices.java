package lnhub.actors.services;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.RecipientRef;
import akka.actor.typed.javadsl.AskPattern;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import lnhub.actors.acceptor.Acceptors;
import lnhub.actors.backup.ChannelSeal;
import lnhub.actors.backup.SavedSplices;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.Tip;
import lnhub.actors.chain.Wallet;
import lnhub.actors.directory.AllMembers;
import lnhub.actors.directory.ClosingListeners;
import lnhub.actors.directory.Tables;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.gossip.FundingOutputs;
import lnhub.actors.invoice.ListedInvoice;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.news.ChannelNews;
import lnhub.actors.news.HtlcNews;
import lnhub.actors.news.Source;
import lnhub.actors.peer.PeerMessage;
import lnhub.actors.peer.PeerPresence;
import lnhub.persistence.kryo.AkkaKryoSerializer;
import lnhub.persistence.kryo.Capability;
import lnhub.protocol.channel.HeldForward;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.signer.NodeSigner;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.routing.graph.Graph;

/**
 * What the API needs of the node around it.
 *
 * @param seal makes and opens backups of channels
 * @param keptBackup the last one that this process has outside the database; empty bytes: there is none.
 *     Throws {@link lnhub.actors.api.Refused} where it cannot be read
 * @param stop stops the node; completes when nothing of it runs any more
 */
public record ApiServices(ActorSystem<?> system, NodeFacts facts, Tables tables, Channels channels, ChainAccess chain,
        Network network, News news, ChannelSeal seal, Supplier<Bytes> keptBackup, NodeSigner nodeSigner,
        Supplier<CompletionStage<Void>> stop) {
    private static final Duration HEARD_WITHIN = Duration.ofSeconds(30);

    public boolean allows(Capability capability) {
        return AkkaKryoSerializer.registry(system).clusterVersion().allows(capability);
    }

    /** Fails unless the channel says that it has it: between processes an order may be lost. */
    public CompletionStage<Void> order(ChannelRef ref, ChannelCommand.Orderable order) {
        return AskPattern.<ChannelCommand, ChannelCommand.Snapshot>ask(channels.entities().apply(ref),
                replyTo -> new ChannelCommand.Order(order, replyTo), HEARD_WITHIN, system.scheduler())
                .thenRun(() -> { });
    }

    /**
     * The node's channels and their peers.
     *
     * @param all as forwarding and payments see them
     * @param members asked for their channels and connections
     * @param closingListeners told of every channel that has ended, once that is stored
     * @param keys for what a channel on chain can claim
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

    /**
     * What happens in the node: of all its processes, but for the blocks, which each of them hears of by itself.
     *
     * @param transactions the ids of those of the wallet, once they are in its table
     */
    public record News(Source<Tip> blocks, Source<PeerPresence> peers, Source<ChannelNews> channels,
            Source<ListedInvoice> invoices, Source<HtlcNews> htlcs,
            Source<Bytes32> transactions, Plugins plugins) {
    }

    /**
     * What programs beside the node hear and say.
     *
     * @param held HTLCs that wait for their decision, while anybody listens
     * @param decided whether anybody does, in any process
     * @param lately whether anybody does or did a moment ago, and may have HTLCs that wait for it
     * @param heard what peers say to them
     * @param say to a peer, over whichever process it is connected to; never blocks
     * @param required whether nothing is forwarded without their decision
     */
    public record Plugins(Source<HeldForward> held, BooleanSupplier decided, BooleanSupplier lately,
            Source<PeerMessage> heard, Consumer<PeerMessage> say, boolean required) {
    }

    /**
     * What gossip has told.
     *
     * @param graph the latest snapshot
     * @param isSynced whether it is more than a beginning
     * @param peerUpdates what the other end of a channel of ours asks for relaying to us
     * @param ownUpdates what we ask for there
     * @param announcement what we say of ourselves
     */
    public record Network(Supplier<Graph> graph, BooleanSupplier isSynced, FundingOutputs fundings,
            Function<ShortChannelId, Optional<ChannelUpdate>> peerUpdates,
            Function<ShortChannelId, Optional<ChannelUpdate>> ownUpdates, OwnAnnouncement announcement) {
    }
}
