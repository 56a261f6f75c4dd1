package lnhub.ops.command;

import com.google.protobuf.InvalidProtocolBufferException;
import lnhub.ops.json.JsonInput;
import lnhub.ops.lnrpc.AbandonChannelRequest;
import lnhub.ops.lnrpc.EstimateFeeRequest;
import lnhub.ops.lnrpc.ListAliasesRequest;
import lnhub.ops.lnrpc.SendCustomMessageRequest;
import lnhub.ops.lnrpc.SubscribeCustomMessagesRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What is mostly asked by programs beside the node, to try it by hand. */
final class PluginVerbs {
    private PluginVerbs() {
    }

    @Command(name = "sendcustom", description = "Send a message of an application's own to a peer.")
    static final class SendCustom extends Verb {
        @Option(names = "--peer", required = true, paramLabel = "PUBKEY", description = "node id")
        private String peer;
        @Option(names = "--type", required = true, description = "32768 to 65535")
        private int type;
        @Option(names = "--data", paramLabel = "HEX", description = "what it says")
        private String data = "";

        @Override
        int ask(NodeClient node) {
            return print(node.lightning().sendCustomMessage(SendCustomMessageRequest.newBuilder()
                    .setPeer(bytes("--peer", peer)).setType(type).setData(bytes("--data", data)).build()));
        }
    }

    @Command(name = "subscribecustom", description = "Show such messages of all peers as they come.")
    static final class SubscribeCustom extends Verb {
        @Override
        int ask(NodeClient node) {
            node.lightning().subscribeCustomMessages(SubscribeCustomMessagesRequest.getDefaultInstance())
                    .forEachRemaining(message -> print(message));
            return ExitCode.OK;
        }
    }

    @Command(name = "listaliases", description = "List the short channel ids that invoices name in place of others.")
    static final class ListAliases extends Verb {
        @Override
        int ask(NodeClient node) {
            return print(node.lightning().listAliases(ListAliasesRequest.getDefaultInstance()));
        }
    }

    @Command(name = "estimatefee", description = "Tell what a transaction on chain would cost now.")
    static final class EstimateFee extends Verb {
        @Parameters(paramLabel = "JSON", description = "whom it pays: {\"ADDRESS\": SATOSHI, ...}")
        private String amounts;
        @Option(names = "--conf_target", paramLabel = "BLOCKS", description = "within which it confirms (default: 6)")
        private int blocks;

        @Override
        int ask(NodeClient node) {
            var request = EstimateFeeRequest.newBuilder().setTargetConf(blocks);
            try {
                JsonInput.merge("{\"AddrToAmount\":" + amounts + "}", request);
            } catch (InvalidProtocolBufferException e) {
                throw wrong("JSON must be {\"ADDRESS\": SATOSHI, ...}: " + e.getMessage());
            }
            return print(node.lightning().estimateFee(request.build()));
        }
    }

    @Command(name = "abandonchannel", description = "Forget a channel that nobody has funded.")
    static final class AbandonChannel extends Verb {
        @Parameters(arity = "0..1", index = "0", paramLabel = "FUNDING_TXID")
        private String txid;
        @Parameters(arity = "0..1", index = "1", paramLabel = "OUTPUT_INDEX")
        private Integer index;
        @Option(names = "--funding_txid")
        private String txidFlag;
        @Option(names = "--output_index")
        private int indexFlag;
        @Option(names = "--chan_point", paramLabel = "TXID:INDEX", description = "both in one")
        private String chanPoint;
        @Option(names = "--i_know_what_i_am_doing", description = "needed: what is paid to it later is lost")
        private boolean sure;

        @Override
        int ask(NodeClient node) {
            return print(node.lightning().abandonChannel(AbandonChannelRequest.newBuilder()
                    .setChannelPoint(channelPoint(chanPoint != null ? chanPoint
                            : either(txid, txidFlag, "FUNDING_TXID") + ":" + (index == null ? indexFlag : index)))
                    .setIKnowWhatIAmDoing(sure).build()));
        }
    }
}
