package lnhub.actors.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlacementTest {

    private static final int SHARDS = 64;

    private static List<String> processes(int count) {
        return IntStream.range(0, count).mapToObj(n -> "akka://hub@10.0.0." + n + ":25520").toList();
    }

    private static Map<Integer, String> hosts(List<String> processes, int shards) {
        Map<Integer, String> hosts = new HashMap<>();
        placeAll(processes, hosts, shards);
        return hosts;
    }

    private static void placeAll(List<String> processes, Map<Integer, String> hosts, int shards) {
        IntStream.range(0, shards)
                .forEach(shard -> hosts.put(shard, new Placement(processes, List.of(hosts)).host(shard)));
    }

    private static void assertEven(List<String> processes, Map<Integer, String> hosts) {
        Map<String, Long> load = hosts.values().stream()
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        assertThat(load.values()).allMatch(shards -> shards <= Math.ceilDiv(hosts.size(), processes.size()));
        assertThat(processes).containsAll(load.keySet());
        assertThat(new Placement(processes, List.of(hosts)).moves()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1", "2", "3", "4", "5", "7", "16", "64", "80"})
    void nobodyHostsMoreThanItsShare(int count) {
        assertEven(processes(count), hosts(processes(count), SHARDS));
    }

    @Test
    void theOrderInWhichProcessesAreNamedDoesNotMatter() {
        assertThat(hosts(processes(5).reversed(), SHARDS)).isEqualTo(hosts(processes(5), SHARDS));
    }

    /** The number of shards is the seed. */
    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"1", "3", "12", "64"})
    void nothingMovesBetweenTheOthersWhoeverComesAndGoes(int shards) {
        Random chance = new Random(shards);
        List<String> members = new ArrayList<>(List.of("the first"));
        Map<Integer, String> hosts = hosts(members, shards);
        for (String next : processes(200)) {
            Map<Integer, String> before = Map.copyOf(hosts);
            boolean comes = members.size() == 1 || chance.nextBoolean();
            String touched = comes ? next : members.remove(chance.nextInt(members.size()));
            if (comes) {
                members.add(next);
                moveOneByOne(members, hosts);
            } else {
                placeAll(members, hosts, shards);
            }
            assertEven(members, hosts);
            assertThat(hosts.keySet()).filteredOn(shard -> !hosts.get(shard).equals(before.get(shard)))
                    .allMatch(shard -> (comes ? hosts : before).get(shard).equals(touched));
        }
    }

    /** Each round is planned anew, and all of them together move no more than the first plan. */
    private static void moveOneByOne(List<String> processes, Map<Integer, String> hosts) {
        for (int left = new Placement(processes, List.of(hosts)).moves().size(); left > 0; left--) {
            SortedMap<Integer, String> moves = new Placement(processes, List.of(hosts)).moves();
            hosts.put(moves.firstKey(), moves.firstEntry().getValue());
        }
    }

    @Test
    void aProcessThatIsStartedAgainGetsMostOfItsOwnBack() {
        Map<Integer, String> hosts = hosts(processes(2), SHARDS);
        SortedMap<Integer, String> its = new Placement(processes(3), List.of(hosts)).moves();
        hosts.putAll(its);
        placeAll(processes(2), hosts, SHARDS);

        assertThat(new Placement(processes(3), List.of(hosts)).moves().keySet()).filteredOn(its::containsKey)
                .hasSizeGreaterThan(its.size() * 3 / 4);
    }

    @Test
    void aPeersFirstChannelBeginsWhereThePeerIsHoweverFullThatIs() {
        assertThat(new Placement(List.of("a", "b"), List.of(Map.of(1, "a"), Map.of(1, "a", 2, "a"))).host(2))
                .isEqualTo("a");
    }

    @Test
    void aPeerThatIsApartFromItsChannelsGoesToThemUnlessTheyHaveToLeave() {
        List<Map<Integer, String>> apart = List.of(Map.of(1, "a"), Map.of(1, "b"));

        assertThat(new Placement(List.of("a", "b"), apart).moves()).isEqualTo(Map.of(1, "a"));
        assertThat(new Placement(List.of("b", "c"), apart).moves()).isEqualTo(Map.of(1, "b"));
    }
}
