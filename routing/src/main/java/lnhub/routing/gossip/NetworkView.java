package lnhub.routing.gossip;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.GossipMessage;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.routing.gossip.Outcome.Accepted;
import lnhub.routing.gossip.Outcome.Ignored;
import lnhub.routing.gossip.Outcome.NeedsFunding;
import lnhub.routing.gossip.Outcome.Rejected;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;
import lnhub.routing.graph.PersistentMap;
import lnhub.routing.graph.UpdateBudget;
import lnhub.routing.graph.Worth;

/**
 * The local network view (BOLT 7, "Rebroadcasting", "Pruning the Network View"): the graph, and the channels that
 * wait for the chain to confirm them. Immutable; a message yields an {@link Outcome} with the next view. Cheap checks
 * come before signatures, and signatures before the chain, so that nonsense costs its sender more than us.
 */
public final class NetworkView {
    private static final int DONT_FORWARD = 2;

    private final GossipRules rules;
    private final Graph graph;
    private final PersistentMap<ShortChannelId, Waiting> waiting;
    private final Refused refused;

    private NetworkView(GossipRules rules, Graph graph, PersistentMap<ShortChannelId, Waiting> waiting,
            Refused refused) {
        this.rules = rules;
        this.graph = graph;
        this.waiting = waiting;
        this.refused = refused;
    }

    /** A view of this graph in which nothing waits. */
    public static NetworkView of(GossipRules rules, Graph graph) {
        return new NetworkView(rules, graph, PersistentMap.empty(), Refused.NONE);
    }

    public Graph graph() {
        return graph;
    }

    PersistentMap<ShortChannelId, Waiting> waiting() {
        return waiting;
    }

    /** Whether a channel is worth asking for: it is not known, and there may be room for it. */
    public boolean lacks(ShortChannelId shortChannelId) {
        return graph.channel(shortChannelId).isEmpty() && !refused.has(shortChannelId);
    }

    boolean hasNoRoomFor(ShortChannelId shortChannelId) {
        return refused.stands(shortChannelId, graph, rules);
    }

    /** How many channels wait for the chain's answer. */
    public int waitingCount() {
        return waiting.size();
    }

    /** BOLT 7, "The channel_announcement Message". @param blockHeight of the best block */
    public Outcome receive(ChannelAnnouncement m, int blockHeight) {
        Optional<IgnoreReason> useless = useless(m, blockHeight);
        if (useless.isPresent()) {
            return new Ignored(useless.get());
        }
        if (m.nodeId1().compareTo(m.nodeId2()) >= 0) {
            return new Ignored(IgnoreReason.NODES_NOT_IN_ORDER);
        }
        if (!GossipSignatures.areValid(m)) {
            return GossipSignatures.areValidToLnd(m) ? new Ignored(IgnoreReason.HIGH_SIGNATURE)
                    : new Rejected("channel_announcement " + m.shortChannelId() + ": invalid signature", true);
        }
        NetworkView asking = with(graph, waiting.with(m.shortChannelId(), new Waiting(m, List.of())));
        return new NeedsFunding(asking, m.shortChannelId(),
                FundingOutput.script(m.bitcoinKey1(), m.bitcoinKey2()));
    }

    /**
     * The chain's answer to {@link NeedsFunding}. Updates that came in the meantime are applied. If there is no such
     * output, or it pays to other keys, the channel is forgotten: the chain, not the sender, may be the one behind.
     *
     * @param unspent the output the short_channel_id points to, if there is one and it is not spent
     * @param nowSeconds since the epoch
     */
    public Outcome fundingAnswered(ShortChannelId shortChannelId, Optional<FundingOutput> unspent, long nowSeconds) {
        Optional<Waiting> asked = waiting.get(shortChannelId);
        if (asked.isEmpty()) {
            return new Ignored(IgnoreReason.UNKNOWN_CHANNEL);
        }
        ChannelAnnouncement announcement = asked.get().announcement();
        Bytes script = FundingOutput.script(announcement.bitcoinKey1(), announcement.bitcoinKey2());
        NetworkView view = with(graph, waiting.without(shortChannelId));
        Optional<FundingOutput> funding = unspent.filter(output -> output.script().equals(script));
        if (funding.isEmpty()) {
            return new Accepted(view, List.of());
        }
        Channel channel = Channel.announced(announcement, funding.get().capacitySat());
        return view.entered(channel, asked.get().updates(), nowSeconds);
    }

