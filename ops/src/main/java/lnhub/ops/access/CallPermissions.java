package lnhub.ops.access;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What each call needs, read from permissions.txt. */
public final class CallPermissions {
    private static final Map<String, Set<Permission>> NEEDED = read();

    private CallPermissions() {
    }

    private static Map<String, Set<Permission>> read() {
        try (var lines = new BufferedReader(new InputStreamReader(
                CallPermissions.class.getResourceAsStream("permissions.txt"), StandardCharsets.UTF_8))) {
            return lines.lines().filter(line -> !line.startsWith("#")).map(line -> line.split(" ", 2))
                    .collect(Collectors.toUnmodifiableMap(line -> line[0],
                            line -> line[1].equals("-") ? Set.of() : Permission.all(line[1])));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * @param fullMethod such as "lnrpc.Lightning/GetInfo"
     * @return an empty set when it needs no macaroon at all; nothing when the call is not known
     */
    public static Optional<Set<Permission>> of(String fullMethod) {
        return Optional.ofNullable(NEEDED.get(fullMethod));
    }

    /** Whether the call needs no more than permission to read, so that repeating it is harmless. */
    public static boolean onlyReads(String fullMethod) {
        return of(fullMethod).filter(needed -> needed.stream().allMatch(each -> each.action().equals("read")))
                .isPresent();
    }
}
