package lnhub.node.sandbox.demo;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import lnhub.actors.api.Refused;
import lnhub.node.sandbox.demo.SimulatedNetwork.Fault;
import lnhub.node.sandbox.demo.SimulatedNetwork.Link;
import lnhub.ops.api.Rpcs;
import lnhub.ops.hubrpc.BooksGrpc;
import lnhub.ops.hubrpc.ChannelBalanceMsat;
import lnhub.ops.hubrpc.ChannelBalancesMsatResponse;
import lnhub.ops.hubrpc.CheckBooksResponse;
import lnhub.ops.hubrpc.HubGrpc;
import lnhub.ops.hubrpc.StatsResponse;
import lnhub.ops.lnrpc.AddInvoiceResponse;
import lnhub.ops.lnrpc.Channel;
import lnhub.ops.lnrpc.ChannelEdge;
import lnhub.ops.lnrpc.ChannelGraph;
import lnhub.ops.lnrpc.ChannelPoint;
import lnhub.ops.lnrpc.CloseChannelRequest;
import lnhub.ops.lnrpc.CloseStatusUpdate;
import lnhub.ops.lnrpc.ConnectPeerRequest;
import lnhub.ops.lnrpc.ConnectPeerResponse;
import lnhub.ops.lnrpc.DisconnectPeerRequest;
import lnhub.ops.lnrpc.DisconnectPeerResponse;
import lnhub.ops.lnrpc.ForwardingHistoryRequest;
import lnhub.ops.lnrpc.ForwardingHistoryResponse;
import lnhub.ops.lnrpc.Invoice;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.ListChannelsRequest;
import lnhub.ops.lnrpc.ListChannelsResponse;
import lnhub.ops.lnrpc.ListPeersResponse;
import lnhub.ops.lnrpc.NewAddressResponse;
import lnhub.ops.lnrpc.OpenChannelRequest;
import lnhub.ops.lnrpc.Payment;
import lnhub.ops.lnrpc.Peer;
import lnhub.ops.lnrpc.PendingChannelsResponse;
import lnhub.ops.lnrpc.PendingChannelsResponse.PendingChannel;
import lnhub.ops.lnrpc.PendingChannelsResponse.PendingOpenChannel;
import lnhub.ops.lnrpc.PendingUpdate;
import lnhub.ops.lnrpc.RoutingPolicy;
import lnhub.ops.lnrpc.WalletBalanceResponse;
import lnhub.ops.routerrpc.RouterGrpc;
import lnhub.ops.routerrpc.SendPaymentRequest;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/** One node of a {@link SimulatedNetwork}: stubs of the RPCs that the demo calls, with the fields that it reads. */
final class SimulatedNode {
    /** After which a channel is usable and announced. */
    private static final int CONFIRMATIONS = 6;

    private final Rpcs rpcs = new Rpcs();
    private final SimulatedNetwork network;
    private final String alias;
    private final Consumer<String> beforeCall;
    private int invoices;

    /** @param beforeCall gets the name of each RPC that is called, and may fail the call by throwing */
    SimulatedNode(SimulatedNetwork network, String alias, PublicKey nodeId, Consumer<String> beforeCall) {
        this.network = network;
        this.alias = alias;
        this.beforeCall = beforeCall;
        network.aliases.put(nodeId.toHex(), alias);
        stub(LightningGrpc.getNewAddressMethod(),
                _ -> NewAddressResponse.newBuilder().setAddress("address of " + alias).build());
        stub(LightningGrpc.getWalletBalanceMethod(), _ -> WalletBalanceResponse.newBuilder()
                .setConfirmedBalance(network.walletsSat.get(alias)).setTotalBalance(network.walletsSat.get(alias))
                .build());
        stub(LightningGrpc.getConnectPeerMethod(), this::connectPeer);
        stub(LightningGrpc.getDisconnectPeerMethod(), this::disconnectPeer);
        stub(LightningGrpc.getListPeersMethod(), _ -> listPeers());
        stub(LightningGrpc.getOpenChannelSyncMethod(), this::openChannel);
        stub(LightningGrpc.getCloseChannelMethod(), this::closeChannel);
        stub(LightningGrpc.getListChannelsMethod(), this::listChannels);
        stub(LightningGrpc.getPendingChannelsMethod(), _ -> pendingChannels());
        stub(LightningGrpc.getDescribeGraphMethod(), _ -> describeGraph());
        stub(LightningGrpc.getForwardingHistoryMethod(), this::forwardingHistory);
        stub(LightningGrpc.getAddInvoiceMethod(), this::addInvoice);
        stub(RouterGrpc.getSendPaymentV2Method(), this::sendPayment);
        stub(HubGrpc.getChannelBalancesMsatMethod(), _ -> channelBalances());
        stub(HubGrpc.getStatsMethod(), _ -> StatsResponse.getDefaultInstance());
        stub(BooksGrpc.getCheckBooksMethod(), _ -> CheckBooksResponse.getDefaultInstance());
    }

    List<ServerServiceDefinition> services() {
        return rpcs.services();
    }

    /** The demo reads one message of each stream, so streams too get a single response. */
    private <Q, A> void stub(MethodDescriptor<Q, A> rpc, Function<Q, A> method) {
        rpcs.immediate(rpc, request -> {
            beforeCall.accept(rpc.getBareMethodName());
            synchronized (network) {
                return method.apply(request);
            }
        });
    }

    private static Refused gone() {
        return new Refused(Refused.Code.UNAVAILABLE, "no answer");
    }

