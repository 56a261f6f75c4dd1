package lnhub.node.command;

import java.io.IOException;
import java.security.Security;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import lnhub.node.NodeFile;
import lnhub.node.config.LogLevels;
import lnhub.node.config.SignerProcessConfig;
import lnhub.node.signersetup.RunningSigner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Runs a signer, active or standing by. */
@Command(name = "start", description = "Run the signer until SIGTERM. A second one on the same database stands by.")
final class SignerStart implements Callable<Integer> {

    private static final Logger LOG = LoggerFactory.getLogger(SignerStart.class);
    private static final Duration STOP_WITHIN = Duration.ofSeconds(10);

    @Spec
    private CommandSpec spec;

    @Mixin
    private SignerOptions options;

    @Override
    public Integer call() throws IOException, InterruptedException {
        // A standby that takes over a database often gets its name.
        Security.setProperty("networkaddress.cache.ttl", "3");
        Thread.setDefaultUncaughtExceptionHandler(StartCommand::died);
        SignerProcessConfig config = options.config();
        new LogLevels().set(config.logLevel());
        RunningSigner signer;
        try {
            signer = RunningSigner.start(config);
        } catch (IllegalStateException wrongDatabase) {
            throw new IOException(wrongDatabase.getMessage(), wrongDatabase);
        }
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(signer), "stop"));
        spec.commandLine().getOut().println("The signer of node " + signer.nodeId() + " listens on "
                + NodeFile.text(signer.address()));
        spec.commandLine().getOut().flush();
        Thread.currentThread().join();
        return ExitCode.OK;
    }

    private static void stop(RunningSigner signer) {
        LOG.warn("the signer ends: it was sent a signal");
        FutureTask<Integer> closing = new FutureTask<>(() -> {
            signer.close();
            return ExitCode.OK;
        });
        Thread.ofPlatform().daemon().start(closing);
        int status = ExitCode.SOFTWARE;
        try {
            status = closing.get(STOP_WITHIN.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException | InterruptedException failed) {
            LOG.error("the signer did not stop in order; its database has all that it has signed", failed);
        }
        ImpatientConsole.awaitLastLine();
        NativeLibrary.delete();
        // Java's own status would be 143, which supervisors take for a failure.
        Runtime.getRuntime().halt(status);
    }
}