    /**
     * The chain cannot answer {@link NeedsFunding}, because the block is pruned: the channel is kept as unchecked. One
     * of our own is not, since it enters by {@link #announcedLocally}.
     *
     * @param nowSeconds since the epoch
     */
    public Outcome fundingPruned(ShortChannelId shortChannelId, long nowSeconds) {
        Optional<Waiting> asked = waiting.get(shortChannelId);
        if (asked.isEmpty()) {
            return new Ignored(IgnoreReason.UNKNOWN_CHANNEL);
        }
        Channel channel = Channel.unchecked(asked.get().announcement());
        NetworkView view = with(graph, waiting.without(shortChannelId));
        return Pruning.isOurs(channel, rules) ? new Accepted(view, List.of())
                : view.entered(channel, asked.get().updates(), nowSeconds);
    }

    /** With a new channel. At their cap it is the newcomer that is refused: a forger must not replace the others. */
    NetworkView withNew(Channel channel) {
        ShortChannelId id = channel.shortChannelId();
        return !channel.isChecked() && graph.uncheckedCount() >= rules.maxUnchecked()
                ? new NetworkView(rules, graph, waiting, refused.with(Worth.ofUnchecked(id)))
                : with(graph.without(id).with(channel), waiting.without(id));
    }

    private Accepted entered(Channel channel, List<ChannelUpdate> updates, long nowSeconds) {
        NetworkView view = withNew(channel);
        List<GossipMessage> relay = new ArrayList<>();
        for (ChannelUpdate update : updates) {
            if (view.receive(update, nowSeconds) instanceof Accepted(NetworkView next, List<GossipMessage> more)) {
                view = next;
                relay.addAll(more);
            }
        }
        return new Accepted(view, relay);
    }

    /**
     * A channel of our own enters without a question to the chain: its owner has watched the funding output confirm,
     * and both ends have signed.
     *
     * @param nowSeconds since the epoch
     */
    public Outcome announcedLocally(ChannelAnnouncement m, long capacitySat, long nowSeconds) {
        if (graph.channel(m.shortChannelId()).filter(Channel::isChecked).isPresent()) {
            return new Ignored(IgnoreReason.NOT_NEWER);
        }
        Waiting asked = waiting.get(m.shortChannelId()).orElseGet(() -> new Waiting(m, List.of()));
        Waiting ours = new Waiting(m, asked.updates());
        Bytes script = FundingOutput.script(m.bitcoinKey1(), m.bitcoinKey2());
        return with(graph, waiting.with(m.shortChannelId(), ours)).fundingAnswered(
                m.shortChannelId(), Optional.of(new FundingOutput(script, capacitySat)), nowSeconds);
    }

    /** We have closed the channel, or found it spent at some time in the past: it leaves at once. */
    public NetworkView closedLocally(ShortChannelId shortChannelId) {
        return with(graph.without(shortChannelId), waiting.without(shortChannelId));
    }

    /** BOLT 7, "The channel_update Message". @param nowSeconds since the epoch */
    public Outcome receive(ChannelUpdate m, long nowSeconds) {
        Optional<IgnoreReason> useless = useless(m, nowSeconds);
        if (useless.isPresent()) {
            return new Ignored(useless.get());
        }
        Optional<Channel> channel = graph.channel(m.shortChannelId());
        if (channel.isPresent()) {
            return update(channel.get(), m, nowSeconds);
        }
        return waiting.get(m.shortChannelId()).map(asked -> update(asked, m))
                .orElse(new Ignored(IgnoreReason.UNKNOWN_CHANNEL));
    }

