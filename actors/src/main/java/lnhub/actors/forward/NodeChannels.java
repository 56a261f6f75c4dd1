package lnhub.actors.forward;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import lnhub.protocol.channel.Capacity;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.ForwardRecord;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.limits.ClaimWeight;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.forward.RelayPolicy;

/**
 * The node's channels by reference, short channel id and peer: those of this process, and those that the other
 * members have told of. Written by the channels and by who hears of the others', read by anybody, without locks: a
 * picture, not the truth. What this process knows of its own channels goes before what others tell. Its size is that
 * of the node's own channels.
 */
public final class NodeChannels {
    private final RelayPolicy defaults;
    private final ChannelStateChanges stateChanges = new ChannelStateChanges();
    private final ChannelRecords records = new ChannelRecords();
    private final ChannelUptimes uptimes;
    private final ForwardCounts forwards;
    private final Reputations reputations = new Reputations();
    private final ConcurrentNavigableMap<ChannelRef, Seen> seen = new ConcurrentSkipListMap<>();
    private final Map<ChannelRef, NodeChannel> open = new ConcurrentHashMap<>();
    private final ChannelIndex index = new ChannelIndex();
    private final RemoteChannels remote;
    private final ChangedChannels changed = new ChangedChannels();
    private final Map<ChannelRef, StoredPolicy> policies = new ConcurrentHashMap<>();
    private final FormerPolicies formerPolicies;
    private final Map<ChannelRef, Boolean> funding = new ConcurrentHashMap<>();
    private final UnconfirmedChannels unconfirmed = new UnconfirmedChannels();
    private final Set<ChannelRef> restarting = ConcurrentHashMap.newKeySet();
    private final Set<ChannelRef> disabled = ConcurrentHashMap.newKeySet();
    private final RejectHtlc rejectHtlc = new RejectHtlc();
    private final ChannelSums sums = new ChannelSums();
    private final List<Consumer<ChannelRef>> listeners = new CopyOnWriteArrayList<>();
    private final AtomicBoolean policiesStored = new AtomicBoolean();
    private final AtomicBoolean policiesInDoubt = new AtomicBoolean();
    private volatile boolean feeEngineApplies;
    private volatile Supplier<CompletionStage<Void>> storedPolicies = () -> CompletableFuture.completedFuture(null);

    public NodeChannels(RelayPolicy defaults) {
        this(defaults, System::nanoTime);
    }

    /** @param nanoTime a clock that only goes forward, for how long peers have been connected */
    public NodeChannels(RelayPolicy defaults, LongSupplier nanoTime) {
        this.defaults = defaults;
        this.uptimes = new ChannelUptimes(nanoTime);
        this.forwards = new ForwardCounts(index::get, nanoTime, this::settled);
        records.listen(forwards::recorded);
        this.formerPolicies = new FormerPolicies(nanoTime);
        this.remote = new RemoteChannels(nanoTime, this::heard);
    }

    public ChannelStateChanges stateChanges() {
        return stateChanges;
    }

    public ChannelRecords records() {
        return records;
    }

    /** Of this process's channels only. */
    public ChannelUptimes uptimes() {
        return uptimes;
    }

    /** What has come to the channels of this process, to go on. */
    public ForwardCounts forwards() {
        return forwards;
    }

    public Reputations reputations() {
        return reputations;
    }

    private void settled(ForwardRecord forward, Duration took) {
        get(forward.incoming()).ifPresent(from -> get(forward.outgoing()).ifPresent(to ->
                reputations.settled(from.peer(), to.peer(), forward.feeMsat(), took)));
    }

    /** Told when the policy of a channel of this process changes; on the caller's thread, not to block. */
    public void onPolicy(Consumer<ChannelRef> listener) {
        listeners.add(listener);
    }

    /**
     * The durable state of a channel as it was last, and whether its peer was connected.
     *
     * @param revision the sequence number of its last event
     */
    public record Seen(ChannelRef ref, ChannelState state, boolean connected, long revision) {
        private boolean needsReserve() {
            return ChannelSums.needsReserve(state);
        }
    }

    /** Every channel of this process that is awake and has not ended, in whatever state. */
    public Collection<Seen> seen() {
        return List.copyOf(seen.values());
    }

    /** The same in the order of their references, as they are when the stream comes to them. @param after empty: all */
    public Stream<Seen> seenAfter(Optional<ChannelRef> after) {
        return after.map(ref -> seen.tailMap(ref, false)).orElse(seen).values().stream();
    }

    public Optional<Seen> seen(ChannelRef ref) {
        return Optional.ofNullable(seen.get(ref));
    }

