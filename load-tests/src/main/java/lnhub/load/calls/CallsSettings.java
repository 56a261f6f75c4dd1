package lnhub.load.calls;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What to time, and on which programs.
 *
 * @param hub   its {@code bin/hub}
 * @param lnd   the folder of {@code lnd} and {@code lncli}
 * @param graph Core Lightning's compressed gossip; without it the calls that need a real graph are left out
 * @param only  names of rows; empty for all
 */
public record CallsSettings(Path hub, Optional<Path> lnd, Size size, Optional<Path> graph, List<String> only) {
    /** The rows that are no calls. */
    static final String START = "start";
    static final String STOP = "stop";
    static final String IDLE = "idle";

    /** What a node holds while its calls are timed. */
    public enum Size {
        SMALL(1), LARGE(10);

        final int channels;
        final int invoices;
        final int payments;
        final int utxos;

        Size(int times) {
            channels = 20 * times;
            invoices = 500 * times;
            payments = 200 * times;
            utxos = 200 * times;
        }
    }

    /** @throws IllegalArgumentException for a file that is missing, or a row that does not exist */
    public CallsSettings {
        only = List.copyOf(only);
        Stream.of(Stream.of(hub), graph.stream(), lnd.stream().flatMap(folder ->
                        Stream.of(folder.resolve("lnd"), folder.resolve("lncli"))))
                .flatMap(files -> files).filter(file -> !Files.isRegularFile(file)).findFirst().ifPresent(file -> {
                    throw new IllegalArgumentException("there is no file " + file);
                });
        List<String> rows = Stream.concat(Stream.of(START, STOP, IDLE), Call.all().stream().map(Call::name)).toList();
        only.stream().filter(name -> !rows.contains(name)).findFirst().ifPresent(name -> {
            throw new IllegalArgumentException("no row is called " + name + "; there are " + String.join(", ", rows));
        });
    }

    boolean wants(String row) {
        return only.isEmpty() || only.contains(row);
    }

    List<Call> calls(boolean onGraph) {
        return Call.all().stream().filter(call -> wants(call.name()) && call.is(Call.Kind.GRAPH) == onGraph)
                .filter(_ -> !onGraph || graph.isPresent()).toList();
    }
}
