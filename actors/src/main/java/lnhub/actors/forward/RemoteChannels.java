package lnhub.actors.forward;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.forward.RelayPolicy;

/**
 * What the other members have told of the channels that they host. What one of them tells arrives in order, but not
 * in any order with what another one tells: while a channel moves, both may say that they have it, or neither. So what
 * each says is kept apart until it takes it back. A member is named by anything that is equal only for the same
 * incarnation. Its size is that of the node's channels.
 */
public final class RemoteChannels {
    /** A channel that nobody hosts is counted for the fee reserve no longer: it may have ended unheard. */
    private static final Duration MOVING_AT_MOST = Duration.ofMinutes(10);
    private static final Duration OUTAGE = Duration.ofMinutes(1);
    /** A new host tells its claim weight every second, and may have told of the channel before. */
    private static final Duration WEIGHED_WITHIN = Duration.ofSeconds(5);

    private static final Comparator<Claim> LATEST =
            Comparator.<Claim>comparingLong(claim -> claim.channel.revision()).thenComparingLong(Claim::order);

    private final Map<ChannelRef, List<Claim>> claims = new ConcurrentHashMap<>();
    private final Map<ChannelRef, Move> moving = new ConcurrentHashMap<>();
    private final Map<Object, Long> claimWeights = new ConcurrentHashMap<>();
    /** Of members that channels have left, and of channels that have left this one. */
    private final Map<Object, Kept> kept = new ConcurrentHashMap<>();
    private final AtomicLong order = new AtomicLong();
    private final LongSupplier nanoTime;
    private final Consumer<ChannelRef> changed;
    private volatile Consumer<ChannelRef> arrived = ref -> { };
    /** When a channel last left its host, or came to another member. */
    private volatile long movedNanos;
    /** Since when the database owes an answer. */
    private volatile OptionalLong askedNanos = OptionalLong.empty();

    private record Move(long sinceNanos, boolean wasOpen) {
    }

    private record Kept(long weight, long sinceNanos) {
    }

    /** @param order in which members were heard of as hosts; decides only between equal revisions */
    private record Claim(Object member, HostedChannel channel, long order) {
    }

    /** @param changed told of each channel of which something else is known now */
    RemoteChannels(LongSupplier nanoTime, Consumer<ChannelRef> changed) {
        this.nanoTime = nanoTime;
        this.changed = changed;
    }

    /** @param listener told of each recorded channel that a member says to host, and has not until then */
    public void onArrival(Consumer<ChannelRef> listener) {
        arrived = listener;
    }

    /** The member hosts the channel, and this is how it is. */
    public void here(Object member, HostedChannel channel) {
        if (channel.isRecorded() && claims.getOrDefault(channel.ref(), List.of()).stream()
                .noneMatch(claim -> claim.member.equals(member) && claim.channel.isRecorded())) {
            arrived.accept(channel.ref());
        }
        claims.compute(channel.ref(), (ref, known) -> with(known == null ? List.of() : known, member, channel));
        if (moving.containsKey(channel.ref())) {
            movedNanos = nanoTime.getAsLong();
        }
        moving.remove(channel.ref());
        changed.accept(channel.ref());
    }

    private List<Claim> with(List<Claim> known, Object member, HostedChannel channel) {
        long since = known.stream().filter(claim -> claim.member.equals(member)).mapToLong(Claim::order).findFirst()
                .orElseGet(order::incrementAndGet);
        List<Claim> all = new ArrayList<>(without(known, member));
        all.add(new Claim(member, channel, since));
        return List.copyOf(all);
    }

    private static List<Claim> without(List<Claim> known, Object member) {
        return known.stream().filter(claim -> !claim.member.equals(member)).toList();
    }

    /** Of a channel that the member does not host there is nothing to change. */
    public void balance(Object member, BalanceChange change) {
        update(member, change.ref(), change::applied);
    }

