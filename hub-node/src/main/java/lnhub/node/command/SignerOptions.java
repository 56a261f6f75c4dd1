package lnhub.node.command;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import lnhub.node.config.SignerProcessConfig;
import lnhub.node.signer.wire.OperatorCall;
import lnhub.node.signer.wire.OperatorClient;
import lnhub.node.signer.wire.OperatorReply;
import lnhub.node.signersetup.SignerFolder;
import picocli.CommandLine.Option;

/** What the commands share that work on a signer's folder. */
final class SignerOptions {

    @Option(names = "--config", paramLabel = "FILE", defaultValue = "${env:HUB_SIGNER_CONFIG:-signer.conf}",
            description = "the signer's settings, in its folder (default: what HUB_SIGNER_CONFIG says, or else"
            + " signer.conf)")
    private Path file;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "show this help")
    private boolean help;

    SignerProcessConfig config() {
        return SignerProcessConfig.read(file);
    }

    /** Asks the process that runs on this folder, with the folder's certificate. */
    OperatorReply call(OperatorCall call) throws IOException {
        SignerProcessConfig config = config();
        InetSocketAddress listen = config.listen();
        return OperatorClient.call(listen.getAddress().isAnyLocalAddress()
                ? new InetSocketAddress(InetAddress.getLoopbackAddress(), listen.getPort()) : listen,
                new SignerFolder(config.folder()).tls(), call);
    }
}