    /**
     * An update of the other end of a channel of ours, which counts even if the channel is not public. Such a one is
     * accepted without changing the view, and not relayed.
     *
     * @param peer whose direction the update is of
     * @param nowSeconds since the epoch
     */
    public Outcome receive(ChannelUpdate m, PublicKey peer, long nowSeconds) {
        Outcome outcome = receive(m, nowSeconds);
        boolean forUs = outcome instanceof Ignored(IgnoreReason reason)
                && (reason == IgnoreReason.NOT_FOR_US || reason == IgnoreReason.UNKNOWN_CHANNEL);
        if (!forUs) {
            return outcome;
        }
        Optional<IgnoreReason> unusable = unusable(m, nowSeconds);
        if (unusable.isPresent()) {
            return new Ignored(unusable.get());
        }
        // A peer that asks no chain passes on what a stranger says of our channel, even with dont_forward.
        return GossipSignatures.isValid(m, peer) ? new Accepted(this, List.of()) : outcome;
    }

    /** BOLT 7, "The node_announcement Message". @param nowSeconds since the epoch */
    public Outcome receive(NodeAnnouncement m, long nowSeconds) {
        // Before all else: what is not known yet may be kept until it is.
        if (isTooLong(m.features(), m.extra()) || m.addresses().length() > GossipRules.MAX_FIELD_BYTES) {
            return new Ignored(IgnoreReason.TOO_LONG);
        }
        Optional<Node> node = graph.node(m.nodeId());
        if (node.isEmpty()) {
            // Only the latest waits: anybody could replay what a wrong clock has dated, and crowd out the true one.
            return new Ignored(isFuture(m.timestamp(), nowSeconds).orElse(IgnoreReason.UNKNOWN_NODE));
        }
        Optional<IgnoreReason> useless = useless(node.get(), m, nowSeconds);
        if (useless.isPresent()) {
            return new Ignored(useless.get());
        }
        if (!AddressDescriptors.areComplete(m.addresses())) {
            return new Rejected("node_announcement of " + m.nodeId() + ": an address is cut off", false);
        }
        UpdateBudget budget = budgets(nowSeconds).of(node.get(), m);
        if (budget.isEmpty() && !m.nodeId().equals(rules.nodeId())) {
            return new Ignored(IgnoreReason.RATE_LIMITED);
        }
        if (!GossipSignatures.isValid(m)) {
            return GossipSignatures.isValidToLnd(m) ? new Ignored(IgnoreReason.HIGH_SIGNATURE)
                    : new Rejected("node_announcement of " + m.nodeId() + ": invalid signature", true);
        }
        return announced(m, budget);
    }

    /**
     * The funding output of a channel was spent in this block, or its own block was reorganised out at this height.
     * The channel is kept a while: the spend may be a splice, and a transaction may come back.
     */
    public NetworkView fundingSpent(ShortChannelId shortChannelId, int blockHeight) {
        NetworkView view = with(graph, waiting.without(shortChannelId));
        return graph.channel(shortChannelId)
                .map(channel -> view.with(graph.with(channel.spentAt(blockHeight)), view.waiting)).orElse(view);
    }

    /** The blocks above this height were reorganised out, and what was spent in them is unspent again. */
    public NetworkView rolledBackTo(int blockHeight) {
        Graph next = graph;
        for (Channel channel : graph.channels()) {
            if (channel.spentHeight().filter(spent -> spent > blockHeight).isPresent()) {
                next = next.with(channel.unspent());
            }
        }
        return with(next, waiting);
    }

    /**
     * Forgets the channels that are over ({@link Pruning}), and some that were refused. Once for each block.
     *
     * @param blockHeight of the best block
     * @param nowSeconds since the epoch
     */
    public NetworkView pruned(int blockHeight, long nowSeconds) {
        return new NetworkView(rules, Pruning.of(graph, rules, blockHeight, nowSeconds), waiting,
                refused.at(blockHeight));
    }

    /** As {@link #pruned}, but stale channels stay. */
    public NetworkView withoutSpent(int blockHeight) {
        return new NetworkView(rules, Pruning.ofSpent(graph, blockHeight), waiting, refused.at(blockHeight));
    }

