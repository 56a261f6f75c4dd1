package lnhub.ops.command;

import com.google.protobuf.ByteString;
import lnhub.ops.lnrpc.ChanInfoRequest;
import lnhub.ops.lnrpc.DisconnectPeerRequest;
import lnhub.ops.lnrpc.NodeInfoRequest;
import lnhub.ops.lnrpc.SignMessageRequest;
import lnhub.ops.lnrpc.VerifyMessageRequest;
import lnhub.ops.verrpc.VersionRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Single nodes and channels of the network. */
final class LookupVerbs {
    private LookupVerbs() {
    }

    @Command(name = "getnodeinfo", description = "Show what is known of a node of the network.")
    static final class GetNodeInfo extends Verb {
        @Parameters(arity = "0..1", paramLabel = "PUB_KEY", description = "node id")
        private String nodeId;
        @Option(names = "--pub_key", description = "node id")
        private String nodeIdFlag;
        @Option(names = "--include_channels", description = "with its public channels")
        private boolean channels;

        @Override
        int ask(NodeClient node) {
            return print(node.lightning().getNodeInfo(NodeInfoRequest.newBuilder()
                    .setPubKey(either(nodeId, nodeIdFlag, "PUB_KEY")).setIncludeChannels(channels).build()));
        }
    }

    @Command(name = "getchaninfo", description = "Show what is known of a channel of the network.")
    static final class GetChanInfo extends Verb {
        @Parameters(arity = "0..1", paramLabel = "CHAN_ID", description = "as listchannels prints it",
                converter = Arguments.ChannelId.class)
        private Long id;
        @Option(names = "--chan_id", description = "as listchannels prints it", converter = Arguments.ChannelId.class)
        private Long idFlag;
        @Option(names = "--chan_point", paramLabel = "TXID:INDEX", description = "its funding output instead")
        private String chanPoint;

        @Override
        int ask(NodeClient node) {
            var request = ChanInfoRequest.newBuilder();
            if (id == null && idFlag == null && chanPoint != null) {
                request.setChanPoint(chanPoint);
            } else {
                request.setChanId(either(id, idFlag, "CHAN_ID"));
            }
            return print(node.lightning().getChanInfo(request.build()));
        }
    }

    @Command(name = "disconnect", description = "End the connection to a peer. It is permanent no longer; one with"
            + " channels, or in the settings, is dialled again after a minute.")
    static final class Disconnect extends Verb {
        @Parameters(arity = "0..1", paramLabel = "PUBKEY", description = "node id")
        private String nodeId;
        @Option(names = "--node_key", description = "node id")
        private String nodeIdFlag;

        @Override
        int ask(NodeClient node) {
            return print(node.lightning().disconnectPeer(DisconnectPeerRequest.newBuilder()
                    .setPubKey(either(nodeId, nodeIdFlag, "PUBKEY")).build()));
        }
    }

    @Command(name = "signmessage", description = "Sign a text as this node.")
    static final class SignMessage extends Verb {
        @Parameters(arity = "0..1", paramLabel = "MSG", converter = Arguments.Verbatim.class)
        private String text;
        @Option(names = "--msg", converter = Arguments.Verbatim.class)
        private String textFlag;

        @Override
        int ask(NodeClient node) {
            return print(node.lightning().signMessage(SignMessageRequest.newBuilder()
                    .setMsg(ByteString.copyFromUtf8(either(text, textFlag, "MSG"))).build()));
        }
    }

    @Command(name = "verifymessage", description = "Tell which node has signed a text.")
    static final class VerifyMessage extends Verb {
        @Parameters(arity = "0..1", index = "0", paramLabel = "MSG", converter = Arguments.Verbatim.class)
        private String text;
        @Parameters(arity = "0..1", index = "1", paramLabel = "SIGNATURE")
        private String signature;
        @Option(names = "--msg", converter = Arguments.Verbatim.class)
        private String textFlag;
        @Option(names = "--sig")
        private String signatureFlag;

        @Override
        int ask(NodeClient node) {
            return print(node.lightning().verifyMessage(VerifyMessageRequest.newBuilder()
                    .setMsg(ByteString.copyFromUtf8(either(text, textFlag, "MSG")))
                    .setSignature(either(signature, signatureFlag, "SIGNATURE")).build()));
        }
    }

    @Command(name = "version", description = "Show the node's version, and that of the lnd whose calls it has.")
    static final class Version extends Verb {
        @Override
        int ask(NodeClient node) {
            return print(node.versioner().getVersion(VersionRequest.getDefaultInstance()));
        }
    }
}