    /** Until it is live or {@link #notFunding}. @param counts for the fee reserve @return when it may be paid for */
    public CompletionStage<Void> funding(ChannelRef ref, boolean counts) {
        funding.put(ref, counts);
        changed.add(ref, false);
        return changed.heard();
    }

    public void notFunding(ChannelRef ref) {
        funding.remove(ref);
        changed.add(ref, true);
    }

    /**
     * How many of the node's channels may need coins of the wallet to end on chain (BOLT 3, anchors), with those being
     * funded and those that are on the way from one member to another.
     */
    public int withAnchors() {
        return (int) funding.values().stream().filter(counts -> counts).count() + withAnchorsHere()
                + remote.withAnchors(ref -> seen.containsKey(ref) || funding.containsKey(ref));
    }

    /** All that the node is funding, whoever pays for them, and some that end. */
    public Stream<ChannelRef> mayBeFunding() {
        return Stream.of(funding.keySet().stream(), seen.values().stream().filter(Seen::needsReserve).map(Seen::ref),
                remote.mayBeFunding()).flatMap(refs -> refs).filter(ref -> index.get(ref).isEmpty());
    }

    /** How many with anchors this process has. */
    public int withAnchorsHere() {
        return sums.withAnchors();
    }

    /**
     * The most HTLCs that a peer may offer in a channel with anchors. A channel keeps the slots that it was opened
     * with: by an earlier setting, or as an acceptor has chosen. Only an open one's can still be filled: what a closing
     * one has in them is part of its {@link ClaimWeight}.
     */
    public int mostSlots() {
        return all().stream().filter(channel -> channel.params().format().allowsCpfp())
                .mapToInt(channel -> channel.params().local().maxAcceptedHtlcs()).max().orElse(0);
    }

    /** What the wallet would have to pay for if all channels of this process ended now, see {@link ClaimWeight}. */
    public long claimWeight() {
        return sums.claimWeight();
    }

    /** The same for the channels of all processes, which have one wallet; more than that while some move. */
    public long promisedWeight() {
        return claimWeight() + remote.claimWeight() + remote.movingWeight(seen::containsKey);
    }

    private void weigh(Seen before, Optional<ChannelState> now) {
        sums.changed(before == null ? ChannelState.NEW : before.state, now.orElse(ChannelState.NEW));
    }

    /** The node's open channels, or the funded ones of this process in whatever state: which are more. */
    public long confirmed() {
        return Math.max(index.size(), sums.live() - unconfirmed.size());
    }

    /** How many channels of this process wait for their funding to confirm, though they may be closing already. */
    public int unconfirmed() {
        return unconfirmed.size();
    }

    /** The same of those with one peer. */
    public int unconfirmed(PublicKey peer) {
        return unconfirmed.with(peer);
    }

    /**
     * The state or connection of a channel of this process has changed.
     *
     * @param revision the sequence number of its last event
     * @return the channel, if others must be told that it can be used now, or cannot any more
     */
    public Optional<NodeChannel> update(ChannelRef ref, ChannelState state, boolean connected, long revision) {
        restarting.remove(ref);
        if (state instanceof Live live && live.countsAsUnconfirmed()) {
            unconfirmed.add(ref, live.funded().params().remoteNodeId());
        } else {
            unconfirmed.remove(ref);
        }
        if (state instanceof Closed) {
            weigh(seen.remove(ref), Optional.empty());
            uptimes.forget(ref);
            formerPolicies.forget(ref);
            remote.ended(ref);
        } else {
            weigh(seen.put(ref, new Seen(ref, state, connected, revision)), Optional.of(state));
            uptimes.saw(ref, connected);
        }
        funding.remove(ref); // Only now: who asks meanwhile must find it in one or the other.
        NodeChannel before = open.get(ref);
        // Its policy is read in the same step: one that is set meanwhile is found here, or applied afterwards.
        Optional<NodeChannel> now = Optional.ofNullable(open.compute(ref, (key, was) ->
                state instanceof Normal normal ? channel(ref, normal, connected) : null));
        show(ref, state instanceof Closed);
        return now.isEmpty() ? Optional.ofNullable(before).map(NodeChannel::unusable)
                : now.filter(channel -> before == null || before.usable() != channel.usable()
                        || !before.shortChannelId().equals(channel.shortChannelId()));
    }

    private NodeChannel channel(ChannelRef ref, Normal normal, boolean connected) {
        Capacity capacity = Capacity.of(normal);
        return new NodeChannel(ref, normal.funded().params(), normal.funded().funding().output(),
                normal.funded().routingId().orElseThrow(),
                normal.funded().remoteAlias(), connected && capacity.open(), capacity.sendableMsat(),
                capacity.freeSlots(), policy(ref),
                normal.funded().splices().former()).with(policy(ref));
    }

