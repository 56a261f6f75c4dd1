package lnhub.ops.service.graph;

import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import lnhub.actors.rpc.GraphChanges;
import lnhub.actors.rpc.GraphQueries;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.OpenStreams;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.lnrpc.ChanInfoRequest;
import lnhub.ops.lnrpc.ChannelEdge;
import lnhub.ops.lnrpc.ChannelGraph;
import lnhub.ops.lnrpc.ChannelGraphRequest;
import lnhub.ops.lnrpc.GraphTopologySubscription;
import lnhub.ops.lnrpc.GraphTopologyUpdate;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.NetworkInfo;
import lnhub.ops.lnrpc.NetworkInfoRequest;
import lnhub.ops.lnrpc.NodeInfo;
import lnhub.ops.lnrpc.NodeInfoRequest;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.graph.Channel;

/** The network graph. */
public record GraphService(GraphQueries graph, OpenStreams streams) implements RpcService {
    @Override
    public void register(Rpcs rpcs) {
        rpcs.unary(LightningGrpc.getDescribeGraphMethod(), this::describeGraph);
        rpcs.unary(LightningGrpc.getGetNetworkInfoMethod(), this::getNetworkInfo);
        rpcs.immediate(LightningGrpc.getGetNodeInfoMethod(), this::getNodeInfo);
        rpcs.immediate(LightningGrpc.getGetChanInfoMethod(), this::getChanInfo);
        rpcs.streaming(LightningGrpc.getSubscribeChannelGraphMethod(), this::subscribeChannelGraph);
    }

    private CompletionStage<ChannelGraph> describeGraph(ChannelGraphRequest request) {
        Requests.refuse(request, "include_auth_proof");
        return graph.read(all -> GraphMessages.graph(all, graph::edge));
    }

    private CompletionStage<NetworkInfo> getNetworkInfo(NetworkInfoRequest request) {
        return graph.read(GraphMessages::network);
    }

    /** Our unannounced channels are counted, but not listed. */
    private NodeInfo getNodeInfo(NodeInfoRequest request) {
        Requests.refuse(request, "include_auth_proof");
        PublicKey nodeId = Requests.publicKey("pub_key", request.getPubKey());
        GraphQueries.NodeEntry found = graph.node(nodeId);
        var info = NodeInfo.newBuilder()
                .setNode(found.self().map(self -> GraphMessages.node(nodeId, self, graph.features()).build())
                        .orElseGet(() -> GraphMessages.node(nodeId, found.announcement())))
                .setNumChannels(found.channels().size() + found.unannounced().size())
                .setTotalCapacity(found.channels().stream().mapToLong(Channel::capacitySat).sum()
                        + found.unannounced().stream().mapToLong(ours -> ours.funding().capacitySat()).sum());
        if (request.getIncludeChannels()) {
            found.channels().forEach(channel -> info.addChannels(GraphMessages.edge(graph.edge(channel))));
        }
        return info.build();
    }

    private ChannelEdge getChanInfo(ChanInfoRequest request) {
        Requests.refuse(request, "include_auth_proof");
        Optional<GraphQueries.Edge> edge = request.getChanId() != 0
                ? graph.channel(new ShortChannelId(request.getChanId())) : graph.channel(chanPoint(request));
        return GraphMessages.edge(edge.orElseThrow(() -> Refusals.notFound("edge not found")));
    }

    private static OutPoint chanPoint(ChanInfoRequest request) {
        String text = request.getChanPoint();
        Refusals.check(!text.isEmpty(), "specify either chan_id or chan_point");
        int colon = text.lastIndexOf(':');
        Refusals.check(colon >= 0 && text.substring(colon + 1).matches("[0-9]{1,9}"), "chan_point must be TXID:INDEX");
        return new OutPoint(Requests.bytes32("chan_point", text.substring(0, colon)).reversed(),
                Integer.parseInt(text.substring(colon + 1)));
    }

    private void subscribeChannelGraph(GraphTopologySubscription request, StreamObserver<GraphTopologyUpdate> caller) {
        streams.<GraphChanges.Batch, GraphTopologyUpdate>open(caller, graph::changes,
                batch -> Optional.of(GraphMessages.changes(batch)));
    }
}
