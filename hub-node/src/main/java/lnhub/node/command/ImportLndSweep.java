package lnhub.node.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import lnhub.actors.chain.FeeRates;
import lnhub.node.bitcoind.BitcoindRpc;
import lnhub.node.config.Networks;
import lnhub.node.config.NodeConfig;
import lnhub.node.lnd.sweep.HubWallet;
import lnhub.node.lnd.sweep.WalletSweep;
import lnhub.node.seed.LndKeyFile;
import lnhub.node.seed.Terminal;
import lnhub.ops.command.NodeClient;
import lnhub.ops.command.NodeOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs beside the hub, and takes no lock. UTXOs that are left are no failure. */
@Command(name = "sweep", description = "Send the confirmed UTXOs of lnd's wallet to the wallet of the running hub. It"
        + " can be repeated at any time. At a higher feerate it replaces a sweep that has not confirmed."
        + " With a signer it asks for lnd's words.")
final class ImportLndSweep implements Callable<Integer> {
    /** lnd's own default when it recovers a wallet. */
    private static final int LOOKAHEAD = 2_500;
    private static final int ADDRESSES_IF_UNKNOWN = 100_000;
    /** bitcoind's limits: on the range of a descriptor, and on the feerate in sendrawtransaction. */
    private static final int MAX_ADDRESSES = 1_000_000;
    private static final int MAX_SAT_PER_VBYTE = 10_000;
    private static final int DEFAULT_TARGET = 6;
    private static final int PER_KW_OF_SAT_PER_VB = 250;

    @Spec
    private CommandSpec spec;

    @Mixin
    private NodeFolderOptions node;

    @Mixin
    private LndSecretOptions secret;

    @Option(names = "--sat_per_vbyte", paramLabel = "RATE", description = "the feerate (default: by --conf_target)")
    private Optional<Integer> satPerVbyte;

    @Option(names = "--conf_target", paramLabel = "BLOCKS",
            description = "within which it should confirm (default: " + DEFAULT_TARGET + ")")
    private Optional<Integer> confTarget;

    @Option(names = "--addresses", paramLabel = "N", description = "how many addresses of each branch to look for"
            + " (default: those that lnd had used and " + LOOKAHEAD + " more, or " + ADDRESSES_IF_UNKNOWN
            + " if that is unknown)")
    private Optional<Integer> addresses;

    @Option(names = "--dry-run", description = "show what would be sent, and send nothing")
    private boolean dryRun;

    @Option(names = "--json", description = "print JSON")
    private boolean json;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (satPerVbyte.isPresent() && confTarget.isPresent()) {
            throw new ParameterException(spec.commandLine(), "give --sat_per_vbyte or --conf_target, not both");
        }
        satPerVbyte.ifPresent(rate -> requireUpTo("--sat_per_vbyte", rate, MAX_SAT_PER_VBYTE));
        addresses.ifPresent(count -> requireUpTo("--addresses", count, MAX_ADDRESSES));
        NodeConfig config = node.config();
        Networks network = Networks.of(config.network());
        LndKeyFile lnd = config.signer().isPresent() ? new LndKeyFile(secret.read(Terminal.ofProcess()), 0) : stored();
        int count = addresses.orElse(lnd.usedAddresses() == 0 ? ADDRESSES_IF_UNKNOWN : lnd.usedAddresses() + LOOKAHEAD);
        try (NodeClient client = NodeOptions.connect(node.folder(), config.network(), spec);
                BitcoindRpc bitcoind = new BitcoindRpc(network.chainConfig(config.chain()))) {
            HubWallet hub = HubWallet.of(client, network, lnd.rootKey());
            int feeratePerKw = Math.max(FeeRates.FLOOR_PER_KW, satPerVbyte.isPresent()
                    ? satPerVbyte.get() * PER_KW_OF_SAT_PER_VB : hub.feeratePerKw(confTarget.orElse(DEFAULT_TARGET)));
            spec.commandLine().getErr().println("bitcoind is scanning for the first " + count
                    + " addresses of each branch; on mainnet that takes minutes");
            spec.commandLine().getErr().flush();
            WalletSweep.Result result = new WalletSweep(bitcoind, hub, lnd.rootKey()).run(count, feeratePerKw, dryRun);
            PrintWriter out = spec.commandLine().getOut();
            if (json) {
                out.println(json(result, count, feeratePerKw).toPrettyString());
            } else {
                print(out, result);
            }
            out.flush();
            return ExitCode.OK;
        }
    }

    private LndKeyFile stored() throws IOException {
        return LndKeyFile.read(node.folder(), node.seed()).orElseThrow(() -> new IOException(
                node.folder().resolve(LndKeyFile.NAME) + " does not exist: \"hub import-lnd run\" writes it, or"
                        + " \"hub import-lnd key\" for a node that was imported before"));
    }

    private void requireUpTo(String option, int value, int most) {
        if (value < 1 || value > most) {
            throw new ParameterException(spec.commandLine(), option + " must be 1 to " + most + ", got " + value);
        }
    }

    private ObjectNode json(WalletSweep.Result result, int count, int feeratePerKw) {
        ObjectNode all = JsonNodeFactory.instance.objectNode().put("dry_run", dryRun).put("addresses", count)
                .put("sat_per_kw", feeratePerKw);
        ArrayNode transactions = all.putArray("transactions");
        for (WalletSweep.Sent sent : result.sent()) {
            ObjectNode transaction = transactions.addObject().put("txid", sent.txid().orElse(""))
                    .put("amount_sat", sent.amountSat()).put("fee_sat", sent.feeSat())
                    .put("num_outputs", sent.outputs());
            sent.inputs().forEach(transaction.putArray("inputs")::add);
        }
        result.replaced().forEach(all.putArray("replaced")::add);
        ArrayNode left = all.putArray("left");
        result.left().forEach(utxo -> left.addObject().put("outpoint", utxo.outpoint())
                .put("amount_sat", utxo.amountSat()).put("reason", utxo.reason().name().toLowerCase(Locale.ROOT)));
        return all;
    }

    private static void print(PrintWriter out, WalletSweep.Result result) {
        for (WalletSweep.Sent sent : result.sent()) {
            out.printf(Locale.ROOT, "%s %,d sat for a fee of %,d sat (inputs: %d, outputs: %d)%n",
                    sent.txid().map(txid -> txid + " sends").orElse("A sweep would send"), sent.amountSat(),
                    sent.feeSat(), sent.inputs().size(), sent.outputs());
        }
        int outputs = result.sent().stream().mapToInt(WalletSweep.Sent::outputs).sum();
        if (outputs > result.sent().size()) {
            out.println("It makes " + outputs + " outputs: the hub keeps its reserve in several UTXOs, for force closes"
                    + " at the same time.");
        }
        result.replaced().forEach(txid -> out.println("It replaces " + txid + "."));
        for (WalletSweep.Left utxo : result.left()) {
            out.printf(Locale.ROOT, "%s with %,d sat is left: %s%n", utxo.outpoint(), utxo.amountSat(),
                    switch (utxo.reason()) {
                        case IMMATURE -> "a coinbase output needs 100 confirmations";
                        case UNECONOMICAL -> "at this feerate it costs more than it brings";
                        case ALREADY_SPENT -> "a transaction in the mempool, or in a new block, spends it";
                    });
        }
        if (result.sent().isEmpty()) {
            out.println("There is nothing to sweep. Unconfirmed outputs are not seen.");
        }
    }
}
