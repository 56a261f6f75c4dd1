package lnhub.node.lnd.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The settings in lnd.conf. A setting's name is unique, so its section does not matter. */
final class LndConf {
    private final Map<String, String> settings = new HashMap<>();

    /** A missing file has no settings. */
    LndConf(Path file) throws IOException {
        String text = Files.notExists(file) ? "" : new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        for (String line : text.lines().map(String::strip).toList()) {
            // As in lnd, a comment takes a whole line: a password may hold ; and #. The last value counts.
            if (line.matches("[^;#\\[].*=.*")) {
                String[] parts = line.split("=", 2);
                settings.put(parts[0].strip(), unquote(parts[1].strip()));
            }
        }
    }

    private static String unquote(String value) {
        return value.matches("\".*\"") ? value.substring(1, value.length() - 1).replaceAll("\\\\([\"\\\\])", "$1")
                : value;
    }

    Set<String> names() {
        return Set.copyOf(settings.keySet());
    }

    Optional<String> get(String name) {
        return Optional.ofNullable(settings.get(name)).filter(value -> !value.isEmpty());
    }

    /** A switch with an empty value is on. */
    boolean isOn(String name) {
        return settings.getOrDefault(name, "0").matches("(?i)|1|t|true");
    }
}