    Accepted announced(NodeAnnouncement m, UpdateBudget budget) {
        NetworkView view = with(graph.with(new Node.Announced(m, spent(budget))), waiting);
        // "If more than one type 5 address is announced: MUST not forward the node_announcement."
        boolean silent = AddressDescriptors.hostnames(m.addresses()) > 1 || !view.graph.hasCheckedChannel(m.nodeId());
        return new Accepted(view, silent ? List.of() : List.of(m));
    }

    private Outcome update(Channel channel, ChannelUpdate m, long nowSeconds) {
        int direction = Direction.of(m);
        Optional<IgnoreReason> useless = useless(channel, m, nowSeconds);
        if (useless.isPresent()) {
            return new Ignored(useless.get());
        }
        UpdateBudget budget = budgets(nowSeconds).of(channel, m);
        if (budget.isEmpty() && !channel.nodeId(direction).equals(rules.nodeId())) {
            return new Ignored(IgnoreReason.RATE_LIMITED);
        }
        if (!GossipSignatures.isValid(m, channel.nodeId(direction))) {
            // Whoever holds both funding keys can have announced other nodes to others, who pass this on in good faith.
            return new Ignored(IgnoreReason.UNKNOWN_CHANNEL);
        }
        return updated(channel, m, budget);
    }

    static Optional<IgnoreReason> useless(Channel channel, ChannelUpdate m, long nowSeconds) {
        Optional<Direction> known = channel.direction(Direction.of(m));
        if (known.filter(latest -> !GossipRules.isNewer(m.timestamp(), latest.update().timestamp(), nowSeconds))
                .isPresent()) {
            return Optional.of(IgnoreReason.NOT_NEWER);
        }
        if (channel.isSpent() && !Direction.isDisabled(m)) {
            return Optional.of(IgnoreReason.CLOSING);
        }
        return m.htlcMaximumMsat() > channel.htlcLimitMsat()
                ? Optional.of(IgnoreReason.INVALID_LIMITS) : Optional.empty();
    }

    Accepted updated(Channel channel, ChannelUpdate m, UpdateBudget budget) {
        Channel updated = channel.with(Direction.of(m), new Direction(m, spent(budget)));
        NetworkView view = with(graph.with(updated), waiting);
        if (!channel.isChecked() || view.graph.channel(m.shortChannelId()).isEmpty()) {
            return new Accepted(view, List.of());
        }
        // The announcement waited for the first update: without one it MUST NOT be sent.
        return new Accepted(view,
                channel.hasUpdate() || channel.isSpent() ? List.of(m) : List.of(channel.announcement(), m));
    }

    /**
     * Until the chain has confirmed the announcement it may be a forger's, who put his own keys to a channel of others:
     * then it is not the update that is wrong, nor who sends it. Nor is it old for what the forger has signed.
     */
    private Outcome update(Waiting asked, ChannelUpdate m) {
        if (asked.updates().contains(m)) {
            return new Ignored(IgnoreReason.NOT_NEWER);
        }
        ChannelAnnouncement announcement = asked.announcement();
        if (!GossipSignatures.isValid(m, Direction.of(m) == 0 ? announcement.nodeId1() : announcement.nodeId2())) {
            return new Ignored(IgnoreReason.UNKNOWN_CHANNEL);
        }
        return asked.isNews(m) ? new Accepted(with(graph, waiting.with(m.shortChannelId(), asked.with(m))), List.of())
                : new Ignored(IgnoreReason.NOT_NEWER);
    }

