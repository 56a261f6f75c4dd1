package lnhub.node.command;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import lnhub.actors.chain.ChainException;
import lnhub.node.bitcoind.RpcError;
import lnhub.node.signer.chain.SignerBitcoind;
import lnhub.node.signer.wire.OperatorCall;
import lnhub.node.signersetup.SignerBackup;
import lnhub.node.signersetup.SignerFolder;
import lnhub.ops.access.DataFiles;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.signer.rules.SignedChannel;
import lnhub.protocol.signer.rules.SignedFunding;
import lnhub.protocol.units.Bytes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The validating signer's commands. All but adopt run on the signer's machine. */
@Command(name = "signer", description = "Run a validating signer, which keeps the seed away from the hub.",
        synopsisSubcommandLabel = "COMMAND", subcommands = {SignerInit.class, SignerAdopt.class, SignerStart.class})
final class SignerCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "show this help")
    private boolean help;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(),
                "say what to do: " + String.join(", ", spec.subcommands().keySet()));
    }

    @Command(name = "status", description = "Show whether the signer is active, with its budgets and refusals.")
    void status(@Mixin SignerOptions signer, @Option(names = "--json", description = "print JSON") boolean json)
            throws IOException {
        SignerReport report = new SignerReport(signer.call(new OperatorCall.GetStatus()));
        say(json ? report.json() : report.text());
    }

    @Command(name = "approve", description = "Raise a budget once, for 24 hours. Approvals add up.")
    void approve(@Mixin SignerOptions signer,
            @Option(names = "--sat", required = true, paramLabel = "N", description = "by how much") long sat,
            @Option(names = "--fees", description = "raise the fee budget, and not that of spending") boolean fees)
            throws IOException {
        say(new SignerReport(signer.call(new OperatorCall.Approve(fees, sat))).text());
    }

    @Command(name = "resume", description = "Let a signer go on that has stopped. Find the cause first: what it has"
            + " lost no longer counts against the budget.")
    void resume(@Mixin SignerOptions signer) throws IOException {
        say(new SignerReport(signer.call(new OperatorCall.Resume())).text());
    }

    @Command(name = "backup", description = "Write a channel.backup from the signer's own state. It is for \"hub"
            + " restorechanbackup\", and has no addresses of peers.")
    void backup(@Mixin SignerOptions signer, @Option(names = "--output", defaultValue = "channel.backup",
            paramLabel = "FILE", description = "where to write it (default: ${DEFAULT-VALUE})") Path output)
            throws IOException {
        SignerBackup backup = SignerBackup.of(signer.call(new OperatorCall.ListChannels()).channels());
        DataFiles.write(output, backup.sealed(signer.config()).unsafeArray(), true);
        say(output + " has " + backup.channels().size() + " channels.");
    }

    @Command(name = "forceclose", description = "Publish a channel's latest commitment from the signer's own state,"
            + " when the hub has lost the channel and its peer does not close. A hub that has restored the channel"
            + " sweeps the balance; HTLCs are lost.")
    void forceClose(@Mixin SignerOptions signer,
            @Option(names = "--chan_point", required = true, paramLabel = "TXID:INDEX", description = "its funding"
                    + " output") String point) throws IOException, InterruptedException {
        SignedChannel channel = signer.call(new OperatorCall.ListChannels()).channels().stream()
                .filter(known -> known.fundings().stream().map(SignedFunding::outPoint).anyMatch(
                        funding -> point.strip().equalsIgnoreCase(funding.txid().reversed() + ":" + funding.index())))
                .findFirst().orElseThrow(() -> new IOException("the signer has no channel with the funding " + point));
        Bytes commitment = signer.call(new OperatorCall.SignCommitment(channel.params().ref())).transaction()
                .orElseThrow();
        try (SignerBitcoind bitcoind = new SignerBitcoind(signer.config().chain())) {
            bitcoind.publish(commitment);
        } catch (ChainException | RpcError refused) {
            throw new IOException("bitcoind has not taken the commitment: " + refused.getMessage() + ". If its fee is"
                    + " too low, repeat this later, or submit it with a child:\n" + commitment.toHex(), refused);
        }
        say("Published commitment " + ChainTransaction.parse(commitment).txid().reversed() + ".");
    }

    @Command(name = "recertify", description = "Replace all certificates of the signer and its hub. After a break-in,"
            + " this shuts out whoever has the old ones.")
    void recertify(@Mixin SignerOptions signer) throws IOException, GeneralSecurityException {
        SignerFolder folder = new SignerFolder(signer.config().folder());
        folder.writeCertificates();
        say("Copy ca.crt, signer.crt and signer.key to the standby, and the files in " + folder.forHub()
                + " into the data folder of every hub process. Then restart them all.");
    }

    private void say(String text) {
        spec.commandLine().getOut().println(text);
        spec.commandLine().getOut().flush();
    }
}
