package lnhub.actors.payment;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * Waits for channels that come back after a start: a payment that may have a route with them need not fail, as long as
 * it has time. Nobody waits for what they could not carry, nor for a peer that was back and has left again.
 */
public final class PatientFinder implements RouteFinder {
    /** Whose peer has not come back by then is not waited for. */
    private static final Duration BACK_WITHIN = Duration.ofMinutes(1);
    /** By then a peer that is back has told of the nodes around it. A whole mainnet takes longer, and nobody waits. */
    private static final Duration TOLD_WITHIN = Duration.ofSeconds(3);
    private static final long PAUSE_MS = 500;
    /** Each look takes milliseconds of a processor that waking channels need: the more wait, the rarer they are. */
    private static final long PAUSE_FOR_EACH_MS = 50;

    private final GraphRouteFinder finder;
    private final NodeChannels channels;
    private final Set<ChannelRef> away = ConcurrentHashMap.newKeySet();
    private final InstantSource clock;
    private final BooleanSupplier chainIsHeard;
    private final long startMs;
    private final LongFunction<Executor> later;
    private final AtomicInteger waiting = new AtomicInteger();

    public PatientFinder(GraphRouteFinder finder, NodeChannels channels, Collection<ChannelRef> open, InstantSource clock,
            BooleanSupplier chainIsHeard) {
        this(finder, channels, open, clock, chainIsHeard,
                ms -> CompletableFuture.delayedExecutor(ms, TimeUnit.MILLISECONDS));
    }

    /** @param open the channels that were open before the start. @param later who runs something in so many ms */
    public PatientFinder(GraphRouteFinder finder, NodeChannels channels, Collection<ChannelRef> open, InstantSource clock,
            BooleanSupplier chainIsHeard, LongFunction<Executor> later) {
        this.chainIsHeard = chainIsHeard;
        this.finder = finder;
        this.channels = channels;
        this.away.addAll(open);
        this.clock = clock;
        this.startMs = clock.millis();
        this.later = later;
    }

    @Override
    public void given(Bytes32 requestId, Path path) {
        finder.given(requestId, path);
    }

    @Override
    public CompletionStage<Answer> find(Wanted wanted) {
        int awayBefore = away.size();
        if (awayBefore > 0 && !chainIsHeard.getAsBoolean() && hasJustStarted() && hasTime(wanted, PAUSE_MS)) {
            // A channel may be back first: it would refuse every deadline, and be avoided for that.
            return findLater(wanted, PAUSE_MS);
        }
        return finder.find(wanted).thenCompose(answer -> {
            long pauseMs = Math.max(PAUSE_MS, waiting.get() * PAUSE_FOR_EACH_MS);
            if (answer instanceof Answer.Found || !hasTime(wanted, pauseMs)) {
                return CompletableFuture.completedFuture(answer);
            }
            Set<ChannelRef> stillAway = away();
            if (stillAway.size() < awayBefore) {
                // It may have come back while the search ran, too late to be in it.
                return find(wanted);
            }
            return finder.mayFind(wanted, stillAway).thenCompose(maybe -> maybe ? findLater(wanted, pauseMs)
                    : CompletableFuture.completedFuture(answer));
        });
    }

    /**
     * So much that it can still be told why there is no route, not only that it is late. Parts that are under way may
     * fail meanwhile, and then there is more to look for: they are not waited with.
     */
    private boolean hasTime(Wanted wanted, long pauseMs) {
        return !wanted.isRest() && clock.millis() + pauseMs + PAUSE_MS < wanted.untilMs();
    }

    private CompletionStage<Answer> findLater(Wanted wanted, long pauseMs) {
        waiting.incrementAndGet();
        return CompletableFuture.runAsync(waiting::decrementAndGet, later.apply(pauseMs))
                .thenCompose(now -> find(wanted));
    }

    private boolean hasJustStarted() {
        return clock.millis() - startMs < BACK_WITHIN.toMillis();
    }

    private Set<ChannelRef> away() {
        if (!hasJustStarted()) {
            away.clear();
        }
        away.removeIf(this::isBack);
        return Set.copyOf(away);
    }

    private boolean isBack(ChannelRef ref) {
        Optional<NodeChannels.Seen> here = channels.seen(ref);
        return here.map(seen -> !(seen.state() instanceof Normal)
                        || channels.uptimes().connectedFor(ref).compareTo(TOLD_WITHIN) >= 0)
                .orElseGet(() -> channels.get(ref).filter(NodeChannel::usable).isPresent());
    }
}
