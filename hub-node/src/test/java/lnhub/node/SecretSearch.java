package lnhub.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Searches files for named secrets, as bytes and in hexadecimal. */
final class SecretSearch {
    private record Needle(String name, byte[] bytes) {
    }

    private final List<Needle> needles = new ArrayList<>();
    /** The first three bytes of each, so that one pass over a heap dump will do. */
    private final BitSet starts = new BitSet();

    void add(String name, byte[] secret) {
        for (byte[] form : List.of(secret, HexFormat.of().formatHex(secret).getBytes(StandardCharsets.US_ASCII))) {
            needles.add(new Needle(name, form));
            starts.set(start(form, 0));
        }
    }

    /** @param path a file, or a folder for all files below it */
    Set<String> foundIn(Path path) throws IOException {
        Set<String> found = new TreeSet<>();
        try (Stream<Path> files = Files.walk(path)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                search(Files.readAllBytes(file), found);
            }
        }
        return found;
    }

    private void search(byte[] content, Set<String> found) {
        for (int at = 0; at + 2 < content.length; at++) {
            if (starts.get(start(content, at))) {
                for (Needle needle : needles) {
                    int end = Math.min(content.length, at + needle.bytes.length);
                    if (Arrays.equals(content, at, end, needle.bytes, 0, needle.bytes.length)) {
                        found.add(needle.name);
                    }
                }
            }
        }
    }

    private static int start(byte[] bytes, int at) {
        return (bytes[at] & 0xff) << 16 | (bytes[at + 1] & 0xff) << 8 | bytes[at + 2] & 0xff;
    }
}
