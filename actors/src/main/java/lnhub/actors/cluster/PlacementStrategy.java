package lnhub.actors.cluster;

import akka.actor.ActorRef;
import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.sharding.ShardCoordinator;
import akka.cluster.typed.Cluster;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import scala.collection.immutable.IndexedSeq;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Puts shards where {@link Placement} says, those of all kinds of entities alike: so a peer and its channels live in
 * one process, and a message crosses the cluster once at most on its way in. Moves a few at a time, since a channel
 * that moves is away for a moment, and none while a process starts or is missed, see {@link Settled}. One
 * that does not settle at all cannot protect channels: what it got while nobody else was there moves to the others.
 */
final class PlacementStrategy extends ShardCoordinator.AbstractShardAllocationStrategy {
    /** A process that is well has settled long before. */
    static final Duration SETTLES_WITHIN = Duration.ofMinutes(1);
    /** A shard that is still nowhere by then is placed only when somebody speaks to it, perhaps never. */
    static final Duration ARRIVES_WITHIN = Duration.ofSeconds(30);

    private final Cluster cluster;
    private final String kind;
    private final Moves moves;
    private final Supplier<Set<Address>> settled;
    private final BooleanSupplier missesOne;
    /** Of the shards that were let go. */
    private final Map<Integer, String> destinations = new HashMap<>();
    private final Map<ActorRef, Long> unsettledSince = new HashMap<>();
    private long letGoAt;
    private Map<ActorRef, IndexedSeq<String>> lastSeenAlone = Map.of();
    private Set<ActorRef> known = Set.of();
    /** Akka offers no shards to a process that hands over its own, but asks where they belong as if it stayed. */
    private Set<ActorRef> handingOver = Set.of();

    /**
     * @param moves   shared by the kinds of entities that are to move together
     * @param settled which processes have been at work for a while: {@link Settled}
     * @param missesOne whether one of them has gone lately
     */
    PlacementStrategy(ActorSystem<?> system, String kind, Moves moves, Supplier<Set<Address>> settled,
            BooleanSupplier missesOne) {
        this.cluster = Cluster.get(system);
        this.kind = kind;
        this.moves = moves;
        this.settled = settled;
        this.missesOne = missesOne;
    }

    @Override
    public Future<ActorRef> allocateShard(ActorRef requester, String shardId,
            Map<ActorRef, IndexedSeq<String>> current) {
        handingOver = without(known, current.keySet());
        Map<String, ActorRef> staying = stayingRegions(current.keySet());
        if (staying.isEmpty()) {
            return Future.successful(requester);
        }
        Map<String, ActorRef> regions = preferSettled(staying);
        int shard = Integer.parseInt(shardId);
        seen(hosts(current));
        Optional<String> destination = Optional.ofNullable(destinations.remove(shard));
        return Future.successful(regions.get(moves.place(kind, shard, destination, regions.keySet())));
    }

    /** What was let go counts where it will arrive: else more would be sent there. */
    private void seen(Map<Integer, String> hosts) {
        Map<Integer, String> all = new HashMap<>(hosts);
        all.putAll(destinations);
        moves.seen(kind, all);
    }

    /** For where a shard goes, and whether it does, alike: else it would be let go only to come back. */
    private Map<String, ActorRef> preferSettled(Map<String, ActorRef> staying) {
        Set<Address> able = settled.get();
        Map<String, ActorRef> regions = new HashMap<>(staying);
        regions.values().removeIf(region -> !able.contains(address(region)));
        return regions.isEmpty() ? staying : regions;
    }

