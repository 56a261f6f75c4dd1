package lnhub.ops.command;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import lnhub.ops.json.JsonInput;
import lnhub.ops.lnrpc.ChannelPoint;
import lnhub.ops.lnrpc.OutPoint;
import lnhub.ops.lnrpc.SendManyRequest;
import lnhub.ops.walletrpc.BumpFeeRequest;
import lnhub.ops.walletrpc.BumpForceCloseFeeRequest;
import lnhub.ops.walletrpc.GetTransactionRequest;
import lnhub.ops.walletrpc.LabelTransactionRequest;
import lnhub.ops.walletrpc.Transaction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Single transactions on chain; lncli has them below {@code wallet}, but for the one that pays several. */
final class TransactionVerbs {
    private static final int TXID_BYTES = 32;

    private TransactionVerbs() {
    }

    @Command(name = "sendmany", description = "Pay several on chain with one transaction, out of the node's wallet.")
    static final class SendMany extends PayingVerb {
        @Parameters(paramLabel = "JSON", description = "{\"ADDRESS\": SATOSHI, ...}")
        private String payments;
        @Option(names = "--sat_per_vbyte", description = "fee rate; without it as the chain estimates")
        private long satPerVbyte;
        @Option(names = "--conf_target", paramLabel = "BLOCKS", description = "within which it should confirm")
        private int target;
        @Option(names = "--min_confs", description = "confirmations at least of the coins that pay", defaultValue = "1")
        private int leastConfirmations;
        @Option(names = "--label", description = "written beside the payment", converter = Arguments.Verbatim.class)
        private String label = "";

        @Override
        int ask(NodeClient node) {
            SendManyRequest.Builder request = SendManyRequest.newBuilder().setSatPerVbyte(satPerVbyte)
                    .setTargetConf(target).setMinConfs(leastConfirmations).setLabel(label);
            try {
                JsonInput.merge("{\"AddrToAmount\":" + payments + "}", request);
            } catch (InvalidProtocolBufferException e) {
                throw wrong("the payments must be {\"ADDRESS\": SATOSHI, ...}: " + e.getMessage());
            }
            return print(node.hub().sendMany(lnhub.ops.hubrpc.SendManyRequest.newBuilder()
                    .setPayment(request).setRequestId(requestId()).build()));
        }
    }

    @Command(name = "publishtx", description = "Hand a signed transaction to the network.")
    static final class PublishTx extends Verb {
        @Parameters(paramLabel = "TX_HEX", description = "all of it, in hexadecimal")
        private String transaction;
        @Option(names = "--label", description = "written beside it", converter = Arguments.Verbatim.class)
        private String label = "";

        @Override
        int ask(NodeClient node) {
            return print(node.walletKit().publishTransaction(
                    Transaction.newBuilder().setTxHex(bytes("TX_HEX", transaction)).setLabel(label).build()));
        }
    }

    @Command(name = "labeltx", description = "Write something beside a transaction of the wallet.")
    static final class LabelTx extends Verb {
        @Parameters(index = "0", paramLabel = "TXID")
        private String txid;
        @Parameters(index = "1", paramLabel = "LABEL", description = "up to 500 characters",
                converter = Arguments.Verbatim.class)
        private String label;
        @Option(names = "--overwrite", description = "instead of the label that it has")
        private boolean overwrite;

        @Override
        int ask(NodeClient node) {
            ByteString shown = bytes("TXID", txid);
            if (shown.size() != TXID_BYTES) {
                throw wrong("TXID must be " + TXID_BYTES + " bytes in hexadecimal, got " + txid);
            }
            return print(node.walletKit().labelTransaction(LabelTransactionRequest.newBuilder()
                    .setTxid(bytes("TXID", txid(shown))).setLabel(label).setOverwrite(overwrite).build()));
        }
    }

    @Command(name = "removetx", description = "Give up a transaction that neither a block nor the mempool has.")
    static final class RemoveTx extends Verb {
        @Parameters(paramLabel = "TXID")
        private String txid;

        @Override
        int ask(NodeClient node) {
            return print(node.walletKit().removeTransaction(GetTransactionRequest.newBuilder().setTxid(txid).build()));
        }
    }

    @Command(name = "bumpfee", description = "Let a transaction that pays the wallet confirm sooner.")
    static final class BumpFee extends Verb {
        @Parameters(paramLabel = "TXID:INDEX", description = "what it pays the wallet; its change will do")
        private String outpoint;
        @Option(names = "--sat_per_vbyte", description = "fee rate; without it as the chain estimates")
        private long satPerVbyte;
        @Option(names = "--conf_target", paramLabel = "BLOCKS", description = "within so many, instead of a fee rate")
        private int target;
        @Option(names = "--deadline_delta", paramLabel = "BLOCKS", description = "pay at least the estimate for it")
        private int deadline;
        @Option(names = "--budget", paramLabel = "SAT", description = "what it may cost (default: half of the output)")
        private long budget;
        @Option(names = {"--immediate", "--force"}, description = "as in lncli; the fee is always raised at once")
        private boolean immediate;

        @Override
        int ask(NodeClient node) {
            ChannelPoint coin = channelPoint(outpoint);
            return print(node.walletKit().bumpFee(BumpFeeRequest.newBuilder().setOutpoint(OutPoint.newBuilder()
                    .setTxidStr(coin.getFundingTxidStr()).setOutputIndex(coin.getOutputIndex()))
                    .setSatPerVbyte(satPerVbyte).setTargetConf(target).setDeadlineDelta(deadline)
                    .setBudget(budget).build()));
        }
    }

    @Command(name = "bumpforceclosefee", description = "Let the close of a channel confirm sooner, a mutual one too.")
    static final class BumpForceCloseFee extends Verb {
        @Parameters(paramLabel = "TXID:INDEX", description = "the channel's funding output")
        private String channel;
        @Option(names = "--sat_per_vbyte", description = "fee rate; without it as for the next block")
        private long satPerVbyte;
        @Option(names = "--conf_target", paramLabel = "BLOCKS", description = "within so many, instead of a fee rate")
        private int target;
        @Option(names = "--deadline_delta", paramLabel = "BLOCKS", description = "pay at least the estimate for it")
        private int deadline;
        @Option(names = "--budget", paramLabel = "SAT", required = true, description = "what it may cost")
        private long budget;
        @Option(names = {"--immediate", "--force"}, description = "as in lncli; the fee is always raised at once")
        private boolean immediate;

        @Override
        int ask(NodeClient node) {
            return print(node.walletKit().bumpForceCloseFee(BumpForceCloseFeeRequest.newBuilder()
                    .setChanPoint(channelPoint(channel)).setStartingFeerate(satPerVbyte).setTargetConf(target)
                    .setDeadlineDelta(deadline).setBudget(budget).build()));
        }
    }
}
