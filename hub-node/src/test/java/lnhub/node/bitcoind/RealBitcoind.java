package lnhub.node.bitcoind;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.node.sandbox.chain.MempoolPolicy;
import lnhub.node.sandbox.processes.BitcoindBinary;
import lnhub.node.sandbox.processes.BitcoindProcess;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.Assumptions;

/** A real bitcoind of the test's own, with its data under the build folder. */
public final class RealBitcoind implements AutoCloseable {
    private static final int CLUSTER_VERSION = 310_000;

    final Path folder;
    private final Path binary;
    private final List<String> options;
    private BitcoindProcess process;

    private RealBitcoind(Path binary, Path folder, List<String> options) throws IOException {
        this.binary = binary;
        this.folder = folder;
        this.options = options;
        this.process = BitcoindProcess.start(binary, folder, options);
    }

    /** Skips the test, saying so, when there is no bitcoind. */
    public static RealBitcoind start(String... options) throws IOException {
        Optional<Path> binary = BitcoindBinary.find();
        if (binary.isEmpty()) {
            // The build's output does not show why a test was skipped, and this must not pass unnoticed.
            System.err.println("SKIPPED: " + BitcoindBinary.HOW_TO_GET_ONE);
        }
        Assumptions.assumeTrue(binary.isPresent(), BitcoindBinary.HOW_TO_GET_ONE);
        Path build = Files.createDirectories(Path.of("target", "bitcoind").toAbsolutePath());
        return new RealBitcoind(binary.orElseThrow(), Files.createTempDirectory(build, "regtest-"), List.of(options));
    }

    BitcoindProcess process() {
        return process;
    }

    MempoolPolicy policy() throws InterruptedException {
        try (BitcoindRpc rpc = new BitcoindRpc(config())) {
            return rpc.call("getnetworkinfo").path("version").asInt() < CLUSTER_VERSION ? MempoolPolicy.CARVE_OUT
                    : MempoolPolicy.CLUSTER;
        }
    }

    public Path cookieFile() {
        return process.cookieFile();
    }

    public void stop() {
        process.close();
    }

    public void startAgain() throws IOException {
        process = BitcoindProcess.start(binary, folder, options);
    }

    /**
     * Loses power: what was only in its memory, like the mempool, is gone. Not its last blocks, which it would lose too
     * and get again from its peers: here it has none.
     */
    void crash() throws InterruptedException {
        try (BitcoindRpc rpc = new BitcoindRpc(config())) {
            rpc.call("gettxoutsetinfo"); // flushes the chain's state first
        }
        process.kill();
    }

    /** At the same port. @param more options, for this time */
    void startWhereItWas(String... more) throws IOException {
        process = BitcoindProcess.start(binary, folder, Stream.concat(options.stream(), Stream.of(more)).toList(),
                process.rpcUrl().getPort());
    }

    /** It answers nothing, and accepts connections all the same. */
    void freeze() throws Exception {
        signal("-STOP");
    }

    void thaw() throws Exception {
        signal("-CONT");
    }

    private void signal(String signal) throws Exception {
        Process kill = new ProcessBuilder("kill", signal, Long.toString(process.pid())).inheritIO().start();
        if (kill.waitFor() != 0) {
            throw new IOException("kill " + signal + " ended with " + kill.exitValue());
        }
    }

    /** How often it was asked that since its logging of the category rpc began. */
    public long calls(String method) throws IOException {
        try (Stream<String> log = Files.lines(folder.resolve("printed.log"))) {
            return log.filter(line -> line.contains("method=" + method + " ")).count();
        }
    }

    public BitcoindConfig config() {
        return new BitcoindConfig(process.rpcUrl(), BitcoindConfig.Credentials.cookie(process.cookieFile()),
                BitcoinNetwork.REGTEST, Duration.ofMillis(100), Duration.ofSeconds(20), Duration.ofMillis(200),
                BitcoindConfig.Fees.STANDARD.withFallback(2_500, 2_500), BitcoindConfig.Zmq.NONE);
    }

    @Override
    public void close() throws IOException {
        process.close();
        try (Stream<Path> paths = Files.walk(folder)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}