    private String aliasOf(ByteString nodeId) {
        return network.aliases.get(HexFormat.of().formatHex(nodeId.toByteArray()));
    }

    private String nodeIdOf(String other) {
        return network.aliases.entrySet().stream().filter(entry -> entry.getValue().equals(other)).findFirst()
                .orElseThrow().getKey();
    }

    private ConnectPeerResponse connectPeer(ConnectPeerRequest request) {
        if (!network.connected.add(alias + network.aliases.get(request.getAddr().getPubkey()))) {
            throw new Refused(Refused.Code.ALREADY_EXISTS, "already connected");
        }
        if (network.dies(alias, Fault.DIES_AFTER_CONNECTING)) {
            network.disconnect("alice", alias);
            throw gone();
        }
        return ConnectPeerResponse.getDefaultInstance();
    }

    private DisconnectPeerResponse disconnectPeer(DisconnectPeerRequest request) {
        network.disconnect(alias, network.aliases.get(request.getPubKey()));
        return DisconnectPeerResponse.getDefaultInstance();
    }

    private ListPeersResponse listPeers() {
        return ListPeersResponse.newBuilder().addAllPeers(network.connected.stream()
                .filter(pair -> pair.contains(alias)).map(_ -> Peer.getDefaultInstance()).toList()).build();
    }

    private ChannelPoint openChannel(OpenChannelRequest request) {
        OutPoint funding = network.openOrDie(alias, aliasOf(request.getNodePubkey()), request.getLocalFundingAmount())
                .orElseThrow(SimulatedNode::gone);
        return ChannelPoint.newBuilder().setFundingTxidBytes(ByteString.copyFrom(funding.txid().toArray()))
                .setOutputIndex(funding.index()).build();
    }

    private CloseStatusUpdate closeChannel(CloseChannelRequest request) {
        ChannelPoint point = request.getChannelPoint();
        Bytes32 txid = network.close(point.getFundingTxidStr() + ":" + point.getOutputIndex());
        if (network.dies(alias, Fault.DIES_AFTER_CLOSING)) {
            throw gone();
        }
        return CloseStatusUpdate.newBuilder()
                .setClosePending(PendingUpdate.newBuilder().setTxid(ByteString.copyFrom(txid.toArray()))).build();
    }

    private Stream<Link> openLinks() {
        return network.links.stream()
                .filter(link -> !link.closed && network.height - link.publishedAt >= CONFIRMATIONS);
    }

    private Stream<Link> ownLinks() {
        return openLinks().filter(link -> link.msat.containsKey(alias));
    }

    /** Every channel is active. */
    private ListChannelsResponse listChannels(ListChannelsRequest request) {
        return ListChannelsResponse.newBuilder().addAllChannels(ownLinks().filter(_ -> !request.getInactiveOnly())
                .map(link -> Channel.newBuilder().setChannelPoint(link.channelPoint()).build()).toList()).build();
    }

    private ChannelBalancesMsatResponse channelBalances() {
        return ChannelBalancesMsatResponse.newBuilder().addAllChannels(ownLinks().map(link ->
                ChannelBalanceMsat.newBuilder().setChannelPoint(link.channelPoint())
                        .setInitiator(link.opener.equals(alias)).setCapacityMsat(link.capacitySat * 1000)
                        .setLocalMsat(link.msat.get(alias)).setRemoteMsat(link.msat.get(link.peerOf(alias))).build())
                .toList()).build();
    }

    private PendingChannelsResponse pendingChannels() {
        Stream<Link> opening = Stream.concat(network.unsigned.stream(),
                network.links.stream().filter(link -> network.height == link.publishedAt));
        network.unsigned = Optional.empty();
        return PendingChannelsResponse.newBuilder().addAllPendingOpenChannels(opening
                .filter(link -> link.opener.equals(alias))
                .map(link -> PendingOpenChannel.newBuilder().setChannel(PendingChannel.newBuilder()
                        .setChannelPoint(link.channelPoint()).setRemoteNodePub(nodeIdOf(link.other))).build())
                .toList()).build();
    }

    private ChannelGraph describeGraph() {
        ChannelEdge edge = ChannelEdge.newBuilder().setNode1Policy(RoutingPolicy.getDefaultInstance())
                .setNode2Policy(RoutingPolicy.getDefaultInstance()).build();
        return ChannelGraph.newBuilder().addAllEdges(openLinks().map(_ -> edge).toList()).build();
    }

    private ForwardingHistoryResponse forwardingHistory(ForwardingHistoryRequest request) {
        return ForwardingHistoryResponse.newBuilder().addAllForwardingEvents(network.forwards.stream()
                .skip(request.getIndexOffset()).limit(request.getNumMaxEvents()).toList()).build();
    }

    /** The payment request is the payee, the payment hash and the amount, with spaces between them. */
    private AddInvoiceResponse addInvoice(Invoice request) {
        String hash = alias + ++invoices;
        network.invoices.add(hash);
        return AddInvoiceResponse.newBuilder().setPaymentRequest(alias + " " + hash + " " + request.getValueMsat())
                .build();
    }

    private Payment sendPayment(SendPaymentRequest request) {
        if (request.getPaymentRequest().isEmpty()) {
            return network.pay(alias, aliasOf(request.getDest()),
                    HexFormat.of().formatHex(request.getPaymentHash().toByteArray()), request.getAmtMsat());
        }
        String[] invoice = request.getPaymentRequest().split(" ");
        return network.pay(alias, invoice[0], invoice[1], Long.parseLong(invoice[2]));
    }
}
