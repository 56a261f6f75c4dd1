package lnhub.load.scale;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.load.flood.FloodSettings;
import lnhub.load.flood.Scene;

/**
 * The load of a comparison: the scene {@code wide}, on a cluster or divided among separate hubs.
 *
 * @param processes of the cluster, and the number of separate hubs
 * @param more flood settings as KEY=VALUE. {@code warm-up} is for each process, {@code payments} for each round
 */
public record ScaleSettings(int processes, int rounds, List<String> more) {
    private static final int MOST_PROCESSES = 9;
    /** Before that the JIT compiler is a large part of what a process spends. */
    private static final int WARM_UP = 15_000;
    private static final List<String> FIXED = List.of("hub.processes", "hub.address", "dialable", "rate", "seconds");

    /** @throws IllegalArgumentException that says what is allowed */
    public ScaleSettings {
        more = List.copyOf(more);
        if (processes < 2 || processes > MOST_PROCESSES) {
            throw new IllegalArgumentException("--processes must be 2 to " + MOST_PROCESSES + ", is " + processes);
        }
        if (rounds < 1) {
            throw new IllegalArgumentException("--rounds must be 1 or more, is " + rounds);
        }
        Map<String, Object> given = read(more, List.of()).byName();
        Map<String, Object> usual = read(List.of(), List.of()).byName();
        for (String name : FIXED) {
            if (!given.get(name).equals(usual.get(name))) {
                throw new IllegalArgumentException(name + " cannot be set: scale chooses it");
            }
        }
        for (String name : List.of("senders", "receivers", "in-flight", "payments")) {
            if (number(given, name) < processes) {
                throw new IllegalArgumentException(name + " must be at least " + processes + ", one for each hub");
            }
        }
        read(more, List.of("hub.processes=" + processes));
    }

    private static FloodSettings read(List<String> given, List<String> chosen) {
        return FloodSettings.read(Optional.of(Scene.WIDE), Optional.empty(),
                Stream.of(List.of("warm-up=" + WARM_UP), given, chosen).flatMap(List::stream).toList());
    }

    private static int number(Map<String, Object> settings, String name) {
        return Integer.parseInt(settings.get(name).toString());
    }

    private int number(String name) {
        return number(read(more, List.of()).byName(), name);
    }

    FloodSettings cluster() {
        return read(more, List.of("hub.processes=" + processes));
    }

    /** Together they have the cluster's peers and payments in flight. */
    List<FloodSettings> separate() {
        return IntStream.range(0, processes).mapToObj(hub -> read(more, Stream.of("senders", "receivers", "in-flight")
                .map(name -> name + "=" + (number(name) + hub) / processes).toList())).toList();
    }

    /** For all processes together. */
    int warmUp() {
        return number("warm-up") * processes;
    }

    int paymentsPerRound() {
        return number("payments");
    }
}
