package lnhub.node.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import lnhub.node.DataFolder;
import lnhub.node.config.Networks;
import lnhub.node.config.NodeConfig;
import lnhub.node.lnd.Handover;
import lnhub.node.lnd.ImportChain;
import lnhub.node.lnd.VerifiedNode;
import lnhub.node.lnd.records.CheckReport;
import lnhub.node.lnd.records.LndChannel;
import lnhub.node.lnd.records.LndNode;
import lnhub.node.lnd.store.LndDatabase;
import lnhub.node.lnd.store.LndFolder;
import lnhub.node.seed.LndKeyFile;
import lnhub.node.seed.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Asks and verifies everything before it writes anything; {@link Handover} does the writing. */
@Command(name = "run", description = "Move all channels of a stopped lnd into the hub's empty database, and disable"
        + " lnd's. It takes lnd's 24 words or its root key from the terminal or standard input. It can be repeated.")
final class ImportLndRun implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private LndOptions lnd;

    @Mixin
    private NodeFolderOptions hub;

    @Mixin
    private LndSecretOptions secret;

    @Option(names = "--yes", description = "do not ask whether this is the folder that lnd used last")
    private boolean yes;

    @Option(names = "--stopped-since", description = "lnd has not run anywhere since its last block, though that is"
            + " more than six blocks old")
    private boolean stoppedSince;

    @Option(names = "--trust_import", description = "channels with HTLCs may force close at a deadline before their"
            + " peers have confirmed their states. With an old copy of lnd's folder that loses their funds")
    private boolean trusted;

    @Override
    public Integer call() throws IOException, InterruptedException {
        DataFolder.requireNoSigner(hub.folder());
        LndFolder folder = lnd.folder();
        try (LndDatabase source = LndDatabase.lock(folder)) {
            say("Reading " + source.describe());
            LndNode node = LndNode.read(source, folder.network());
            if (isImported(source, node, folder.network())) {
                say("Node " + node.nodeId() + " is imported already; nothing was changed.");
                return ExitCode.OK;
            }
            new CheckReport(node, folder.settings()).print(out());
            if (!node.canMove()) {
                return ExitCode.SOFTWARE;
            }
            // Without a seed there are no settings yet.
            Optional<ImportChain> early = DataFolder.hasSeed(hub.folder())
                    ? Optional.of(chain(node, folder.network())) : Optional.empty();
            Optional<Terminal> terminal = Terminal.ofProcess();
            confirm(node, terminal.or(Terminal::besideInput));
            VerifiedNode verified = VerifiedNode.of(node, secret.read(terminal), Networks.of(folder.network()));
            say("The keys, both commitments and the peer's signature of every channel are verified.");
            if (early.isEmpty()) {
                init(node, folder.network());
            }
            ImportChain chain = early.isPresent() ? early.get() : chain(node, folder.network());
            try (Handover handover = Handover.open(source, config(folder.network()), hub.raw())) {
                handover.run(verified, chain, hub.seed(), this::say);
            }
            explainNext(node);
            return ExitCode.OK;
        } catch (SQLException failed) {
            throw new IOException("the hub's database has failed; repeat the command: " + failed.getMessage());
        }
    }

    /** Also refuses a database that cannot take this lnd, before anybody types words in vain. */
    private boolean isImported(LndDatabase source, LndNode node, String network)
            throws IOException, SQLException, InterruptedException {
        if (!DataFolder.hasSeed(hub.folder()) || !Handover.hasDatabase(config(network))) {
            if (source.disabledBy().isPresent()) {
                throw Handover.importedElsewhere(source, hub.folder());
            }
            return false;
        }
        try (Handover handover = Handover.open(source, hub.config(), hub.raw())) {
            boolean complete = handover.isComplete();
            if (!complete) {
                handover.requireRoom(node.nodeId());
            }
            return complete;
        }
    }

    private NodeConfig config(String network) throws IOException {
        NodeConfig config = hub.config();
        if (!config.network().equals(network)) {
            throw new IOException("lnd is on " + network + ", and hub.network is " + config.network());
        }
        // A channel needs its closing address now, and only the seed gives one without a running node.
        if (config.chain().wallet() != NodeConfig.WalletKind.SEED) {
            throw new IOException("an import needs hub.chain.wallet = seed");
        }
        return config;
    }

    private ImportChain chain(LndNode node, String network) throws IOException, InterruptedException {
        return ImportChain.check(node, Networks.of(network).chainConfig(config(network).chain()), stoppedSince);
    }

    private void confirm(LndNode node, Optional<Terminal> person) throws IOException {
        say("");
        say("Payments, ended invoices and macaroons stay behind.");
        say("This must be the folder that lnd itself used last. An older copy can lose all channels' funds.");
        if (!yes) {
            ask(person, "Is the time above when lnd last ran, on any machine?",
                    "whether this is the folder that lnd used last: if it is, add --yes");
        }
        long withHtlcs = node.channels().stream().filter(LndChannel::needsTrust).count();
        if (withHtlcs > 0 && !trusted) {
            say(withHtlcs + " channels have HTLCs. They must be able to force close at a deadline, also if their");
            say("peers stay away and never confirm the imported state.");
            ask(person, "May they publish the commitments in this folder?",
                    "whether channels with HTLCs may force close: if they may, add --trust_import");
        }
    }

    private static void ask(Optional<Terminal> person, String question, String without) throws IOException {
        String answer = person.orElseThrow(() -> new IOException("there is no terminal to ask " + without))
                .askWithEcho(question + " Type yes to go on: ").orElse("");
        if (!answer.strip().toLowerCase(Locale.ROOT).matches("y|yes")) {
            throw new IOException("the import was cancelled; nothing was changed");
        }
    }

    private void init(LndNode node, String network) throws IOException {
        say("");
        say(hub.folder()
                + " has no seed yet, so \"hub init\" runs first. Its words are for the new wallet and channels.");
        CommandLine init = new CommandLine(new InitCommand().forImportOf(node.nodeId())).setOut(out())
                .setErr(spec.commandLine().getErr())
                .setExecutionExceptionHandler(spec.commandLine().getExecutionExceptionHandler());
        if (init.execute(hub.forInit(network)) != ExitCode.OK) {
            throw new IOException("nothing was imported");
        }
        say("");
    }

    private void explainNext(LndNode node) {
        say("");
        say("Node " + node.nodeId() + " is imported with " + node.channels().size() + " channels"
                + (node.closing().isEmpty() ? "." : " and " + node.closing().size() + " force closes."));
        node.dueHeight().ifPresent(due -> say("HTLCs are in flight: the hub must run by block " + due + "."));
        say("Keep lnd's words beside the hub's: a restore needs both.");
        if (hub.config().cluster().enabled()) {
            say("Copy " + hub.folder().resolve(LndKeyFile.NAME) + " into the data folder of every other process.");
        }
        if (hub.config().announceAddresses().isEmpty() && !node.addresses().isEmpty()) {
            say("hub.announce-addresses is empty. lnd announced " + String.join(", ", node.addresses()) + ".");
        }
        say("Start the hub, then run \"hub import-lnd sweep\". Until its first start, \"hub import-lnd undo\" gives");
        say("the channels back to lnd.");
    }

    private void say(String line) {
        out().println(line);
        out().flush();
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }
}
