package lnhub.node.sandbox.processes;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import lnhub.node.bitcoind.BitcoindCheck;
import lnhub.node.bitcoind.ZeroFeeRelayCheck;

/** Where a bitcoind that can be started is: for tests and the demonstration, never for a node with money. */
public final class BitcoindBinary {
    /** What is said when there is none. */
    public static final String HOW_TO_GET_ONE = "no bitcoind found: run ops/bin/install-bitcoind, or name one with"
            + " -Dbitcoind=FILE or HUB_BITCOIND=FILE, or put one of version 26 or newer on PATH";
    private static final Pattern VERSION = Pattern.compile("v(\\d+)\\.");
    private static final int ANSWER_SECONDS = 30;
    private static final int MAX_TEXT = 1_000_000;

    private BitcoindBinary() {
    }

    /**
     * The one that the system property {@code bitcoind} or the environment's HUB_BITCOIND names; else the one that
     * {@code ops/bin/install-bitcoind} unpacked in the working directory or above it; else the one on PATH, if it is
     * new enough.
     *
     * @throws IOException when a file was named that cannot be executed
     */
    public static Optional<Path> find() throws IOException {
        String named = System.getProperty("bitcoind", System.getenv().getOrDefault("HUB_BITCOIND", ""));
        if (!named.isEmpty()) {
            Path file = Path.of(named).toAbsolutePath();
            if (!Files.isExecutable(file)) {
                throw new IOException(file + ", named as the bitcoind to use, cannot be executed");
            }
            return Optional.of(file);
        }
        Optional<Path> unpacked = Stream.iterate(Path.of("").toAbsolutePath(), folder -> folder != null,
                        Path::getParent)
                .map(folder -> folder.resolve(".bitcoind").resolve("bitcoind")).filter(Files::isExecutable).findFirst();
        return unpacked.isPresent() ? unpacked : onPath();
    }

    private static Optional<Path> onPath() throws IOException {
        Optional<Path> found = Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .filter(folder -> !folder.isEmpty()).map(folder -> Path.of(folder).resolve("bitcoind"))
                .filter(Files::isExecutable).findFirst();
        return found.isPresent() && major(found.get()) * 10_000 >= BitcoindCheck.MIN_VERSION ? found : Optional.empty();
    }

    /**
     * The options that make it relay zero-fee commitments as Bitcoin Core does: only Knots has them, and needs them.
     *
     * @param folder its data directory, which exists
     */
    public static List<String> zeroFeeOptions(Path binary, Path folder) throws IOException {
        String help = printed(binary.toString(), "-datadir=" + folder, "-help");
        return ZeroFeeRelayCheck.KNOTS_OPTIONS.stream()
                .filter(option -> help.contains("  " + option.substring(0, option.indexOf('=')))).toList();
    }

    /** @return 0 when it does not say */
    private static int major(Path binary) throws IOException {
        Matcher version = VERSION.matcher(printed(binary.toString(), "-version"));
        return version.find() ? Integer.parseInt(version.group(1)) : 0;
    }

    private static String printed(String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        try {
            String text = new String(process.getInputStream().readNBytes(MAX_TEXT), StandardCharsets.UTF_8);
            if (!process.waitFor(ANSWER_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
            return text;
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while running " + String.join(" ", command), stopping);
        }
    }
}
