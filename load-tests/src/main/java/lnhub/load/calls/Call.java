package lnhub.load.calls;

import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.ops.api.UnknownMethods;

/**
 * A row of calls.txt, which explains the columns.
 *
 * @param request   JSON, with the placeholders of {@link Placeholders}
 * @param arguments of the command line, with placeholders; empty where the call is not timed there
 */
record Call(String name, Set<Kind> kinds, MethodDescriptor<?, ?> method, String request, String arguments) {
    private static final int COLUMNS = 5;

    /** How a call differs from one that is repeated, one at a time, for as long as it takes to time it. */
    enum Kind {
        /** It needs the real graph. */
        GRAPH,
        /** It publishes a transaction: it is made twice, and then a block is mined. */
        CHAIN,
        /** Twenty are under way at a time. */
        PARALLEL,
        /** The peer is asked, and the node works. */
        PEER,
        /** Its stream is left at the first message. */
        FIRST,
        /** Its answer must say SUCCEEDED, since a payment that fails is no error. */
        PAYS
    }

    static List<Call> all() {
        return lines(Call.class.getResourceAsStream("calls.txt")).stream().filter(line -> line.contains("|"))
                .map(Call::parse).toList();
    }

    /** Of a resource, without comments. */
    static List<String> lines(InputStream resource) {
        try (resource) {
            return new String(resource.readAllBytes(), StandardCharsets.UTF_8).lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Call parse(String line) {
        String[] columns = Stream.of(line.split("\\|", COLUMNS)).map(String::strip).toArray(String[]::new);
        Set<Kind> kinds = Stream.of(columns[1].split(" ")).filter(word -> !word.isEmpty())
                .map(word -> Kind.valueOf(word.toUpperCase(Locale.ROOT))).collect(Collectors.toSet());
        return new Call(columns[0], kinds, method(columns[2]), "{" + columns[3] + "}", columns[4]);
    }

    /** @param name such as Lightning/GetInfo */
    static MethodDescriptor<?, ?> method(String name) {
        return UnknownMethods.SERVICES.stream().flatMap(service -> service.getMethods().stream())
                .filter(method -> method.getFullMethodName().endsWith("." + name)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the API has no call " + name));
    }

    boolean is(Kind kind) {
        return kinds.contains(kind);
    }
}
