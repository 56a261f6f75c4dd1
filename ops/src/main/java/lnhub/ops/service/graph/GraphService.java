package lnhub.ops.service.graph;

import io.grpc.stub.StreamObserver;
import java.util.Optional;
import lnhub.actors.api.GraphChange;
import lnhub.actors.rpc.GraphQueries;
import lnhub.ops.api.Answers;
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
import lnhub.protocol.units.ShortChannelId;

/** The network graph. */
public final class GraphService implements RpcService {
    private final GraphQueries graph;
    private final OpenStreams streams;

    public GraphService(GraphQueries graph, OpenStreams streams) {
        this.graph = graph;
        this.streams = streams;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.streaming(LightningGrpc.getDescribeGraphMethod(), this::describeGraph);
        rpcs.streaming(LightningGrpc.getGetNetworkInfoMethod(), this::getNetworkInfo);
        rpcs.streaming(LightningGrpc.getGetNodeInfoMethod(), this::getNodeInfo);
        rpcs.streaming(LightningGrpc.getGetChanInfoMethod(), this::getChanInfo);
        rpcs.streaming(LightningGrpc.getSubscribeChannelGraphMethod(), this::subscribeChannelGraph);
    }

    private void describeGraph(ChannelGraphRequest request, StreamObserver<ChannelGraph> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request, "include_auth_proof");
            return graph.describe();
        }, GraphMessages::graph);
    }

    private void getNetworkInfo(NetworkInfoRequest request, StreamObserver<NetworkInfo> caller) {
        Answers.one(caller, graph::describe, GraphMessages::network);
    }

    private void getNodeInfo(NodeInfoRequest request, StreamObserver<NodeInfo> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request, "include_auth_proof");
            return graph.node(Requests.publicKey("pub_key", request.getPubKey()));
        }, found -> GraphMessages.node(found, request.getIncludeChannels()));
    }

    private void getChanInfo(ChanInfoRequest request, StreamObserver<ChannelEdge> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request, "include_auth_proof");
            if (request.getChanId() != 0) {
                return graph.channel(new ShortChannelId(request.getChanId()));
            }
            if (request.getChanPoint().isEmpty()) {
                throw Requests.invalid("specify either chan_id or chan_point");
            }
            return graph.channel(GraphMessages.outPoint("chan_point", request.getChanPoint()));
        }, GraphMessages::edge);
    }

    private void subscribeChannelGraph(GraphTopologySubscription request, StreamObserver<GraphTopologyUpdate> caller) {
        streams.<GraphChange, GraphTopologyUpdate>open(caller, graph::changes,
                change -> Optional.of(TopologyMessages.graph(change)));
    }
}
