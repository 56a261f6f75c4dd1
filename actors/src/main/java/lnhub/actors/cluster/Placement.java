package lnhub.actors.cluster;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import lnhub.protocol.crypto.Hashes;

/**
 * Which process hosts the shards of which number. A move ends connections, so a number stays where it is for as long as
 * no process has two more than another. A new one goes where there are fewest. So when a process comes or goes, nothing
 * moves between the others.
 */
public final class Placement {

    private final SortedSet<String> processes;
    private final List<Map<Integer, String>> kinds;

    /**
     * @param processes that are to host shards: at least one, by whatever names them uniquely
     * @param kinds where the shards of each kind of entities are now. Those of one number that are apart meet where the
     *     first kind is
     */
    public Placement(Collection<String> processes, Collection<Map<Integer, String>> kinds) {
        this.processes = new TreeSet<>(processes);
        this.kinds = List.copyOf(kinds);
    }

    /** For a shard that is nowhere. */
    public String host(int shard) {
        Map<Integer, String> hosts = staying();
        return hosts.containsKey(shard) ? hosts.get(shard) : emptiest(hosts, shard);
    }

    /** The numbers of which some kind has to move, and where to. */
    public SortedMap<Integer, String> moves() {
        SortedMap<Integer, String> hosts = staying();
        kinds.stream().flatMap(kind -> kind.keySet().stream()).filter(shard -> !hosts.containsKey(shard)).distinct()
                .sorted().toList().forEach(shard -> hosts.put(shard, emptiest(hosts, shard)));
        evenOut(hosts);
        hosts.entrySet().removeIf(to -> kinds.stream()
                .allMatch(kind -> kind.getOrDefault(to.getKey(), to.getValue()).equals(to.getValue())));
        return hosts;
    }

    private SortedMap<Integer, String> staying() {
        SortedMap<Integer, String> hosts = new TreeMap<>();
        kinds.stream().flatMap(kind -> kind.entrySet().stream()).filter(at -> processes.contains(at.getValue()))
                .forEach(at -> hosts.putIfAbsent(at.getKey(), at.getValue()));
        return hosts;
    }

    private void evenOut(SortedMap<Integer, String> hosts) {
        Map<String, Integer> loads = loads(hosts);
        while (Collections.max(loads.values()) - Collections.min(loads.values()) > 1) {
            String from = Collections.max(processes, Comparator.comparing(loads::get));
            String to = Collections.min(processes, Comparator.comparing(loads::get));
            // By the hash a process that is started again gets mostly its own back, and not the same few as everybody.
            hosts.put(hosts.keySet().stream().filter(shard -> hosts.get(shard).equals(from))
                    .min(Comparator.comparingLong(shard -> hash(to, shard))).orElseThrow(), to);
            loads.merge(from, -1, Integer::sum);
            loads.merge(to, 1, Integer::sum);
        }
    }

    /** Among equals by a hash: else the first shard of each kind would go to the same process. */
    private String emptiest(Map<Integer, String> hosts, int shard) {
        Map<String, Integer> loads = loads(hosts);
        return Collections.min(processes,
                Comparator.<String>comparingInt(loads::get).thenComparingLong(process -> hash(process, shard)));
    }

    private Map<String, Integer> loads(Map<Integer, String> hosts) {
        Map<String, Integer> loads = new HashMap<>();
        processes.forEach(process -> loads.put(process, 0));
        hosts.values().forEach(process -> loads.merge(process, 1, Integer::sum));
        return loads;
    }

    private static long hash(String process, int shard) {
        byte[] text = (shard + "@" + process).getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.wrap(Hashes.sha256(text).unsafeArray()).getLong();
    }
}
