package lnhub.actors.peer;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import lnhub.actors.acceptor.Verdict;
import lnhub.actors.forward.ChannelStateChanges;
import lnhub.actors.forward.NodeChannels;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Live;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.OpenChannel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What channels that peers open may take of this node. Until their funding has confirmed they cost nobody anything, and
 * a stranger can have as many names as he likes; afterwards they stay in memory. For all threads.
 */
public final class Openings {
    private static final Logger LOG = LoggerFactory.getLogger(Openings.class);
    /**
     * Channels that are being agreed upon, or wait for their funding; one that never comes is waited for during two
     * weeks (BOLT 2).
     */
    static final int MAX_UNCONFIRMED = 1_000;
    static final String NO_PLACE = "too many channels of others wait for their funding to confirm";
    /**
     * A funder may give its channel up at once and open the next one. The journal and the lists of channels keep some
     * rows of each for good, so its place is free only after this time.
     */
    static final Duration PLACE_KEPT_FOR = Duration.ofDays(1);
    /** An idle channel takes a tenth of this, and the few HTLCs for which it always has room a quarter. */
    static final long HEAP_PER_CHANNEL = 128 << 10;
    static final String FULL = "this node has as many channels as its memory is for";
    /** After a start. A channel that nobody has by then has ended, perhaps in another process. */
    private static final Duration READ_WITHIN = Duration.ofMinutes(10);
    /** Each keeps its open_channel in memory until the wallet answers, whether or not its sender is still there. */
    private static final int MAX_AWAITING_SCRIPT = 200;
    /** Whoever raises the fee rate of such a channel turns the HTLCs in it into fees; those that there are go on. */
    private static final Features WITHOUT_ANCHORS = Features.of(Features.STATIC_REMOTEKEY);

    private final BiFunction<PublicKey, OpenChannel, CompletionStage<Verdict>> acceptors;
    private final Supplier<CompletionStage<Bytes>> newScript;
    private final NodeChannels channels;
    private final Predicate<PublicKey> isKnown;
    private final InstantSource clock;
    private final long mostChannels;
    private final AtomicBoolean toldFull = new AtomicBoolean();
    /** The oldest first; no more than there are places. */
    private final Deque<GivenUp> givenUp = new ArrayDeque<>();
    private final Map<PublicKey, Integer> givenUpBy = new HashMap<>();
    /** Those without a record yet: nobody is asked again before they get one, however long the peer waits with it. */
    private final Set<ChannelRef> begun = ConcurrentHashMap.newKeySet();
    /** Those from before the start that have not been read: they are among the last, and new ones wait for nobody. */
    private final Set<ChannelRef> unread = ConcurrentHashMap.newKeySet();
    private volatile Instant allReadAt = Instant.MIN;
    private final Semaphore awaitingScript = new Semaphore(MAX_AWAITING_SCRIPT);
    private Optional<CompletableFuture<Bytes>> spare = Optional.empty();

    /** A channel of a peer's that has ended without its funding. */
    private record GivenUp(PublicKey peer, Instant at) {
    }

    /**
     * @param acceptors whether the operator's programs let a peer open a channel; may take long, never blocks
     * @param newScript of the wallet
     * @param isKnown whether a node has a channel with anybody
     * @param heapBytes of this process, which may be left with all channels of the node
     */
    public Openings(BiFunction<PublicKey, OpenChannel, CompletionStage<Verdict>> acceptors,
            Supplier<CompletionStage<Bytes>> newScript, NodeChannels channels, Predicate<PublicKey> isKnown,
            InstantSource clock, long heapBytes) {
        this.mostChannels = heapBytes / HEAP_PER_CHANNEL;
        this.acceptors = acceptors;
        this.isKnown = isKnown;
        this.clock = clock;
        this.newScript = newScript;
        this.channels = channels;
        channels.stateChanges().listen(this::changed);
    }

    /** @param unconfirmed channels in the database: they keep their places until any process has them */
    public Openings beside(Set<ChannelRef> unconfirmed) {
        allReadAt = clock.instant().plus(READ_WITHIN);
        unread.addAll(unconfirmed);
        return this;
    }

