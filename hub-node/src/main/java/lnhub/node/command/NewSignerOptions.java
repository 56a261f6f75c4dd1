package lnhub.node.command;

import java.nio.file.Path;
import java.util.Optional;
import lnhub.node.config.SignerProcessConfig;
import picocli.CommandLine.Option;

/** What the commands share that make a signer's folder. */
final class NewSignerOptions {

    @Option(names = "--signer-host", defaultValue = "127.0.0.1", paramLabel = "HOST", description = "where the signer"
            + " listens, and the hub's processes reach it (default: ${DEFAULT-VALUE})")
    private String host;

    @Option(names = "--signer-port", defaultValue = "" + SignerProcessConfig.PORT, paramLabel = "PORT",
            description = "its port there (default: ${DEFAULT-VALUE})")
    private int port;

    @Option(names = "--signer-jdbc", defaultValue = "", paramLabel = "URL", description = "the signer's own PostgreSQL,"
            + " jdbc:postgresql://host:port/name (default: H2 in its folder)")
    private String database;

    /** Each of the texts may be empty. */
    SignerProcessConfig.First settings(String network, String rpcUrl, String cookieFile, String chainUser,
            Optional<Path> passphraseFile) {
        return new SignerProcessConfig.First(network, host, port, database, rpcUrl, cookieFile, chainUser,
                passphraseFile.map(Path::toString).orElse(""));
    }
}
