package lnhub.ops.command;

import java.util.List;
import java.util.Map;
import lnhub.ops.hubrpc.StatsRequest;
import lnhub.ops.lnrpc.AddressType;
import lnhub.ops.lnrpc.ConnectPeerRequest;
import lnhub.ops.lnrpc.DebugLevelRequest;
import lnhub.ops.lnrpc.GetInfoRequest;
import lnhub.ops.lnrpc.GetStateRequest;
import lnhub.ops.lnrpc.LightningAddress;
import lnhub.ops.lnrpc.ListPeersRequest;
import lnhub.ops.lnrpc.NewAddressRequest;
import lnhub.ops.lnrpc.SendCoinsRequest;
import lnhub.ops.lnrpc.StopRequest;
import lnhub.ops.lnrpc.WalletBalanceRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The node, its wallet and its peers. */
final class NodeVerbs {
    private NodeVerbs() {
    }

    @Command(name = "state", description = "Say whether the node is up.")
    static final class State extends Verb {
        @Override
        int ask(NodeClient node) {
            return print(node.state().getState(GetStateRequest.getDefaultInstance()));
        }
    }

    @Command(name = "getinfo", description = "Show the node's identity, height, peers and channels.")
    static final class GetInfo extends Verb {
        @Override
        int ask(NodeClient node) {
            return print(node.lightning().getInfo(GetInfoRequest.getDefaultInstance()));
        }
    }

    @Command(name = "newaddress", description = "Make a new address of the node's wallet.")
    static final class NewAddress extends Verb {
        private static final Map<String, AddressType> TYPES = Map.of("p2wkh", AddressType.WITNESS_PUBKEY_HASH,
                "p2tr", AddressType.TAPROOT_PUBKEY);

        @Parameters(paramLabel = "TYPE", defaultValue = "p2wkh", description = "p2wkh (default) or p2tr")
        private String type;

        @Override
        int ask(NodeClient node) {
            if (!TYPES.containsKey(type)) {
                throw wrong("the address type must be p2wkh or p2tr, got " + type);
            }
            return print(node.lightning().newAddress(
                    NewAddressRequest.newBuilder().setType(TYPES.get(type)).build()));
        }
    }

    @Command(name = "walletbalance", description = "Show the balance of the node's wallet, in satoshi.")
    static final class WalletBalance extends Verb {
        @Override
        int ask(NodeClient node) {
            return print(node.lightning().walletBalance(WalletBalanceRequest.getDefaultInstance()));
        }
    }

    @Command(name = "sendcoins", description = "Pay on chain, out of the node's wallet.")
    static final class SendCoins extends PayingVerb {
        @Parameters(arity = "0..1", index = "0", paramLabel = "ADDR", description = "where to")
        private String address;
        @Parameters(arity = "0..1", index = "1", paramLabel = "AMT", description = "satoshi")
        private Long amount;
        @Option(names = "--addr", description = "where to")
        private String addressFlag;
        @Option(names = "--amt", description = "satoshi")
        private Long amountFlag;
        @Option(names = "--sweepall", description = "pay all there is")
        private boolean sweepAll;
        @Option(names = "--sat_per_vbyte", description = "fee rate; without it as the chain estimates")
        private long satPerVbyte;
        @Option(names = "--conf_target", paramLabel = "BLOCKS", description = "within which it should confirm")
        private int confTarget;
        @Option(names = "--utxo", paramLabel = "TXID:INDEX", description = "a coin that pays: all that are named do")
        private List<String> coins = List.of();
        @Option(names = "--min_confs", description = "confirmations at least of the coins that pay", defaultValue = "1")
        private int minConfs;
        @Option(names = "--label", description = "written beside the payment", converter = Arguments.Verbatim.class)
        private String label = "";
        @Option(names = {"-f", "--force"}, description = "as in lncli; the command never asks")
        private boolean force;

        @Override
        int ask(NodeClient node) {
            Long sat = amount != null ? amount : amountFlag;
            if (sweepAll == (sat != null)) {
                throw wrong("either an amount or --sweepall is needed, and not both");
            }
            SendCoinsRequest payment = SendCoinsRequest.newBuilder().setAddr(either(address, addressFlag, "ADDR"))
                    .setAmount(sat == null ? 0 : sat).setSendAll(sweepAll).setSatPerVbyte(satPerVbyte)
                    .setTargetConf(confTarget).setMinConfs(minConfs).setLabel(label)
                    .addAllOutpoints(coins.stream().map(this::coin).toList()).build();
            return print(node.hub().sendCoins(lnhub.ops.hubrpc.SendCoinsRequest.newBuilder()
                    .setPayment(payment).setRequestId(requestId()).build()));
        }
    }

    @Command(name = "connect", description = "Connect to a peer.")
    static final class Connect extends Verb {
        @Parameters(paramLabel = "PUBKEY@HOST[:PORT]", description = "the peer's node id and address")
        private String peer;
        @Option(names = "--perm", description = "dial it whenever it is away, even without a channel, until disconnect")
        private boolean permanent;
        @Option(names = "--timeout", paramLabel = "SECONDS",
                description = "how long to try (default: 30, and 90 for an onion address)")
        private long timeout;

        @Override
        int ask(NodeClient node) {
            int at = peer.indexOf('@');
            if (at < 0) {
                throw wrong("the peer must be PUBKEY@HOST[:PORT], got " + peer);
            }
            return print(node.lightning().connectPeer(ConnectPeerRequest.newBuilder().setPerm(permanent)
                    .setTimeout(timeout).setAddr(LightningAddress.newBuilder().setPubkey(peer.substring(0, at))
                            .setHost(peer.substring(at + 1))).build()));
        }
    }

    @Command(name = "listpeers", description = "List the connected peers.")
    static final class ListPeers extends Verb {
        @Option(names = "--list_errors", description = "each peer's last ten errors, not only the latest")
        private boolean allErrors;

        @Override
        int ask(NodeClient node) {
            return print(node.lightning().listPeers(ListPeersRequest.newBuilder().setLatestError(!allErrors).build()));
        }
    }

    @Command(name = "stats", description = "Show what the process has used: CPU, heap, memory.")
    static final class Stats extends Verb {
        @Override
        int ask(NodeClient node) {
            return print(node.hub().stats(StatsRequest.getDefaultInstance()));
        }
    }

    @Command(name = "debuglevel", description = "Change what goes into the log of a process, until it ends.")
    static final class DebugLevel extends Verb {
        @Parameters(arity = "0..1", paramLabel = "LEVEL", description = "as --level")
        private String level;
        @Option(names = "--level", description = "trace, debug, info, warn, error or off, or like info,peer=debug")
        private String levelFlag;
        @Option(names = "--show", description = "list the subsystems instead")
        private boolean show;

        @Override
        int ask(NodeClient node) {
            return print(node.lightning().debugLevel(DebugLevelRequest.newBuilder().setShow(show)
                    .setLevelSpec(show ? "" : either(level, levelFlag, "--level")).build()));
        }
    }

    @Command(name = "stop", description = "Stop the node.")
    static final class Stop extends Verb {
        @Override
        int ask(NodeClient node) {
            return print(node.lightning().stopDaemon(StopRequest.getDefaultInstance()));
        }
    }
}
