package lnhub.node.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import lnhub.node.lnd.store.LndFolder;
import picocli.CommandLine.Option;

/** What the commands share that open lnd's database. */
final class LndOptions {
    @Option(names = "--lnddir", paramLabel = "DIR", required = true, description = "lnd's folder, with its lnd.conf")
    private Path lnddir;

    @Option(names = "--network", paramLabel = "NETWORK",
            description = "mainnet, testnet, testnet4, signet or regtest, if lnd's folder has several")
    private Optional<String> network;

    @Option(names = "--postgres-dsn", paramLabel = "DSN",
            description = "lnd's db.postgres.dsn, if lnd.conf does not have it")
    private Optional<String> postgresDsn;

    LndFolder folder() throws IOException {
        return LndFolder.of(lnddir, network, postgresDsn);
    }
}
