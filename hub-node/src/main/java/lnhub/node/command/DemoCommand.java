package lnhub.node.command;

import java.util.concurrent.Callable;
import lnhub.node.RunningNode;
import lnhub.node.sandbox.demo.Demo;
import lnhub.node.sandbox.demo.DemoChain;
import lnhub.node.sandbox.demo.DemoOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The whole story on a private chain. */
@Command(name = "demo", description = "Run a hub between alice, bob and carol on a private chain, send a flood of"
        + " payments through it, close everything, and prove that no millisatoshi was lost.")
final class DemoCommand implements Callable<Integer> {
    private final RunningNode.Starter nodes;
    private final DemoChain.Starter chains;
    private final DemoChain.Starter bitcoinds;

    @Spec
    private CommandSpec spec;
    @Mixin
    private FloodOptions flood;
    @Option(names = "--amount-sat", defaultValue = "1000", paramLabel = "SAT",
            description = "amount of each (default: ${DEFAULT-VALUE})")
    private long amountSat;
    @Option(names = "--seed", defaultValue = "1", paramLabel = "N",
            description = "which payments are made to fail (default: ${DEFAULT-VALUE})")
    private long seed;
    @Option(names = "--json", description = "print the figures as JSON in the last line")
    private boolean json;
    @Option(names = "--bitcoind", description = "on a real bitcoind that the demonstration starts itself, instead of"
            + " the embedded chain; ops/bin/install-bitcoind gets one")
    private boolean bitcoind;
    @Option(names = "--signer", description = "keep the hub's seed in a validating signer, which then refuses a"
            + " withdrawal above its budget")
    private boolean signer;

    @Option(names = "--stay", description = "leave the nodes up until SIGTERM")
    private boolean stay;
    @Option(names = "--live", description = "keep the channels open and payments flowing until SIGTERM, and print a"
            + " link to the status page")
    private boolean live;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "show this help")
    private boolean help;

    DemoCommand(RunningNode.Starter nodes, DemoChain.Starter chains, DemoChain.Starter bitcoinds) {
        this.nodes = nodes;
        this.chains = chains;
        this.bitcoinds = bitcoinds;
    }

    @Override
    public Integer call() throws Exception {
        Demo demo = new Demo(nodes, bitcoind ? bitcoinds : chains, Hub.class, spec.commandLine().getOut());
        return (live ? demo.live(options()) : demo.run(options())) ? 0 : 1;
    }

    private DemoOptions options() {
        try {
            return new DemoOptions(flood.payments(), flood.inFlight(), amountSat, seed, json, stay, signer);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage());
        }
    }
}
