package lnhub.actors.rpc;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.AskPattern;
import akka.cluster.ClusterEvent;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.sharding.ShardRegion.ClusterShardingStats;
import akka.cluster.sharding.typed.GetClusterShardingStats;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import akka.cluster.typed.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import lnhub.actors.cluster.Placement;
import lnhub.actors.cluster.Settled;
import lnhub.actors.directory.MemberLoad;
import lnhub.actors.directory.NodeMember;
import lnhub.actors.messages.Entities;
import lnhub.actors.services.ApiServices;

/** The processes of the node. They are asked for when one is in trouble, so nothing here waits for all of them. */
public record MemberQueries(ApiServices services) {
    private static final Duration WITHIN = Duration.ofSeconds(3);

    /** A peer's shard may move a moment after that of its channels, which takes them away once more. */
    private record Shards(Map<Address, Map<String, Integer>> channels, Map<Address, Map<String, Integer>> peers) {
        Stream<String> in(Address process) {
            return Stream.of(channels, peers).flatMap(kind -> kind.getOrDefault(process, Map.of()).keySet().stream())
                    .distinct();
        }

        /** Among those of these processes that have answered: another would seem to have nothing. */
        Map<Integer, String> moves(List<Address> takers) {
            List<String> known = takers.stream().filter(channels::containsKey).filter(peers::containsKey)
                    .map(Address::toString).toList();
            return known.isEmpty() ? Map.of() : new Placement(known, List.of(hosts(channels), hosts(peers))).moves();
        }

        private Map<Integer, String> hosts(Map<Address, Map<String, Integer>> kind) {
            Map<Integer, String> hosts = new HashMap<>();
            kind.keySet().stream().filter(channels::containsKey).filter(peers::containsKey).forEach(process ->
                    kind.get(process).keySet().forEach(shard -> hosts.put(Integer.valueOf(shard), process.toString())));
            return hosts;
        }
    }

    public CompletionStage<List<NodeMember>> list() {
        Address self = Cluster.get(services.system()).selfMember().address();
        return shards(Entities.CHANNEL).thenCombine(shards(Entities.PEER), Shards::new)
                .thenCombine(services.channels().members().loads(self), (shards, loads) -> list(self, shards, loads));
    }

    /** The entities in each shard, by the process that hosts it. Nothing at all where one process does not answer. */
    private CompletionStage<Map<Address, Map<String, Integer>>> shards(EntityTypeKey<?> kind) {
        return AskPattern.ask(ClusterSharding.get(services.system()).shardState(),
                (ActorRef<ClusterShardingStats> replyTo) ->
                        new GetClusterShardingStats(kind, WITHIN, replyTo),
                WITHIN.multipliedBy(2), services.system().scheduler()).handle((stats, silent) -> {
                    Map<Address, Map<String, Integer>> shards = new HashMap<>();
                    if (stats != null) {
                        stats.getRegions().forEach((address, region) -> {
                            // A shard does not answer while it is handed over.
                            if (region.getFailed().isEmpty()) {
                                shards.put(address, counts(region.getStats()));
                            }
                        });
                    }
                    return shards;
                });
    }

    /** Scala's numbers, which Java takes for objects. */
    private static Map<String, Integer> counts(Map<String, ?> stats) {
        Map<String, Integer> counts = new HashMap<>();
        stats.forEach((shard, channels) -> counts.put(shard, (Integer) channels));
        return counts;
    }

    private List<NodeMember> list(Address self, Shards shards, Map<Address, MemberLoad> loads) {
        ClusterEvent.CurrentClusterState cluster = Cluster.get(services.system()).state();
        List<Member> members = new ArrayList<>();
        cluster.getMembers().forEach(members::add);
        Set<Address> settled = Settled.in(services.system()).addresses();
        Map<Integer, String> moves =
                Settled.in(services.system()).missesOne() ? Map.of() : shards.moves(takers(members, settled));
        return members.stream().map(member -> {
            Address address = member.address();
            return new NodeMember(hostPort(address), state(member, cluster.getUnreachable(), settled),
                    address.equals(self), hosted(address, shards, moves),
                    Optional.ofNullable(loads.get(address)));
        }).sorted(Comparator.comparing(NodeMember::address)).toList();
    }

    private static Optional<NodeMember.Hosted> hosted(Address address, Shards all, Map<Integer, String> moves) {
        if (!all.peers().containsKey(address)) {
            return Optional.empty();
        }
        long moving = all.in(address).map(Integer::valueOf).filter(moves::containsKey)
                .filter(shard -> !moves.get(shard).equals(address.toString())).count();
        return Optional.ofNullable(all.channels().get(address)).map(shards -> new NodeMember.Hosted(shards.size(),
                (int) moving, shards.values().stream().mapToInt(Integer::intValue).sum()));
    }

    /** The processes that mean to stay. As in sharding, those that have settled win. */
    private static List<Address> takers(List<Member> members, Set<Address> settled) {
        List<Address> up = members.stream().filter(member -> member.status() == MemberStatus.up())
                .map(Member::address).toList();
        List<Address> able = up.stream().filter(settled::contains).toList();
        return able.isEmpty() ? up : able;
    }

    static String hostPort(Address address) {
        return address.getHost().orElse("") + ":" + address.getPort().orElse(0);
    }

    private static NodeMember.State state(Member member, Set<Member> unreachable, Set<Address> settled) {
        if (unreachable.contains(member)) {
            return NodeMember.State.UNREACHABLE;
        }
        if (member.status() == MemberStatus.up()) {
            return settled.contains(member.address()) ? NodeMember.State.UP : NodeMember.State.JOINING;
        }
        return member.status() == MemberStatus.joining() || member.status() == MemberStatus.weaklyUp()
                ? NodeMember.State.JOINING : NodeMember.State.LEAVING;
    }
}
