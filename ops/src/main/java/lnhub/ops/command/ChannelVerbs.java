package lnhub.ops.command;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import lnhub.ops.hubrpc.PendingClaimsRequest;
import lnhub.ops.lnrpc.ChannelBalanceRequest;
import lnhub.ops.lnrpc.ChannelPoint;
import lnhub.ops.lnrpc.CloseChannelRequest;
import lnhub.ops.lnrpc.CloseStatusUpdate;
import lnhub.ops.lnrpc.ClosedChannelsRequest;
import lnhub.ops.lnrpc.CommitmentType;
import lnhub.ops.lnrpc.ConnectPeerRequest;
import lnhub.ops.lnrpc.LightningAddress;
import lnhub.ops.lnrpc.ListChannelsRequest;
import lnhub.ops.lnrpc.OpenChannelRequest;
import lnhub.ops.lnrpc.OpenStatusUpdate;
import lnhub.ops.lnrpc.PendingChannelsRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Opening, listing and closing channels. */
final class ChannelVerbs {
    private ChannelVerbs() {
    }

    @Command(name = "openchannel", description = "Open a channel to a peer.")
    static final class OpenChannel extends Verb {
        /** By lncli's names. The node says which ones it opens. */
        private static final Map<String, CommitmentType> TYPES = Map.of("anchors", CommitmentType.ANCHORS,
                "zero-fee", CommitmentType.ZERO_FEE_COMMITMENTS,
                "tweakless", CommitmentType.STATIC_REMOTE_KEY, "taproot", CommitmentType.TAPROOT,
                "taproot-final", CommitmentType.TAPROOT, "taproot-staging", CommitmentType.SIMPLE_TAPROOT);

        @Parameters(arity = "0..1", index = "0", paramLabel = "NODE_KEY", description = "the peer's node id")
        private String nodeKey;
        @Parameters(arity = "0..1", index = "1", paramLabel = "LOCAL_AMT", description = "capacity in satoshi")
        private Long localAmount;
        @Parameters(arity = "0..1", index = "2", paramLabel = "PUSH_AMT", description = "satoshi given to the peer")
        private Long pushAmount;
        @Option(names = "--node_key", description = "the peer's node id")
        private String nodeKeyFlag;
        @Option(names = "--connect", paramLabel = "HOST:PORT", description = "connect to the peer there first")
        private String connect;
        @Option(names = "--local_amt", description = "capacity in satoshi, all ours but for --push_amt")
        private Long localAmountFlag;
        @Option(names = "--push_amt", description = "satoshi given to the peer")
        private Long pushAmountFlag;
        @Option(names = "--fundmax", description = "put in all that the wallet can spend")
        private boolean fundMax;
        @Option(names = "--base_fee_msat", description = "asked for each forward, from the channel's beginning")
        private Long baseFee;
        @Option(names = "--fee_rate_ppm", description = "the same, in millionths of the amount")
        private Long feeRate;
        @Option(names = "--memo", description = "written beside the channel", converter = Arguments.Verbatim.class)
        private String memo = "";
        @Option(names = "--utxo", paramLabel = "TXID:INDEX", description = "a coin that pays: all that are named do")
        private List<String> coins = List.of();
        @Option(names = "--min_confs", description = "confirmations at least of the coins that pay", defaultValue = "1")
        private int minConfs;
        @Option(names = "--sat_per_vbyte", description = "fee rate of the funding transaction")
        private long satPerVbyte;
        @Option(names = "--conf_target", paramLabel = "BLOCKS", description = "within which it should confirm")
        private int confTarget;
        @Option(names = "--private", description = "do not announce the channel")
        private boolean unannounced;
        @Option(names = "--scid_alias", description = "with --private: HTLCs may name it only by an alias")
        private boolean scidAlias;
        @Option(names = "--zero_conf", description = "use it before its funding confirms, if the peer agrees")
        private boolean zeroConf;
        @Option(names = "--channel_type", paramLabel = "TYPE", description = "anchors or zero-fee; without it,"
                + " zero-fee where that is possible")
        private String type;
        @Option(names = "--min_htlc_msat", description = "the smallest HTLC that we accept")
        private long minHtlcMsat;
        @Option(names = "--remote_max_value_in_flight_msat", description = "the most that the peer may have in HTLCs")
        private long maxInFlightMsat;
        @Option(names = "--remote_reserve_sats", description = "the channel reserve of the peer")
        private long reserveSat;
        @Option(names = "--max_local_csv", paramLabel = "BLOCKS", description = "the longest to_self_delay we accept")
        private int maxLocalCsv;
        @Option(names = "--remote_csv_delay", paramLabel = "BLOCKS", description = "to_self_delay of the peer")
        private int remoteCsvDelay;
        @Option(names = "--close_address", paramLabel = "ADDR", description = "where a close by both sides pays us")
        private String closeAddress;
        @Option(names = "--block", description = "wait until the channel is open")
        private boolean block;
        @Option(names = "--psbt", description = "another wallet pays: say what, and read its transaction")
        private boolean psbt;
        @Option(names = "--base_psbt", paramLabel = "BASE64", description = "one that pays for other channels, too")
        private String basePsbt;
        @Option(names = "--no_publish", description = "do not publish it: others that it pays for are still to come")
        private boolean noPublish;

