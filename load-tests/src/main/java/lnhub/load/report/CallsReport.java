package lnhub.load.report;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.node.sandbox.lab.Markup;

/**
 * What an operator's calls take on a hub, beside lnd. The names are those of its JSON.
 *
 * @param rows     the worst ratio last; before them those that lnd does not have
 * @param failures the calls that a node has and that failed
 */
public record CallsReport(String size, List<Row> rows, List<Memory> memory, List<String> failures) {
    /** The system counts CPU time in ticks of 10 ms. */
    private static final long LEAST_CPU_MS = 20;
    private static final double NANOS_PER_MS = 1e6;
    private static final List<String> HEADINGS = List.of("call", "via", "process", "hub ms", "lnd ms", "ratio",
            "hub CPU", "lnd CPU", "ratio");

    /** Through what a call is made. A start, a stop and idling are of the process. */
    public enum Via { GRPC, REST, CLI, PROCESS }

    /** Whether these are the first such calls since the start. */
    public enum Age { YOUNG, WARM }

    /** What is timed. */
    public record Key(String call, Via via, Age age) {
    }

    /** Means over a batch of calls. @param cpuMs the node's and its database's; null if it is too little to tell */
    public record Timing(@JsonIgnore Key key, int calls, double wallMs, Double cpuMs) {
        public static Timing of(Key key, int calls, long nanos, long cpuMs) {
            return new Timing(key, calls, nanos / NANOS_PER_MS / calls,
                    cpuMs < LEAST_CPU_MS ? null : (double) cpuMs / calls);
        }
    }

    /** All that was measured of one node. @param startMb with one channel, after a start */
    public record Node(List<Timing> timings, long startMb, long endMb, List<String> failures) {
    }

    /** Resident megabytes. @param lnd null without one */
    public record Memory(String when, long hub, Long lnd) {
    }

    /** @param lnd null where it was not timed, and so are the ratios */
    public record Row(@JsonUnwrapped Key key, Timing hub, Timing lnd) {
        @JsonProperty
        public Double wallRatio() {
            return lnd == null ? null : hub.wallMs / lnd.wallMs;
        }

        @JsonProperty
        public Double cpuRatio() {
            return lnd == null || hub.cpuMs == null || lnd.cpuMs == null ? null : hub.cpuMs / lnd.cpuMs;
        }

        private double worst() {
            return Stream.of(wallRatio(), cpuRatio()).filter(Objects::nonNull).reduce(0.0, Math::max);
        }

        private List<String> cells() {
            return List.of(key.call, key.via.name(), key.age.name().toLowerCase(Locale.ROOT), figure(hub.wallMs),
                    lnd == null ? "" : figure(lnd.wallMs), figure(wallRatio()), figure(hub.cpuMs),
                    lnd == null ? "" : figure(lnd.cpuMs), figure(cpuRatio()));
        }
    }

    public static CallsReport of(String size, Node hub, Optional<Node> lnd) {
        Map<Key, Timing> theirs = lnd.stream().flatMap(node -> node.timings.stream())
                .collect(Collectors.toMap(Timing::key, timing -> timing));
        return new CallsReport(size, hub.timings.stream().map(ours -> new Row(ours.key, ours, theirs.get(ours.key)))
                .sorted(Comparator.comparingDouble(Row::worst).thenComparingDouble(row -> row.hub.wallMs)).toList(),
                List.of(new Memory("with one channel", hub.startMb, lnd.map(Node::startMb).orElse(null)),
                        new Memory("at the end", hub.endMb, lnd.map(Node::endMb).orElse(null))),
                Stream.concat(hub.failures.stream().map(why -> "hub: " + why),
                        lnd.stream().flatMap(node -> node.failures.stream()).map(why -> "lnd: " + why)).toList());
    }

    private static String figure(Double value) {
        return value == null ? "" : String.format(Locale.ROOT, "%,.2f", value);
    }

    private List<List<String>> table() {
        return Stream.concat(Stream.of(HEADINGS), rows.stream().map(Row::cells)).toList();
    }

    private Stream<String> remarks() {
        return Stream.concat(memory.stream().map(one -> "Resident memory " + one.when + ": " + one.hub + " MB"
                        + (one.lnd == null ? "" : ", lnd " + one.lnd + " MB, ratio "
                        + figure((double) one.hub / one.lnd))),
                failures.stream().map(why -> "Failed on " + why));
    }

    /** For people. */
    public String text() {
        return Stream.concat(table().stream().map(cells -> "%-28s%-8s%-8s%11s%11s%7s%11s%11s%7s"
                .formatted(cells.toArray()).stripTrailing()), remarks()).collect(Collectors.joining("\n", "", "\n"));
    }

    /** One page, well-formed as XML. */
    public String html() {
        Markup page = ReportPage.begin(new Markup(), "An operator's calls, on a " + size + " node");
        remarks().forEach(remark -> page.element("p", remark));
        ReportPage.table(page, table());
        return page.raw("</main>\n</body>\n</html>").toString();
    }
}
