package lnhub.node.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import lnhub.node.ImportedIdentity;
import lnhub.node.init.FirstSettings;
import lnhub.node.init.NewFolders;
import lnhub.node.init.ProcessAddress;
import lnhub.node.seed.Passphrase;
import lnhub.node.seed.SeedFile;
import lnhub.node.seed.Terminal;
import lnhub.node.seed.TypedSeed;
import lnhub.ops.command.TypedPeriod;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.crypto.PublicKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Makes a new node, or the folders for an old one's seed. */
@Command(name = "init", description = "Make a data folder with commented settings and a seed, and show the seed's words"
        + " once. At a terminal it offers to encrypt the seed. It never overwrites one.")
sealed class InitCommand implements Callable<Integer> permits SignerInit {
    private static final int WORDS_IN_A_ROW = 4;
    private static final String NETWORKS = "mainnet, testnet, testnet4, signet or regtest";
    private static final String DEFAULT_NETWORK = "regtest";

    @Spec
    private CommandSpec spec;

    @Mixin
    private SeedOptions options;

    @Option(names = {"-n", "--network"}, paramLabel = "NAME",
            description = NETWORKS + " (default: " + DEFAULT_NETWORK + ")")
    private Optional<String> network;

    @Option(names = "--alias", defaultValue = "hub", paramLabel = "NAME",
            description = "the node's name in gossip (default: ${DEFAULT-VALUE})")
    private String alias;

    @Option(names = "--jdbc", paramLabel = "URL", description = "its PostgreSQL, jdbc:postgresql://host:port/name"
            + " (default: on this machine for mainnet or a cluster, else H2)")
    private Optional<String> database;

    @Option(names = "--cookie-file", paramLabel = "FILE", description = "bitcoind's (default: in ~/.bitcoin)")
    private Optional<Path> cookieFile;

    @Option(names = "--restore", description = "take the words of an old seed from the terminal or standard input;"
            + " a whole seed.txt will do. At a terminal it asks for the network, database and date that are not given")
    private boolean restore;

    @Option(names = "--seed-date", paramLabel = "DATE", description = "with --restore: when that seed was made, like"
            + " 2026-12-31; the wallet reads the chain from then on", converter = TypedPeriod.FirstDay.class)
    private Optional<LocalDate> seedDate;

    @Option(names = "--cluster", arity = "0..1", fallbackValue = "3", paramLabel = "HOSTS", description = "make an"
            + " authority, and a folder with a certificate for each process: the machines' addresses with commas"
            + " between them, or a number of processes on this machine (default: 3)")
    private Optional<String> cluster;

    @Option(names = "--from-lnd", description = "the node moves in from lnd, or has done so, and keeps lnd's id")
    private boolean fromLnd;

    private Optional<PublicKey> lndId = Optional.empty();

    InitCommand forImportOf(PublicKey nodeId) {
        lndId = Optional.of(nodeId);
        return this;
    }

    @Override
    public Integer call() throws IOException, GeneralSecurityException {
        NewFolders folders = folders();
        folders.check(restore);
        Optional<Terminal> atInput = Terminal.ofProcess();
        Optional<Terminal> person = restore ? atInput.or(Terminal::besideInput) : atInput;
        if (restore && !folders.haveSettings()) {
            completeSettings(person);
            folders = folders();
            folders.check(restore);
        }
        Passphrase passphrase = options.passphrase(() -> person);
        SecureRandom random = new SecureRandom();
        SeedFile plain = !restore ? SeedFile.generate(random)
                : oldSeed(atInput.isPresent() ? TypedSeed.ask(atInput.get()) : TypedSeed.read(System.in), passphrase,
                        person);
        Optional<String> secret = passphrase.toEncrypt();
        NodeSeed seed = plain.open(passphrase);
        // lnd's id depends on the network, which settings that are there may name.
        Optional<PublicKey> imported = lndId.isPresent() || !restore || network.isEmpty() && folders.haveSettings()
                ? lndId
                : ImportedIdentity.idIn(folders.folders().getFirst(), seed, network.orElse(DEFAULT_NETWORK));
        List<Path> kept = folders.write(secret.isPresent() ? plain.encrypted(secret.get(), random) : plain, seed);

        PrintWriter out = spec.commandLine().getOut();
        out.println(imported.map(id -> "Node " + id + ", which is lnd's id").orElseGet(() -> fromLnd
                ? "The node has lnd's id, which \"hub import-lnd\" shows." : "Node " + seed.nodeKey().publicKey()));
        out.println();
        if (restore) {
            explainRestore(out, plain);
            out.println(imported.isPresent() || fromLnd ? "It needs lnd's root key too: see \"hub import-lnd key\"."
                    : "A node that has moved in from lnd has another id, and needs \"hub import-lnd key\" too.");
            folders.signer().ifPresent(_ -> out.println("This signer knows neither the node's channels nor how far its"
                    + " wallet is used. If the node has had funds, use \"hub init --restore\", and then"
                    + " \"hub signer adopt\"."));
        } else {
            show(out, seed.toMnemonic(), plain.made().orElseThrow());
        }
        out.println(secret.isPresent() ? "The seed is encrypted: every start needs the passphrase."
                : "The seed is not encrypted; \"hub seed encrypt\" does that.");
        kept.forEach(file -> out.println(file + " was there, and is unchanged."));
        explainNext(out, folders);
        out.flush();
        return ExitCode.OK;
    }