    private Optional<IgnoreReason> useless(ChannelAnnouncement m, int blockHeight) {
        if (!m.chainHash().equals(rules.chainHash())) {
            return Optional.of(IgnoreReason.OTHER_CHAIN);
        }
        if (graph.channel(m.shortChannelId()).isPresent() || waiting.get(m.shortChannelId()).isPresent()) {
            return Optional.of(waiting.get(m.shortChannelId()).filter(asked -> !asked.announcement().equals(m))
                    .isPresent() ? IgnoreReason.CONTESTED : IgnoreReason.NOT_NEWER);
        }
        if (refused.has(m.shortChannelId())) {
            return Optional.of(IgnoreReason.NO_ROOM);
        }
        // One block less than the rule: the sender may have heard of the last block before us.
        int confirmations = blockHeight - m.shortChannelId().blockHeight() + 1;
        if (confirmations < rules.confirmations() - 1) {
            return Optional.of(IgnoreReason.NOT_BURIED);
        }
        if (isTooLong(m.features(), m.extra())) {
            return Optional.of(IgnoreReason.TOO_LONG);
        }
        if (!Readable.is(m)) {
            return Optional.of(IgnoreReason.UNREADABLE);
        }
        return waiting.size() < rules.maxWaiting()
                ? Optional.empty() : Optional.of(IgnoreReason.TOO_MANY_WAITING);
    }

    private Optional<IgnoreReason> useless(ChannelUpdate m, long nowSeconds) {
        if (!m.chainHash().equals(rules.chainHash())) {
            return Optional.of(IgnoreReason.OTHER_CHAIN);
        }
        if (m.extra().length() > GossipRules.MAX_FIELD_BYTES) {
            return Optional.of(IgnoreReason.TOO_LONG);
        }
        if ((m.messageFlags() & DONT_FORWARD) != 0 || !Readable.is(m)) {
            return Optional.of(IgnoreReason.NOT_FOR_US);
        }
        return unusable(m, nowSeconds);
    }

    private static Optional<IgnoreReason> unusable(ChannelUpdate m, long nowSeconds) {
        if (m.htlcMinimumMsat() < 0 || m.htlcMaximumMsat() < m.htlcMinimumMsat()) {
            return Optional.of(IgnoreReason.INVALID_LIMITS);
        }
        if (nowSeconds - m.timestamp() > GossipRules.STALE_SECONDS) {
            return Optional.of(IgnoreReason.STALE);
        }
        return isFuture(m.timestamp(), nowSeconds);
    }

    private Optional<IgnoreReason> useless(Node node, NodeAnnouncement m, long nowSeconds) {
        Optional<IgnoreReason> future = isFuture(m.timestamp(), nowSeconds);
        if (future.isPresent() || !isNews(node, m, nowSeconds)) {
            return Optional.of(future.orElse(IgnoreReason.NOT_NEWER));
        }
        return Readable.is(m) ? Optional.empty() : Optional.of(IgnoreReason.UNREADABLE);
    }

    static boolean isNews(Node node, NodeAnnouncement m, long nowSeconds) {
        return node.announcement().filter(known -> !GossipRules.isNewer(m.timestamp(), known.timestamp(), nowSeconds))
                .isEmpty();
    }

    private static Optional<IgnoreReason> isFuture(long timestamp, long nowSeconds) {
        return GossipRules.isFuture(timestamp, nowSeconds)
                ? Optional.of(IgnoreReason.TOO_FAR_IN_FUTURE) : Optional.empty();
    }

    private static boolean isTooLong(Features features, Bytes extra) {
        return features.bits().length() > GossipRules.MAX_FIELD_BYTES
                || extra.length() > GossipRules.MAX_FIELD_BYTES;
    }

    Budgets budgets(long nowSeconds) {
        return new Budgets(rules, nowSeconds);
    }

    /** Our own messages are not limited, so they may find the bucket empty. */
    private static UpdateBudget spent(UpdateBudget budget) {
        return budget.isEmpty() ? budget : budget.spent();
    }

    /** Whatever lets the graph grow comes through here. What gives way may be what has just come. */
    NetworkView with(Graph nextGraph, PersistentMap<ShortChannelId, Waiting> nextWaiting) {
        Graph fitting = nextGraph;
        Refused more = refused;
        for (Optional<Worth> least; (least = Pruning.surplus(fitting, rules)).isPresent();) {
            fitting = fitting.without(least.get().shortChannelId());
            more = more.with(least.get());
        }
        return new NetworkView(rules, fitting, nextWaiting, more);
    }
}
