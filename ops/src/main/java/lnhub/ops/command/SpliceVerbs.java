package lnhub.ops.command;

import java.util.Locale;
import java.util.Objects;
import lnhub.ops.hubrpc.BumpSpliceRequest;
import lnhub.ops.hubrpc.SpliceInRequest;
import lnhub.ops.hubrpc.SpliceOutRequest;
import lnhub.ops.hubrpc.SpliceResponse;
import lnhub.ops.lnrpc.ChannelPoint;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code hub splice}: resizes a channel while it stays open. */
final class SpliceVerbs {
    private SpliceVerbs() {
    }

    @Command(name = "splice", description = "Add funds to a channel or take funds out of it, while it forwards.",
            subcommands = {In.class, Out.class, Bump.class})
    static final class Splice {
        @Option(names = {"-h", "--help"}, usageHelp = true, description = "show this help")
        private boolean help;
    }

    /** What all three take and print. */
    abstract static class SpliceVerb extends PayingVerb {
        @Option(names = "--chan_point", required = true, paramLabel = "TXID:INDEX",
                description = "the channel, also by a channel point from before a splice")
        private String chanPoint;
        @Option(names = "--sat_per_vbyte", description = "feerate of the splice (default: as bitcoind estimates)")
        private long satPerVbyte;
        @Option(names = "--json", description = "print it as JSON")
        private boolean json;

        abstract SpliceResponse splice(NodeClient node, ChannelPoint channel, long feerate);

        @Override
        final int ask(NodeClient node) {
            if (satPerVbyte < 0) {
                throw wrong("--sat_per_vbyte must not be negative, got " + satPerVbyte);
            }
            SpliceResponse done = splice(node, channelPoint(chanPoint), satPerVbyte);
            if (json) {
                return print(done);
            }
            spec().commandLine().getOut().printf(Locale.ROOT, "published %s, with a fee of %,d sat%n"
                    + "once it is locked the channel has %,d sat, at %s%n", done.getTxid(), done.getFeeSat(),
                    done.getCapacity(), done.getChannelPoint());
            done.getWarningsList().forEach(limit -> spec().commandLine().getOut().println("but " + limit));
            return ExitCode.OK;
        }
    }

    @Command(name = "in", description = "Move funds from the wallet into a channel. The wallet pays the fee.")
    static final class In extends SpliceVerb {
        @Option(names = "--amt", required = true, paramLabel = "SAT", description = "what our balance gains")
        private long amountSat;

        @Override
        SpliceResponse splice(NodeClient node, ChannelPoint channel, long feerate) {
            return node.splices().spliceIn(SpliceInRequest.newBuilder().setChanPoint(channel).setAmt(amountSat)
                    .setSatPerVbyte(feerate).setRequestId(requestId()).build());
        }
    }

    @Command(name = "out", description = "Pay funds out of a channel. Our balance in it pays the fee.")
    static final class Out extends SpliceVerb {
        @Option(names = "--amt", required = true, paramLabel = "SAT", description = "what the address gets")
        private long amountSat;
        @Option(names = "--addr", paramLabel = "ADDRESS", description = "default: a new address of the wallet")
        private String address;

        @Override
        SpliceResponse splice(NodeClient node, ChannelPoint channel, long feerate) {
            if (address != null && address.isBlank()) {
                throw wrong("--addr is empty: leave it out to pay the wallet");
            }
            return node.splices().spliceOut(SpliceOutRequest.newBuilder().setChanPoint(channel).setAmt(amountSat)
                    .setAddr(Objects.requireNonNullElse(address, "")).setSatPerVbyte(feerate)
                    .setRequestId(requestId()).build());
        }
    }

    @Command(name = "bump", description = "Replace our pending splice by one with a higher feerate.")
    static final class Bump extends SpliceVerb {
        @Override
        SpliceResponse splice(NodeClient node, ChannelPoint channel, long feerate) {
            return node.splices().bumpSplice(BumpSpliceRequest.newBuilder().setChanPoint(channel)
                    .setSatPerVbyte(feerate).setRequestId(requestId()).build());
        }
    }
}