    private NewFolders folders() {
        if (seedDate.isPresent() && !restore) {
            throw new ParameterException(spec.commandLine(), "--seed-date goes with --restore");
        }
        try {
            return folders(options.folder(), settings(),
                    cluster.map(ProcessAddress::parse).orElse(List.of()));
        } catch (IllegalArgumentException wrong) {
            throw new ParameterException(spec.commandLine(), wrong.getMessage());
        }
    }

    NewFolders folders(Path root, FirstSettings settings, List<ProcessAddress> processes) {
        return new NewFolders(root, settings, processes, Optional.empty());
    }

    private FirstSettings settings() {
        return new FirstSettings(network.orElse(DEFAULT_NETWORK), alias, database,
                cookieFile.map(Path::toAbsolutePath), options.lastingPassphraseFile());
    }

    /** The defaults are for a trial: a node that is restored with them finds no funds. A script is only warned. */
    private void completeSettings(Optional<Terminal> person) throws IOException {
        if (network.isEmpty() && person.isPresent()) {
            network = Optional.of(answer(person.get(), "The node's network (" + NETWORKS + "): ")
                    .orElseThrow(() -> new IOException("a restore needs the network: " + NETWORKS)));
        } else if (network.isEmpty()) {
            spec.commandLine().getErr().println("warning: no --network is given, so it is " + DEFAULT_NETWORK);
        }
        Optional<String> usual = settings().url(cluster.isPresent());
        if (database.isEmpty() && person.isPresent()) {
            database = answer(person.get(), "Its database, as jdbc:postgresql://host:port/name (empty for "
                    + usual.orElse("H2 in the data folder") + "): ");
        } else if (database.isEmpty()) {
            spec.commandLine().getErr().println("warning: no --jdbc is given, so the database is "
                    + usual.orElse("H2"));
        }
    }

    /** @return empty for an empty line */
    private static Optional<String> answer(Terminal person, String question) throws IOException {
        return Optional.of(person.askWithEcho(question).orElseThrow(() -> new IOException("no answer was entered")))
                .map(String::strip).filter(line -> !line.isEmpty());
    }

    private SeedFile oldSeed(String text, Passphrase passphrase, Optional<Terminal> person) throws IOException {
        SeedFile seed = TypedSeed.parse(text, seedDate, passphrase);
        return seed.made().isPresent() || person.isEmpty() ? seed
                : SeedFile.of(seed.open(passphrase), TypedSeed.askDate(person.get()));
    }

    private static void show(PrintWriter out, List<String> words, LocalDate made) {
        out.println("Write down these words and the date. They are not shown again, and whoever has them has the");
        out.println("node's funds.");
        out.println();
        for (int i = 0; i < words.size(); i++) {
            String word = String.format(Locale.ROOT, "%4d. %-9s", i + 1, words.get(i));
            out.print((i + 1) % WORDS_IN_A_ROW == 0 ? word.stripTrailing() + System.lineSeparator() : word);
        }
        out.println();
        out.println("  " + made);
        out.println();
    }

    private static void explainRestore(PrintWriter out, SeedFile seed) {
        out.println(seed.made().map(day -> "Without its database, the wallet reads the chain from " + day + " on.")
                .orElse("The seed has no date: without its database, the wallet reads the whole chain."));
        out.println("Unless you have the node's latest database, follow ops/guide/backup.md before you start.");
    }

    private void explainNext(PrintWriter out, NewFolders folders) {
        out.println();
        if (cluster.isPresent()) {
            out.println("Keep " + folders.authorityKey() + " offline: only new certificates need it.");
        }
        folders.signer().ifPresent(signer -> {
            out.println("Move " + signer.path() + " to the signer's machine, look through its settings, and start it:");
            out.println("  hub signer start --config " + signer.settings());
        });
        out.println(cluster.isPresent() ? "Look through the settings, and start each process on its machine:"
                : "Look through the settings, and start the node:");
        folders.folders().forEach(folder -> out.println("  hub start --config " + folder.resolve(NewFolders.SETTINGS)));
    }
}