    @Override
    public Future<Set<String>> rebalance(Map<ActorRef, IndexedSeq<String>> current, Set<String> inProgress) {
        // Akka asks five times a second for each kind, also where a single process has nowhere to move anything.
        boolean alone = current.size() == 1 && inProgress.isEmpty() && destinations.isEmpty();
        if (alone && current.equals(lastSeenAlone)) {
            return Future.successful(Set.of());
        }
        lastSeenAlone = alone ? current : Map.of();
        known = Set.copyOf(current.keySet());
        Map<Integer, String> hosts = hosts(current);
        if (inProgress.isEmpty()) {
            // Their moves have come to nothing.
            boolean late = moves.now() - letGoAt >= ARRIVES_WITHIN.toNanos();
            destinations.keySet().removeIf(shard -> late || hosts.containsKey(shard));
        } else {
            moves.underWay();
        }
        seen(hosts);
        Map<String, ActorRef> regions = stayingRegions(without(known, handingOver));
        // A process that has just died never says that it has let a shard go. Akka waits a minute for that, and until
        // then the shard is nowhere. What a dead one has hosted is placed anew without being moved.
        boolean allThere = regions.size() == current.size() && cluster.state().getUnreachable().isEmpty();
        regions.values().removeAll(stuck());
        if (!allThere || !inProgress.isEmpty() || regions.isEmpty()) {
            return Future.successful(Set.of());
        }
        return Future.successful(letGo(hosts, preferSettled(regions).keySet(), most(regions.values(), current)));
    }

    /** This kind's part of the round. */
    private Set<String> letGo(Map<Integer, String> hosts, Set<String> takers, int most) {
        Set<String> leaving = new HashSet<>();
        moves.next(moves.misplaced(takers), most).forEach((shard, to) -> {
            if (takers.contains(to) && !hosts.getOrDefault(shard, to).equals(to)) {
                destinations.put(shard, to);
                letGoAt = moves.now();
                leaving.add(String.valueOf(shard));
            }
        });
        return leaving;
    }

    /** Time counts only beside one that has settled: where all wait for one bitcoind, all settle within seconds. */
    private Set<ActorRef> stuck() {
        Set<Address> able = settled.get();
        List<ActorRef> unsettled = able.isEmpty() ? List.of()
                : known.stream().filter(region -> !able.contains(address(region))).toList();
        long now = moves.now();
        unsettledSince.keySet().retainAll(unsettled);
        unsettled.forEach(region -> unsettledSince.putIfAbsent(region, now));
        return unsettled.stream().filter(region -> now - unsettledSince.get(region) >= SETTLES_WITHIN.toNanos())
                .collect(Collectors.toSet());
    }

    /** @param takers the regions that are to have shards */
    private int most(Collection<ActorRef> takers, Map<ActorRef, IndexedSeq<String>> current) {
        // One that has settled and has no region is about to go.
        Set<Address> hosts = takers.stream().map(this::address).collect(Collectors.toSet());
        if (!hosts.equals(settled.get()) || missesOne.getAsBoolean()) {
            return 0;
        }
        return takers.stream().map(current::get).anyMatch(IndexedSeq::isEmpty) ? Moves.FIRST : Moves.AT_ONCE;
    }

    private Map<Integer, String> hosts(Map<ActorRef, IndexedSeq<String>> current) {
        Map<Integer, String> hosts = new HashMap<>();
        current.forEach((region, hosted) -> CollectionConverters.asJava(hosted)
                .forEach(shard -> hosts.put(Integer.valueOf(shard), address(region).toString())));
        return hosts;
    }

    private static Set<ActorRef> without(Set<ActorRef> regions, Set<ActorRef> some) {
        return regions.stream().filter(region -> !some.contains(region)).collect(Collectors.toSet());
    }

    /** Regions of the processes that are up and mean to stay, by address. */
    private Map<String, ActorRef> stayingRegions(Set<ActorRef> regions) {
        Set<Address> staying = new HashSet<>();
        for (Member member : cluster.state().getMembers()) {
            if (member.status().equals(MemberStatus.up()) || member.status().equals(MemberStatus.weaklyUp())) {
                staying.add(member.address());
            }
        }
        Map<String, ActorRef> found = new HashMap<>();
        for (ActorRef region : regions) {
            Address address = address(region);
            if (staying.contains(address)) {
                found.put(address.toString(), region);
            }
        }
        return found;
    }

    private Address address(ActorRef region) {
        Address address = region.path().address();
        return address.hasLocalScope() ? cluster.selfMember().address() : address;
    }
}