    /**
     * Whether the peer may open a channel. For nodes of the graph there are as many places again, and no more: one
     * small output can be announced under new names after every block. For those with an open channel there are as
     * many more as the heap is for, and no more either: its coin can open one under a new name as soon as it is closed.
     */
    boolean admits(PublicKey peer) {
        long places = !channels.with(peer).isEmpty() ? 2 * MAX_UNCONFIRMED + mostChannels
                : isKnown.test(peer) ? 2 * MAX_UNCONFIRMED : MAX_UNCONFIRMED;
        unread.removeIf(clock.instant().isAfter(allReadAt) ? any -> true : channels::isHosted);
        return begun.size() + unread.size() + channels.unconfirmed() + givenUp() < places;
    }

    /** Those that wait for their funding are left out: anybody could fill the node with them. */
    private boolean isFull() {
        boolean full = channels.confirmed() >= mostChannels;
        if (toldFull.compareAndSet(!full, full) && full) {
            LOG.warn("the node has {} channels or more, as many as the heap of this process is for: peers may open no"
                    + " more. Give it a larger heap (-Xmx), or close channels", mostChannels);
        }
        return full;
    }

    void begun(ChannelRef ref) {
        begun.add(ref);
    }

    /** It has a record, by which it is counted from now on, or has come to nothing. */
    void settled(ChannelRef ref) {
        begun.remove(ref);
    }

    /** How many channels with this peer wait for their funding, or were given up since yesterday. */
    int unconfirmed(PublicKey peer) {
        return channels.unconfirmed(peer) + givenUp(peer);
    }

    private synchronized int givenUp() {
        freePlaces();
        return givenUp.size();
    }

    private synchronized int givenUp(PublicKey peer) {
        freePlaces();
        return givenUpBy.getOrDefault(peer, 0);
    }

    private void freePlaces() {
        Instant yesterday = clock.instant().minus(PLACE_KEPT_FOR);
        while (!givenUp.isEmpty() && !givenUp.getFirst().at.isAfter(yesterday)) {
            givenUpBy.computeIfPresent(givenUp.removeFirst().peer, (peer, count) -> count == 1 ? null : count - 1);
        }
    }

    /** Whether the peer may open this channel, as the operator's programs say, and then where it pays us. */
    CompletionStage<Verdict> judge(PublicKey peer, OpenChannel message) {
        if (isFull()) {
            return CompletableFuture.completedStage(new Verdict.Refused(FULL));
        }
        if (!admits(peer)) {
            return CompletableFuture.completedStage(new Verdict.Refused(NO_PLACE));
        }
        if (ChannelTlvs.channelType(message.tlvs()).filter(WITHOUT_ANCHORS::equals).isPresent()) {
            return CompletableFuture.completedStage(new Verdict.Refused(
                    "channel_type must have option_anchors: without it fees can eat HTLCs"));
        }
        return acceptors.apply(peer, message).<Verdict>thenCompose(verdict ->
                verdict instanceof Verdict.Accepted accepted && accepted.closeScript().isEmpty()
                        ? withScript(accepted) : CompletableFuture.completedStage(verdict))
                .exceptionally(failure -> new Verdict.Refused("no address to be paid at"));
    }

    private CompletionStage<Verdict> withScript(Verdict.Accepted accepted) {
        CompletionStage<Bytes> script = script();
        if (!awaitingScript.tryAcquire()) {
            return CompletableFuture.completedStage(new Verdict.Refused("too many others want to open a channel"));
        }
        return script.whenComplete((there, failure) -> awaitingScript.release()).thenApply(accepted::paying);
    }

    /**
     * Where the channel pays us when both close it. It is the same until a channel that has it is open: with an address
     * for each attempt a stranger could lead the wallet so far past its last coin that from the mnemonic alone later
     * ones would not be found.
     */
    synchronized CompletionStage<Bytes> script() {
        if (spare.filter(script -> !script.isCompletedExceptionally()).isEmpty()) {
            spare = Optional.of(newScript.get().toCompletableFuture());
        }
        return spare.get();
    }

    private synchronized void changed(ChannelStateChanges.Change change) {
        if (change.after() instanceof Closed closed && change.before().orElse(null) instanceof Live live
                && live.funded().awaitsFunding()) {
            givenUp.add(new GivenUp(closed.params().remoteNodeId(), clock.instant()));
            givenUpBy.merge(closed.params().remoteNodeId(), 1, Integer::sum);
        }
        if (change.after() instanceof Live live && live.funded().routingId().isPresent()) {
            spare = spare.filter(script -> script.isCompletedExceptionally()
                    || !live.funded().params().closeScript().equals(script.getNow(null)));
        }
    }
}
