package lnhub.ops.service.peers;

import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import lnhub.actors.directory.ChannelSummary;
import lnhub.actors.directory.ShownConnection;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.peer.PeerMessage;
import lnhub.actors.peer.PeerPresence;
import lnhub.actors.rpc.PeerCalls;
import lnhub.actors.services.OwnAnnouncement;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Messages;
import lnhub.ops.api.OpenStreams;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.lnrpc.ConnectPeerRequest;
import lnhub.ops.lnrpc.ConnectPeerResponse;
import lnhub.ops.lnrpc.CustomMessage;
import lnhub.ops.lnrpc.DisconnectPeerRequest;
import lnhub.ops.lnrpc.DisconnectPeerResponse;
import lnhub.ops.lnrpc.LightningAddress;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.ListPeersRequest;
import lnhub.ops.lnrpc.ListPeersResponse;
import lnhub.ops.lnrpc.Peer;
import lnhub.ops.lnrpc.PeerEvent;
import lnhub.ops.lnrpc.PeerEventSubscription;
import lnhub.ops.lnrpc.SendCustomMessageRequest;
import lnhub.ops.lnrpc.SendCustomMessageResponse;
import lnhub.ops.lnrpc.SubscribeCustomMessagesRequest;
import lnhub.ops.peersrpc.NodeAnnouncementUpdateRequest;
import lnhub.ops.peersrpc.NodeAnnouncementUpdateResponse;
import lnhub.ops.peersrpc.PeersGrpc;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.OnionNames;

/** Peers, custom messages, and the node announcement. */
public record PeerService(PeerCalls peers, OwnAnnouncement announcement, OpenStreams streams) implements RpcService {
    private static final int DEFAULT_CONNECT_SECONDS = 30;
    /** The transport gives Tor a minute, and init follows. */
    private static final long DEFAULT_ONION_CONNECT_SECONDS = 90;

    @Override
    public void register(Rpcs rpcs) {
        rpcs.unary(LightningGrpc.getConnectPeerMethod(), this::connectPeer);
        rpcs.unary(LightningGrpc.getListPeersMethod(), this::listPeers);
        rpcs.unary(LightningGrpc.getDisconnectPeerMethod(), this::disconnectPeer);
        rpcs.streaming(LightningGrpc.getSubscribePeerEventsMethod(), this::subscribePeerEvents);
        rpcs.unary(LightningGrpc.getSendCustomMessageMethod(), this::sendCustomMessage);
        rpcs.streaming(LightningGrpc.getSubscribeCustomMessagesMethod(), this::subscribeCustomMessages);
        rpcs.immediate(PeersGrpc.getUpdateNodeAnnouncementMethod(), this::updateNodeAnnouncement);
    }

    private CompletionStage<ConnectPeerResponse> connectPeer(ConnectPeerRequest request) {
        Requests.refuse(request);
        LightningAddress peer = request.getAddr();
        String[] address = Requests.hostAndPort(peer.getHost());
        Refusals.check(!address[0].isEmpty(), "addr.host must be host or host:port");
        long usual = OnionNames.isOnion(address[0]) ? DEFAULT_ONION_CONNECT_SECONDS : DEFAULT_CONNECT_SECONDS;
        long seconds = request.getTimeout() == 0 ? usual : request.getTimeout();
        return peers.connect(Requests.publicKey("addr.pubkey", peer.getPubkey()), address[0], Requests.port(address[1]),
                        Duration.ofSeconds(Requests.within("timeout", seconds, 1, 600)), request.getPerm())
                .thenApply(_ -> ConnectPeerResponse.newBuilder()
                        .setStatus("connection to " + peer.getPubkey() + "@" + peer.getHost() + " initiated").build());
    }

    private CompletionStage<ListPeersResponse> listPeers(ListPeersRequest request) {
        return peers.peers().thenApply(all -> ListPeersResponse.newBuilder()
                .addAllPeers(all.stream().map(peer -> peer(peer, request.getLatestError())).toList()).build());
    }