    private void update(Object member, ChannelRef ref, UnaryOperator<HostedChannel> next) {
        claims.computeIfPresent(ref, (key, known) -> known.stream().map(claim -> claim.member.equals(member)
                ? new Claim(member, next.apply(claim.channel), claim.order) : claim).toList());
        changed.accept(ref);
    }

    /** The member hosts the channel no longer; another one does, or will. */
    public void left(Object member, ChannelRef ref) {
        claims.computeIfPresent(ref, (key, known) -> {
            List<Claim> rest = without(known, member);
            // Others weigh nothing, and strangers can have openings leave all the time.
            if (known.stream().anyMatch(claim -> claim.channel.anchors() && claim.channel.isRecorded())) {
                keep(member, claimWeights.getOrDefault(member, 0L));
                if (rest.isEmpty()) {
                    moves(ref, known.stream().allMatch(claim -> claim.channel.open().isPresent()));
                }
            }
            return rest.isEmpty() ? null : rest;
        });
        changed.accept(ref);
    }

    /** The channel has ended: whoever still says to host it has not heard of it. */
    public void ended(ChannelRef ref) {
        moving.remove(ref);
        if (claims.remove(ref) != null) {
            changed.accept(ref);
        }
    }

    /** Everything that the member hosts, and nothing else. */
    public void replace(Object member, Collection<HostedChannel> channels) {
        Set<ChannelRef> hosted = new HashSet<>();
        channels.forEach(channel -> hosted.add(channel.ref()));
        channels.forEach(channel -> here(member, channel));
        of(member).stream().filter(ref -> !hosted.contains(ref)).forEach(ref -> left(member, ref));
    }

    /** The member is gone for good, and what it hosted will wake up elsewhere. */
    public void removed(Object member) {
        of(member).forEach(ref -> left(member, ref));
        claimWeights.remove(member);
    }

    /** Its {@link NodeChannels#claimWeight}. */
    public void claimWeight(Object member, long weight) {
        claimWeights.put(member, weight);
    }

    /** That of all other members: they have one wallet, whose owner must keep what any of them has promised. */
    public long claimWeight() {
        return claimWeights.values().stream().mapToLong(Long::longValue).sum();
    }

    /** The member does not answer now: nothing can be sent through its channels until all of them are told again. */
    public void unreachable(Object member) {
        of(member).forEach(ref -> update(member, ref, channel ->
                channel.with(channel.open().map(NodeChannel::unusable), channel.revision())));
    }

    /** Nothing that was told so far counts. */
    public void clear() {
        List.copyOf(claims.keySet()).forEach(ref -> List.copyOf(claims.getOrDefault(ref, List.of()))
                .forEach(claim -> left(claim.member, ref)));
        claimWeights.clear();
    }

    /** Until it answers none that lacks a host is given up: without the database no channel can end. */
    public synchronized void databaseAsked() {
        askedNanos = OptionalLong.of(askedNanos.orElseGet(nanoTime));
    }

    /** After an outage they are waited for anew. */
    public synchronized void databaseAnswered() {
        long now = nanoTime.getAsLong();
        if (now - askedNanos.orElse(now) >= OUTAGE.toNanos()) {
            moving.replaceAll((ref, move) -> new Move(now, move.wasOpen));
            kept.replaceAll((of, old) -> new Kept(old.weight, now));
        }
        askedNanos = OptionalLong.empty();
    }

    private boolean isGivenUp(long sinceNanos, long now) {
        return askedNanos.orElse(now) - sinceNanos >= MOVING_AT_MOST.toNanos();
    }

    private List<ChannelRef> of(Object member) {
        return claims.entrySet().stream().filter(entry -> entry.getValue().stream()
                .anyMatch(claim -> claim.member.equals(member))).map(Map.Entry::getKey).toList();
    }

    // --- for the picture ---

