package lnhub.actors.channel;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import lnhub.actors.backup.SavedSplices;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.ChainWatcher;
import lnhub.actors.chain.Publisher;
import lnhub.actors.chain.Wallet;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.gossip.GossipCommand;
import lnhub.actors.tower.RevokedStates;
import lnhub.persistence.kryo.Capability;
import lnhub.persistence.kryo.ClusterVersion;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.HeldForward;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.signer.NodeSigner;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * What a channel needs of the node around it. {@code NodeActors} is the one place that puts it together.
 *
 * @param tables what channels keep beside the journal
 */
public record ChannelServices(Identity identity, Settings settings, ChainAccess chain, Surroundings node,
        Tables tables) {

    /** The world as one channel's next decision sees it. */
    Context context(ChannelRef ref, ChannelPublicKeys keys, int followedSince, Optional<Bytes> walletScript,
            ClusterVersion version) {
        ChainView view = chain.view();
        return new Context(identity.nodeSigner().nodeId(), view.height(), view.heightForDeadlines(), followedSince,
                settings.clock().millis(), settings.steady().millis(), view.feeratePerKw(), view, identity.chainHash(),
                settings.policy(), keys, identity.nodeKey(), node.relay().from(ref), walletScript,
                node.channels().policy(ref).cltvExpiryDelta(), node.localEntities().htlcs().roomOf(ref),
                new Context.Capabilities(version.allows(Capability.INVOICE_RECEIPTS),
                        version.allows(Capability.LONG_OUTCOMES), version.allows(Capability.ACCOUNTABLE_HTLCS)));
    }

    /**
     * Who we are to the peer.
     *
     * @param keys of any channel; empty with a validating signer, for which no channel may wait here
     */
    public record Identity(NodeSigner nodeSigner, Bytes32 chainHash, Context.NodeKey nodeKey,
            Function<ChannelRef, ChannelSigner> signers, Optional<Function<ChannelRef, ChannelPublicKeys>> keys) {
    }

    /**
     * How channels behave.
     *
     * @param tick how often debts are repeated
     * @param signDelay how long updates gather for each HTLC that must be signed again
     * @param steady a clock that nobody sets, and that tells no date
     * @param openWithin how long a peer may take to agree to a channel that we fund
     */
    public record Settings(ChannelPolicy policy, Duration tick, Duration signDelay, InstantSource clock,
            InstantSource steady, Duration openWithin) {
    }

    /**
     * The chain, and the money on it.
     *
     * @param view heights and fee rates as they were heard of last
     * @param watcher tells a channel of blocks and of its outputs
     */
    public record ChainAccess(ChainView view, ActorRef<ChainWatcher.Message> watcher, Publisher publisher,
            Wallet wallet) {
    }

    /**
     * Who else in this process has to do with channels.
     *
     * @param relay chooses where an HTLC goes on
     * @param payees of this node, and its own payments
     * @param channels all of the node, as forwarding and payments see them
     * @param localEntities the channels of this process
     * @param deciders programs beside the node that decide on HTLCs; never blocks
     */
    public record Surroundings(Relay relay, Payees payees, NodeChannels channels, LocalChannelEntities localEntities,
            ActorRef<GossipCommand> gossip, Consumer<HeldForward> deciders) {
    }

    /**
     * What is kept beside the journal.
     *
     * @param lost whether our database was found to be older than a channel's state may be: it is only closed by the
     *     peer
     */
    public record Tables(ActorRef<ForwardLog.Store> forwards, ActorRef<RevokedLog.Message> revoked,
            Predicate<ChannelRef> lost, SavedSplices savedSplices, RevokedStates towers) {
    }
}