        @Override
        int ask(NodeClient node) {
            String key = either(nodeKey, nodeKeyFlag, "NODE_KEY");
            OpenChannelRequest request = request(key);
            ByteString base = base();
            if (connect != null) {
                connect(node, key);
            }
            if (!psbt) {
                return follow(node.lightning().openChannel(request));
            }
            try (PsbtOpening opening = PsbtOpening.begin(
                    node, request, base, !noPublish, System.in, this::progress)) {
                return follow(opening);
            }
        }

        private void connect(NodeClient node, String key) {
            try {
                node.lightning().connectPeer(ConnectPeerRequest.newBuilder().setAddr(LightningAddress.newBuilder()
                        .setPubkey(key).setHost(connect.substring(connect.indexOf('@') + 1))).build());
            } catch (StatusRuntimeException refused) {
                if (refused.getStatus().getCode() != Status.Code.ALREADY_EXISTS) {
                    throw refused;
                }
            }
        }

        private int follow(Iterator<OpenStatusUpdate> updates) {
            while (updates.hasNext()) {
                OpenStatusUpdate update = updates.next();
                if (update.hasChanPending() && block) {
                    progress("the channel waits for the confirmations of its funding transaction "
                            + txid(update.getChanPending().getTxid()));
                } else if (update.hasChanPending()) {
                    return print(Map.of("funding_txid", txid(update.getChanPending().getTxid())));
                } else if (update.hasChanOpen()) {
                    ChannelPoint point = update.getChanOpen().getChannelPoint();
                    return print(Map.of("channel_point",
                            txid(point.getFundingTxidBytes()) + ":" + point.getOutputIndex()));
                }
            }
            progress("the answer ended before the channel was open");
            return 1;
        }

        private ByteString base() {
            if (!psbt && (basePsbt != null || noPublish)) {
                throw wrong("--base_psbt and --no_publish go with --psbt");
            }
            if (psbt && (fundMax || !coins.isEmpty() || minConfs != 1 || satPerVbyte != 0 || confTarget != 0)) {
                throw wrong("with --psbt it is the other wallet that chooses the coins and the fee");
            }
            try {
                return basePsbt == null ? ByteString.EMPTY : GivenTransaction.read(basePsbt).psbt();
            } catch (IllegalArgumentException unreadable) {
                throw wrong("--base_psbt: " + unreadable.getMessage());
            }
        }

        private OpenChannelRequest request(String key) {
            Long capacity = localAmount != null ? localAmount : localAmountFlag;
            if (fundMax == (capacity != null)) {
                throw wrong("either LOCAL_AMT or --fundmax must be given");
            }
            if (type != null && !TYPES.containsKey(type)) {
                throw wrong("--channel_type must be anchors or zero-fee, got " + type);
            }
            Long push = pushAmount != null ? pushAmount : pushAmountFlag;
            return OpenChannelRequest.newBuilder().setNodePubkey(bytes("NODE_KEY", key))
                    .setLocalFundingAmount(fundMax ? 0 : capacity).setPushSat(push == null ? 0 : push)
                    .setFundMax(fundMax).setMemo(memo).setMinConfs(minConfs)
                    .addAllOutpoints(coins.stream().map(this::coin).toList())
                    .setUseBaseFee(baseFee != null).setBaseFee(baseFee == null ? 0 : baseFee)
                    .setUseFeeRate(feeRate != null).setFeeRate(feeRate == null ? 0 : feeRate)
                    .setSatPerVbyte(satPerVbyte).setTargetConf(confTarget).setPrivate(unannounced)
                    .setScidAlias(scidAlias).setZeroConf(zeroConf)
                    .setRemoteCsvDelay(remoteCsvDelay).setMinHtlcMsat(minHtlcMsat).setMaxLocalCsv(maxLocalCsv)
                    .setRemoteMaxValueInFlightMsat(maxInFlightMsat).setRemoteChanReserveSat(reserveSat)
                    .setCommitmentType(type == null ? CommitmentType.UNKNOWN_COMMITMENT_TYPE : TYPES.get(type))
                    .setCloseAddress(closeAddress == null ? "" : closeAddress).build();
        }
    }

    @Command(name = "listchannels", description = "List the open channels.")
    static final class ListChannels extends Verb {
        @Option(names = "--active_only")
        private boolean activeOnly;
        @Option(names = "--inactive_only")
        private boolean inactiveOnly;
        @Option(names = "--public_only")
        private boolean publicOnly;
        @Option(names = "--private_only")
        private boolean privateOnly;
        @Option(names = "--peer", paramLabel = "PUBKEY", description = "only those with this peer")
        private String peer;
        @Option(names = "--skip_peer_alias_lookup", description = "leave peer_alias empty")
        private boolean withoutAliases;