    /** After what is known of this channel was written. */
    private void show(ChannelRef ref, boolean ended) {
        index.show(ref, this::find);
        changed.add(ref, ended);
    }

    private Optional<NodeChannel> find(ChannelRef ref) {
        return seen.containsKey(ref) ? Optional.ofNullable(open.get(ref))
                : remote.get(ref).flatMap(HostedChannel::open);
    }

    /** An entity that is stopped before it has restarted says nothing more: then its new host speaks for it. */
    private void heard(ChannelRef ref) {
        Seen own = seen.get(ref);
        boolean elsewhere = own != null && restarting.contains(ref)
                && remote.get(ref).map(claim -> claim.revision() >= own.revision()).orElse(false);
        if (elsewhere) {
            left(ref);
        } else {
            index.show(ref, this::find);
        }
    }

    /**
     * The channel's entity is not in this process any more, but the channel lives on: in another member, or later.
     * Nobody is told that it cannot be used: that is for its new host to say.
     */
    public void left(ChannelRef ref) {
        restarting.remove(ref);
        unconfirmed.remove(ref);
        boolean wasFunding = funding.remove(ref) != null;
        Seen was = seen.remove(ref);
        if (was != null && was.needsReserve()) {
            remote.keep(ref, was.state.claimWeight());
            remote.moves(ref, open.containsKey(ref));
        }
        weigh(was, Optional.empty());
        open.remove(ref);
        uptimes.forget(ref);
        if (was != null || wasFunding) {
            show(ref, false);
        }
    }

    /**
     * The channel's entity has failed and starts again: until it has, nothing goes through it.
     *
     * @return as {@link #update}
     */
    public Optional<NodeChannel> restarting(ChannelRef ref) {
        Seen was = seen.computeIfPresent(ref, (key, now) -> new Seen(ref, now.state(), false, now.revision()));
        if (was == null) {
            return Optional.empty();
        }
        restarting.add(ref);
        uptimes.saw(ref, false);
        boolean usable = Optional.ofNullable(open.get(ref)).map(NodeChannel::usable).orElse(false);
        NodeChannel now = open.computeIfPresent(ref, (key, channel) -> channel.unusable());
        show(ref, false);
        return usable ? Optional.ofNullable(now) : Optional.empty();
    }

    /** What was set for a channel, which need not be open; else what we ask for everywhere. */
    public RelayPolicy policy(ChannelRef ref) {
        StoredPolicy stored = policies.get(ref);
        return stored == null ? defaults : stored.policy();
    }

    /** Empty for a channel that has the default policy. */
    public Optional<StoredPolicy> stored(ChannelRef ref) {
        return Optional.ofNullable(policies.get(ref));
    }

    /** The channel as the operator takes it over: nobody would move the engine's HTLC limit and discount any more. */
    public NodeChannel withoutEngine(NodeChannel channel) {
        return stored(channel.ref()).filter(StoredPolicy::isByEngine).isEmpty() ? channel
                : channel.with(StoredPolicy.withoutEngine(channel.policy()));
    }

    /** The same to be stored: a largest HTLC that the operator has not set goes on following the capacity. */
    public RelayPolicy operatorsPolicy(NodeChannel channel) {
        RelayPolicy shown = withoutEngine(channel).policy();
        return shown.between(shown.htlcMinimumMsat(), stored(channel.ref()).filter(row -> !row.isByEngine())
                .map(StoredPolicy::policy).orElse(defaults).htlcMaximumMsat());
    }

    public boolean isPinned(ChannelRef ref) {
        return stored(ref).filter(StoredPolicy::pinned).isPresent();
    }

    /** Whether the fee engine sets this channel's fees and its largest HTLC. */
    public boolean isManagedByEngine(ChannelRef ref) {
        return feeEngineApplies && !isPinned(ref);
    }

    public RelayPolicy defaults() {
        return defaults;
    }

    /** Before policies are loaded. Where the fee engine does not apply its decisions, only its last fees stay. */
    public void feeEngineApplies(boolean applies) {
        feeEngineApplies = applies;
    }

    /** What we ask for forwarding through this channel from now on, whichever member hosts it. */
    public void setStored(ChannelRef ref, StoredPolicy row) {
        StoredPolicy stored = row.inForce(defaults, feeEngineApplies);
        RelayPolicy policy = stored.policy();
        RelayPolicy before = Optional.ofNullable(policies.put(ref, stored)).map(StoredPolicy::policy).orElse(defaults);
        if (policy.equals(before)) {
            return;
        }
        // The channel may show the new one already, when its host has told of it first.
        get(ref).ifPresent(channel -> formerPolicies.ended(ref, channel.possible(before)));
        remote.setPolicy(ref, policy);
        boolean here = open.computeIfPresent(ref, (key, channel) -> channel.with(policy)) != null;
        show(ref, false);
        if (here) {
            listeners.forEach(listener -> listener.accept(ref));
        }
    }

