package lnhub.load.market;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import lnhub.routing.forward.RelayPolicy;
import lnhub.routing.graph.CompressedGossip;

/** The channels that are enabled both ways. Nodes are numbered from 0, by falling capacity. */
public final class Network {
    private static final int MAX_FILE_BYTES = 100_000_000;

    private final List<Edge> edges = new ArrayList<>();
    private final List<List<Edge>> leaving = new ArrayList<>();
    private final int[] names;

    /**
     * One direction of a channel.
     *
     * @param id twice the channel's number, or one more
     */
    public record Edge(int id, int from, int to, long capacityMsat, RelayPolicy policy) {
    }

    public Network(List<CompressedGossip.Entry> entries) {
        List<CompressedGossip.Entry> usable = entries.stream().filter(entry -> entry.first().enabled()
                && entry.second().enabled() && entry.first().node() != entry.second().node()
                && entry.capacitySat() > 0).toList();
        Map<Integer, Long> capacities = new HashMap<>();
        for (CompressedGossip.Entry entry : usable) {
            capacities.merge(entry.first().node(), entry.capacitySat(), Long::sum);
            capacities.merge(entry.second().node(), entry.capacitySat(), Long::sum);
        }
        names = capacities.keySet().stream().sorted(Comparator.<Integer, Long>comparing(capacities::get).reversed()
                .thenComparing(Comparator.naturalOrder())).mapToInt(name -> name).toArray();
        Map<Integer, Integer> numbers = new HashMap<>();
        for (int name : names) {
            numbers.put(name, leaving.size());
            leaving.add(new ArrayList<>());
        }
        for (CompressedGossip.Entry entry : usable) {
            int first = numbers.get(entry.first().node());
            int second = numbers.get(entry.second().node());
            add(new Edge(edges.size(), first, second, entry.capacitySat() * 1000, entry.first().policy()));
            add(new Edge(edges.size(), second, first, entry.capacitySat() * 1000, entry.second().policy()));
        }
    }

    private void add(Edge edge) {
        edges.add(edge);
        leaving.get(edge.from).add(edge);
    }

    /** @throws IllegalArgumentException if the file is not {@link CompressedGossip} */
    public static Network read(Path file) throws IOException {
        try (InputStream raw = Files.newInputStream(file); InputStream in = new GZIPInputStream(raw)) {
            return new Network(CompressedGossip.decode(in.readNBytes(MAX_FILE_BYTES)));
        }
    }

    public int nodes() {
        return names.length;
    }

    /** The number that the graph's file has for a node. */
    public int name(int node) {
        return names[node];
    }

    public List<Edge> edges() {
        return edges;
    }

    public List<Edge> leaving(int node) {
        return leaving.get(node);
    }

    public Edge reverse(Edge edge) {
        return edges.get(edge.id ^ 1);
    }

    public long capacityMsat(int node) {
        return leaving(node).stream().mapToLong(Edge::capacityMsat).sum();
    }

    /** Of the nodes with so many channels or more, {@code count} at even steps of their rank by capacity, or all. */
    public List<Integer> hubs(int count, int channels) {
        int[] large = IntStream.range(0, nodes()).filter(node -> leaving(node).size() >= channels).toArray();
        int chosen = Math.min(count, large.length);
        return IntStream.range(0, chosen).mapToObj(i -> large[(2 * i + 1) * large.length / (2 * chosen)]).toList();
    }
}