        @Override
        int ask(NodeClient node) {
            return print(node.lightning().listChannels(ListChannelsRequest.newBuilder()
                    .setActiveOnly(activeOnly).setInactiveOnly(inactiveOnly).setPublicOnly(publicOnly)
                    .setPrivateOnly(privateOnly).setPeer(peer == null ? ByteString.EMPTY : bytes("--peer", peer))
                    .setPeerAliasLookup(!withoutAliases).build()));
        }
    }

    @Command(name = "pendingchannels", description = "List the channels that are opening or closing.")
    static final class PendingChannels extends Verb {
        @Option(names = "--include_raw_tx", description = "with the closing transactions that wait, in hexadecimal")
        private boolean raw;

        @Override
        int ask(NodeClient node) {
            return print(node.lightning().pendingChannels(
                    PendingChannelsRequest.newBuilder().setIncludeRawTx(raw).build()),
                    node.hub().pendingClaims(PendingClaimsRequest.getDefaultInstance()));
        }
    }

    @Command(name = "closedchannels", description = "List the channels that are closed.")
    static final class ClosedChannels extends Verb {
        @Option(names = "--cooperative", description = "those closed by agreement; several of these add up")
        private boolean cooperative;
        @Option(names = "--local_force")
        private boolean localForce;
        @Option(names = "--remote_force")
        private boolean remoteForce;
        @Option(names = "--breach")
        private boolean breach;
        @Option(names = "--funding_canceled")
        private boolean fundingCanceled;
        @Option(names = "--abandoned")
        private boolean abandoned;

        @Override
        int ask(NodeClient node) {
            return print(node.lightning().closedChannels(ClosedChannelsRequest.newBuilder().setCooperative(cooperative)
                    .setLocalForce(localForce).setRemoteForce(remoteForce).setBreach(breach)
                    .setFundingCanceled(fundingCanceled).setAbandoned(abandoned).build()));
        }
    }

    @Command(name = "channelbalance", description = "Show the sum of the balances of all channels.")
    static final class ChannelBalance extends Verb {
        @Override
        int ask(NodeClient node) {
            return print(node.lightning().channelBalance(ChannelBalanceRequest.getDefaultInstance()));
        }
    }

    @Command(name = "closechannel", description = "Close a channel, by agreement or by force, or raise the fee of a"
            + " close.")
    static final class CloseChannel extends Verb {
        @Parameters(arity = "0..1", index = "0", paramLabel = "FUNDING_TXID")
        private String fundingTxid;
        @Parameters(arity = "0..1", index = "1", paramLabel = "OUTPUT_INDEX")
        private Integer outputIndex;
        @Option(names = "--funding_txid")
        private String fundingTxidFlag;
        @Option(names = "--output_index")
        private Integer outputIndexFlag;
        @Option(names = "--chan_point", paramLabel = "TXID:INDEX", description = "both in one")
        private String chanPoint;
        @Option(names = "--force", description = "publish our commitment: our share comes back only after a delay")
        private boolean force;
        @Option(names = "--trust_import", description = "with --force: also if the peer has not confirmed the state"
                + " imported from lnd. If that was an old copy, the channel's funds are lost")
        private boolean trustImport;
        @Option(names = "--block", description = "wait until the closing transaction is confirmed")
        private boolean block;
        @Option(names = "--sat_per_vbyte",
                description = "fee rate of the close, where we pay; a higher one replaces it")
        private long satPerVbyte;
        @Option(names = "--conf_target", paramLabel = "BLOCKS", description = "within which it should confirm")
        private int confTarget;
        @Option(names = "--max_fee_rate", paramLabel = "SAT", description = "per virtual byte, the most it may pay")
        private long maxFeeRate;
        @Option(names = "--delivery_addr", paramLabel = "ADDR", description = "where our share goes")
        private String deliveryAddress;

        @Override
        int ask(NodeClient node) {
            Iterator<CloseStatusUpdate> updates = trustImport ? node.hub().closeTrustingImport(request())
                    : node.lightning().closeChannel(request());
            while (updates.hasNext()) {
                CloseStatusUpdate update = updates.next();
                if (update.hasClosePending() && block) {
                    progress("closing transaction " + txid(update.getClosePending().getTxid())
                            + " is published; waiting for its confirmations");
                } else if (update.hasClosePending()) {
                    return print(Map.of("closing_txid", txid(update.getClosePending().getTxid())));
                } else if (update.hasChanClose()) {
                    return print(Map.of("closing_txid", txid(update.getChanClose().getClosingTxid())));
                }
            }
            progress("the node ended the answer before the channel was closed");
            return 1;
        }

        private CloseChannelRequest request() {
            Integer index = outputIndex != null ? outputIndex : outputIndexFlag;
            String point = chanPoint != null ? chanPoint
                    : either(fundingTxid, fundingTxidFlag, "FUNDING_TXID") + ":" + (index == null ? 0 : index);
            return CloseChannelRequest.newBuilder().setChannelPoint(channelPoint(point)).setForce(force)
                    .setSatPerVbyte(satPerVbyte).setTargetConf(confTarget).setMaxFeePerVbyte(maxFeeRate)
                    .setDeliveryAddress(deliveryAddress == null ? "" : deliveryAddress).build();
        }
    }
}