    public RejectHtlc rejectHtlc() {
        return rejectHtlc;
    }

    /** The channels that the operator has disabled with UpdateChanStatus. */
    public Set<ChannelRef> disabled() {
        return Collections.unmodifiableSet(disabled);
    }

    /** A channel of this process signs a new channel_update if this is a change. */
    public void setDisabled(ChannelRef ref, boolean now) {
        if ((now ? disabled.add(ref) : disabled.remove(ref)) && open.containsKey(ref)) {
            listeners.forEach(listener -> listener.accept(ref));
        }
    }

    /** What an HTLC through this channel may go by: what we ask for now, then what we asked for until lately. */
    public List<RelayPolicy> accepted(NodeChannel channel) {
        List<RelayPolicy> former = formerPolicies.of(channel.ref());
        Optional<RelayPolicy> replaced = stored(channel.ref()).flatMap(one -> one.formerAt(System.currentTimeMillis()));
        return former.isEmpty() && replaced.isEmpty() ? List.of(channel.policy())
                : Stream.of(Stream.of(channel.policy()), former.stream(), replaced.stream()).flatMap(all -> all)
                        .toList();
    }

    /** Policies were stored by this process, and are set here: the others must read them. */
    public void policiesStored() {
        policiesStored.set(true);
    }

    /** Whether policies were stored by this process since this was asked last. */
    public boolean takePoliciesStored() {
        return policiesStored.getAndSet(false);
    }

    /** Set when a write of policies has failed here, and may have been done all the same: all must read them. */
    public AtomicBoolean policiesInDoubt() {
        return policiesInDoubt;
    }

    /** @param load reads the stored policies and sets them; it does not block */
    public void onPoliciesStored(Supplier<CompletionStage<Void>> load) {
        storedPolicies = load;
    }

    /** Another member has stored policies. */
    public CompletionStage<Void> loadPolicies() {
        return storedPolicies.get();
    }

    /** What the others have told; only who hears them writes it. */
    public RemoteChannels remote() {
        return remote;
    }

    /** @param wanted whether there are others who want to know what changes here */
    public void share(boolean wanted) {
        changed.wanted(wanted);
    }

    /** The channels of this process of which something has changed since this was asked last, and which have ended. */
    public Map<ChannelRef, Boolean> takeChanged() {
        return changed.take();
    }

    /** A channel of this process as others are told of it; none that has ended, or is only being negotiated. */
    public Optional<HostedChannel> hosted(ChannelRef ref) {
        Optional<Boolean> counts = Optional.ofNullable(funding.get(ref));
        return seen(ref).filter(known -> known.state instanceof Live).map(known -> HostedChannel.of(known,
                        Optional.ofNullable(open.get(ref)), known.needsReserve() || counts.orElse(false)))
                .or(() -> counts.map(anchors -> new HostedChannel(ref, Optional.empty(), anchors, 0)));
    }

    public List<HostedChannel> hosted() {
        return Stream.concat(seen.keySet().stream(), funding.keySet().stream()).distinct()
                .flatMap(ref -> hosted(ref).stream()).toList();
    }

    public boolean needsPeer(ChannelRef ref) {
        return hosted(ref).or(() -> remote.get(ref)).filter(HostedChannel::needsPeer).isPresent();
    }

    /** Whether it is awake in any process, in whatever state. */
    public boolean isHosted(ChannelRef ref) {
        return seen.containsKey(ref) || remote.get(ref).isPresent();
    }

    /** Whether one with anchors has lately moved, or failed to write, and is not awake again. */
    public boolean missesOne() {
        return remote.isAnyBetween(seen::containsKey);
    }

    public Optional<NodeChannel> get(ChannelRef ref) {
        return index.get(ref);
    }

    public Optional<NodeChannel> get(ShortChannelId id) {
        return index.get(id);
    }

    /** @param name its own, or the alias that its peer was given; what is no channel of ours keeps its name */
    public ShortChannelId idOf(ShortChannelId name) {
        return index.idOf(name);
    }

    public Collection<NodeChannel> all() {
        return index.all();
    }

    /** The node's channels with one peer; as cheap as they are few. */
    public List<NodeChannel> with(PublicKey peer) {
        return index.with(peer);
    }

    /** Whether no HTLC may use this name, nor learn that it is one of ours (BOLT 2, "The channel_ready Message"). */
    boolean isHidden(ShortChannelId name) {
        return index.isHidden(name);
    }
}
