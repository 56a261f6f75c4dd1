package lnhub.node.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import lnhub.node.config.Networks;
import lnhub.node.seed.LndKeyFile;
import lnhub.node.seed.Terminal;
import lnhub.protocol.crypto.LndRootKey;
import lnhub.protocol.crypto.NodeSeed;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Takes no lock: a process reads lnd's root key only when it starts. */
@Command(name = "key", description = "Store lnd's root key beside the seed of a node that came from lnd. It is for a"
        + " further process of a cluster, or a restore from channel.backup. It takes lnd's 24 words or its root key"
        + " from the terminal or standard input, and never replaces another key.")
final class ImportLndKey implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private NodeFolderOptions node;

    @Mixin
    private LndSecretOptions lnd;

    @Override
    public Integer call() throws IOException {
        String network = node.config().network();
        boolean mainnet = Networks.of(network).isMainnet();
        NodeSeed seed = node.seed();
        Path file = node.folder().resolve(LndKeyFile.NAME);
        Optional<LndRootKey> stored = LndKeyFile.read(node.folder(), seed).map(LndKeyFile::rootKey);
        LndRootKey given = lnd.read(Terminal.ofProcess());
        if (stored.isEmpty()) {
            new LndKeyFile(given, 0).write(node.folder(), seed);
        } else if (!stored.get().equals(given)) {
            throw new IOException(file + " has the key of node " + stored.get().nodeKey(mainnet).publicKey()
                    + ", and the one given is that of " + given.nodeKey(mainnet).publicKey() + ": nothing was changed");
        }
        PrintWriter out = spec.commandLine().getOut();
        out.println("Node " + given.nodeKey(mainnet).publicKey() + " on " + network);
        out.println(file + (stored.isEmpty() ? " is written." : " has this key already, and is unchanged."));
        out.flush();
        return ExitCode.OK;
    }
}