    /** As the member that hosts it has told, or as the last of those that say so. */
    Optional<HostedChannel> get(ChannelRef ref) {
        return Optional.ofNullable(claims.get(ref)).flatMap(all -> all.stream().max(LATEST)).map(Claim::channel);
    }

    /** Until the host tells the same. */
    void setPolicy(ChannelRef ref, RelayPolicy policy) {
        claims.computeIfPresent(ref, (key, known) -> known.stream().map(claim -> new Claim(claim.member,
                claim.channel.with(claim.channel.open().map(open -> open.with(policy)), claim.channel.revision()),
                claim.order)).toList());
    }

    /** Nobody hosts this channel now that may need the wallet's coins. {@link #between} forgets it again. */
    void moves(ChannelRef ref, boolean wasOpen) {
        moving.put(ref, new Move(nanoTime.getAsLong(), wasOpen));
    }

    /** The claim weight of a member that a channel leaves, or of one that leaves us, counts until all have a host. */
    void keep(Object of, long weight) {
        long now = nanoTime.getAsLong();
        movedNanos = now;
        kept.values().removeIf(old -> isGivenUp(old.sinceNanos, now));
        if (weight > 0) {
            kept.merge(of, new Kept(weight, now), (old, fresh) -> new Kept(Math.max(old.weight, weight), now));
        }
    }

    /**
     * What is missing from the claim weights while channels move. Members tell only their sums, so what has arrived
     * counts twice until all have: a payment waits for that, a claim cannot.
     *
     * @param here the channels that this process has
     */
    long movingWeight(Predicate<ChannelRef> here) {
        long now = nanoTime.getAsLong();
        if (now - movedNanos >= WEIGHED_WITHIN.toNanos() && !isAnyBetween(here)) {
            kept.values().removeIf(old -> now - old.sinceNanos >= WEIGHED_WITHIN.toNanos());
        }
        return kept.entrySet().stream().mapToLong(entry ->
                Math.max(0, entry.getValue().weight - claimWeights.getOrDefault(entry.getKey(), 0L))).sum();
    }

    /** How many channels with anchors others host, or nobody for the moment. @param here those that this process has */
    int withAnchors(Predicate<ChannelRef> here) {
        long hosted = claims.entrySet().stream().filter(entry -> !here.test(entry.getKey())
                && entry.getValue().stream().anyMatch(claim -> claim.channel.anchors())).count();
        return (int) (hosted + between(here));
    }

    /** Those, unless they have left open, and those that wait for their funding; some may be here, or come twice. */
    Stream<ChannelRef> mayBeFunding() {
        return Stream.concat(claims.entrySet().stream().filter(entry -> entry.getValue().stream()
                .anyMatch(claim -> claim.channel.anchors() || !claim.channel.isRecorded())).map(Map.Entry::getKey),
                moving.entrySet().stream().filter(entry -> !entry.getValue().wasOpen).map(Map.Entry::getKey));
    }

    /** Whether nobody hosts one of them. Each forward asks, also while thousands move. */
    boolean isAnyBetween(Predicate<ChannelRef> here) {
        return between(here, 1) > 0;
    }

    /** How many of them nobody hosts. Strangers can have this asked: those that have come here are looked for once. */
    long between(Predicate<ChannelRef> here) {
        return between(here, Long.MAX_VALUE);
    }

    private long between(Predicate<ChannelRef> here, long enough) {
        // The map keeps the size that it once had, and would be walked through though it is empty.
        if (moving.isEmpty()) {
            return 0;
        }
        long now = nanoTime.getAsLong();
        long found = 0;
        for (Map.Entry<ChannelRef, Move> move : moving.entrySet()) {
            if (isGivenUp(move.getValue().sinceNanos, now) || here.test(move.getKey())) {
                // By entry: one that leaves again meanwhile has another time, and stays.
                moving.remove(move.getKey(), move.getValue());
            } else if (!claims.containsKey(move.getKey()) && ++found == enough) {
                break;
            }
        }
        return found;
    }
}