    private static Peer peer(PeerCalls.Peer peer, boolean latestErrorOnly) {
        PeerCommand.Status status = peer.details().status();
        ShownConnection connection = peer.connection();
        var message = Peer.newBuilder().setPubKey(connection.nodeId().toHex()).setInbound(connection.incoming())
                .setAddress(connection.remote().host() + ":" + connection.remote().port())
                .setBytesSent(connection.bytesSent()).setBytesRecv(connection.bytesReceived())
                .setSatSent(peer.channels().stream().mapToLong(ChannelSummary::sentMsat).sum() / 1000)
                .setSatRecv(peer.channels().stream().mapToLong(ChannelSummary::receivedMsat).sum() / 1000)
                .setPingTime(connection.pingNanos() / 1000)
                .setReputationMsat(peer.reputationMsat()).setRefusedForwards(peer.refusedForwards())
                .putAllFeatures(Messages.features(status.features().orElse(Features.EMPTY)));
        if (status.channels() > 0) {
            // lnd counts each coming and each going, of peers with channels. This one is connected, so it came last.
            message.setFlapCount(Math.clamp(2L * status.reconnects() + 1, 0, Integer.MAX_VALUE))
                    .setLastFlapNs(TimeUnit.MILLISECONDS.toNanos(peer.details().connectedAtMs()));
        }
        List<PeerCommand.ReceivedError> errors = peer.details().errors();
        errors.stream().skip(latestErrorOnly ? Math.max(0, errors.size() - 1) : 0)
                .forEach(error -> message.addErrorsBuilder().setTimestamp(error.atMs() / 1000)
                        .setError("chan_id=" + error.channelId().toHex() + ", err=" + error.text()));
        return message.build();
    }

    private CompletionStage<DisconnectPeerResponse> disconnectPeer(DisconnectPeerRequest request) {
        return peers.disconnect(Requests.publicKey("pub_key", request.getPubKey()))
                .thenApply(_ -> DisconnectPeerResponse.newBuilder().setStatus("disconnect initiated").build());
    }

    private void subscribePeerEvents(PeerEventSubscription request, StreamObserver<PeerEvent> caller) {
        streams.<PeerPresence, PeerEvent>open(caller, peers::events, peer -> Optional.of(PeerEvent.newBuilder()
                .setPubKey(peer.nodeId().toHex())
                .setType(peer.online() ? PeerEvent.EventType.PEER_ONLINE : PeerEvent.EventType.PEER_OFFLINE).build()));
    }

    private CompletionStage<SendCustomMessageResponse> sendCustomMessage(SendCustomMessageRequest request) {
        Requests.refuse(request);
        return peers.send(Requests.publicKey("peer", request.getPeer()), Integer.toUnsignedLong(request.getType()),
                        Bytes.wrap(request.getData().toByteArray()))
                .thenApply(_ -> SendCustomMessageResponse.newBuilder().setStatus("message sent successfully").build());
    }

    private void subscribeCustomMessages(SubscribeCustomMessagesRequest request,
            StreamObserver<CustomMessage> caller) {
        streams.<PeerMessage, CustomMessage>open(caller, updates -> {
            Requests.refuse(request);
            return peers.messages(updates);
        }, message -> Optional.of(CustomMessage.newBuilder().setPeer(Messages.bytes(message.peer()))
                .setType(message.type()).setData(Messages.bytes(message.data())).build()));
    }

    private NodeAnnouncementUpdateResponse updateNodeAnnouncement(NodeAnnouncementUpdateRequest request) {
        Requests.refuse(request, "feature_updates");
        AnnouncementUpdate change = new AnnouncementUpdate(announcement.now(), request);
        announcement.change(change.fields());
        return NodeAnnouncementUpdateResponse.newBuilder().addAllOps(change.ops()).build();
    }
}
