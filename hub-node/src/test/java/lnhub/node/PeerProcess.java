package lnhub.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import lnhub.node.sandbox.processes.FreePort;
import lnhub.ops.lnrpc.CommitmentType;
import lnhub.protocol.crypto.PublicKey;

/** A node of another implementation that a test starts and ends. It keeps its folder and its port across restarts. */
abstract class PeerProcess implements AutoCloseable {
    static final long CAPACITY_SAT = 3_000_000;
    static final long PUSH_SAT = 1_400_000;
    private static final long STOP_SECONDS = 60;

    final Path folder;
    final InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePort.find());
    private final Path log;
    private Process process;

    PeerProcess(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.log = folder.resolveSibling(this + ".log");
    }

    /** Returns when it has caught up with the chain. */
    abstract void start() throws IOException;

    /** From its first start on. */
    abstract LivePeer api();

    /** Whether its wallet too has seen this block. */
    abstract boolean hasSeen(int height);

    /** Opens a public channel to a connected node. @return its funding output */
    abstract String open(PublicKey node, CommitmentType type);

    /** Starts to pay the other end of a channel over that one. @return what {@link Purse#payment} is asked with */
    abstract String payOver(PublicKey node, String funding, String invoice);

    /** An invoice whose HTLC from this node it neither settles nor fails. */
    abstract String heldInvoice(PublicKey payer, long amountMsat);

    /** How many HTLCs are irrevocably committed in a channel. */
    abstract long committedHtlcs(PublicKey node, String funding);

    void forceClose(PublicKey node, String funding) {
        api().forceClose(node, funding);
    }

    /** Waits until the payment has ended. */
    Purse.PaymentState outcome(String payment) {
        return Await.value("the payment of " + this,
                () -> Optional.of(api().payment(payment)).filter(state -> state != Purse.PaymentState.PENDING));
    }

    PublicKey nodeId() {
        return api().nodeId();
    }

    /** @param option the name of a system property, after "interop." */
    static String binary(String option) {
        String file = System.getProperty("interop." + option, "");
        if (file.isEmpty() || !Files.isExecutable(Path.of(file))) {
            throw new IllegalArgumentException("-Dinterop." + option + "=FILE must name an executable file");
        }
        return Path.of(file).toAbsolutePath().toString();
    }

    void launch(List<String> command) throws IOException {
        process = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())).start();
        process.getOutputStream().close();
    }

    /** Its API fails in many ways while it starts: only the end of the process is a failure. */
    void awaitStart(String what, BooleanSupplier condition) {
        Await.until(this + " " + what, () -> {
            if (!process.isAlive()) {
                throw new AssertionError(this + " ended with status " + process.exitValue() + ": see " + log);
            }
            try {
                return condition.getAsBoolean();
            } catch (AssertionError | RuntimeException notYet) {
                return false;
            }
        });
    }

    /** Launches what must fail. @return what it printed */
    String refusal(List<String> command) throws IOException {
        int before = Files.readString(log).length();
        launch(command);
        Await.until(this + " to refuse to start", () -> !process.isAlive());
        return Files.readString(log).substring(before);
    }

    boolean runs() {
        return process != null && process.isAlive();
    }

    /** SIGTERM; a minute later SIGKILL, also to what it has started. */
    void stop() {
        if (runs()) {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroy();
            process.onExit().completeOnTimeout(process, STOP_SECONDS, TimeUnit.SECONDS).join();
            process.destroyForcibly().onExit().join();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    @Override
    public void close() {
        stop();
    }

    @Override
    public final String toString() {
        return folder.getFileName().toString();
    }
}
