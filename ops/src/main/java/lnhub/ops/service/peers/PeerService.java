package lnhub.ops.service.peers;

import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.api.PeerMessage;
import lnhub.actors.api.PortraitApi;
import lnhub.actors.rpc.PeerCalls;
import lnhub.ops.api.Answers;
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
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.ListPeersRequest;
import lnhub.ops.lnrpc.ListPeersResponse;
import lnhub.ops.lnrpc.PeerEvent;
import lnhub.ops.lnrpc.PeerEventSubscription;
import lnhub.ops.lnrpc.SendCustomMessageRequest;
import lnhub.ops.lnrpc.SendCustomMessageResponse;
import lnhub.ops.lnrpc.SubscribeCustomMessagesRequest;
import lnhub.ops.peersrpc.NodeAnnouncementUpdateRequest;
import lnhub.ops.peersrpc.NodeAnnouncementUpdateResponse;
import lnhub.ops.peersrpc.PeersGrpc;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.OnionNames;

/** Peers, custom messages, and the node announcement. */
public final class PeerService implements RpcService {
    private static final int DEFAULT_CONNECT_SECONDS = 30;
    /** The transport gives Tor a minute, and init follows. */
    private static final long DEFAULT_ONION_CONNECT_SECONDS = 90;

    private final PeerCalls peers;
    private final PortraitApi portrait;
    private final OpenStreams streams;

    public PeerService(PeerCalls peers, PortraitApi portrait, OpenStreams streams) {
        this.peers = peers;
        this.portrait = portrait;
        this.streams = streams;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.streaming(LightningGrpc.getConnectPeerMethod(), this::connectPeer);
        rpcs.streaming(LightningGrpc.getListPeersMethod(), this::listPeers);
        rpcs.streaming(LightningGrpc.getDisconnectPeerMethod(), this::disconnectPeer);
        rpcs.streaming(LightningGrpc.getSubscribePeerEventsMethod(), this::subscribePeerEvents);
        rpcs.streaming(LightningGrpc.getSendCustomMessageMethod(), this::sendCustomMessage);
        rpcs.streaming(LightningGrpc.getSubscribeCustomMessagesMethod(), this::subscribeCustomMessages);
        rpcs.streaming(PeersGrpc.getUpdateNodeAnnouncementMethod(), this::updateNodeAnnouncement);
    }

    private void connectPeer(ConnectPeerRequest request, StreamObserver<ConnectPeerResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            String[] address = Requests.hostAndPort(request.getAddr().getHost());
            if (address[0].isEmpty()) {
                throw Requests.invalid("addr.host must be host or host:port");
            }
            long usual = OnionNames.isOnion(address[0]) ? DEFAULT_ONION_CONNECT_SECONDS : DEFAULT_CONNECT_SECONDS;
            long seconds = request.getTimeout() == 0 ? usual : request.getTimeout();
            return peers.connect(Requests.publicKey("addr.pubkey", request.getAddr().getPubkey()), address[0],
                    Requests.port(address[1]), Duration.ofSeconds(Requests.within("timeout", seconds, 1, 600)),
                    request.getPerm());
        }, done -> ConnectPeerResponse.newBuilder()
                .setStatus("connection to " + request.getAddr().getPubkey() + "@" + request.getAddr().getHost()
                        + " initiated").build());
    }

    private void listPeers(ListPeersRequest request, StreamObserver<ListPeersResponse> caller) {
        Answers.one(caller, peers::peers, PeerMessages::peers);
    }

    private void disconnectPeer(DisconnectPeerRequest request, StreamObserver<DisconnectPeerResponse> caller) {
        Answers.one(caller, () -> peers.disconnect(Requests.publicKey("pub_key", request.getPubKey())),
                done -> DisconnectPeerResponse.newBuilder().setStatus("disconnect initiated").build());
    }

    private void subscribePeerEvents(PeerEventSubscription request, StreamObserver<PeerEvent> caller) {
        streams.<lnhub.actors.api.PeerEvent, PeerEvent>open(caller, peers::events,
                event -> Optional.of(PeerMessages.peer(event)));
    }

    private void sendCustomMessage(SendCustomMessageRequest request, StreamObserver<SendCustomMessageResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            int type = Requests.within("type", Integer.toUnsignedLong(request.getType()), PeerMessage.FIRST_TYPE,
                    0xFFFF);
            return peers.send(new PeerMessage(Requests.publicKey("peer", request.getPeer()), type,
                    Bytes.wrap(request.getData().toByteArray())));
        }, sent -> SendCustomMessageResponse.newBuilder().setStatus("message sent successfully").build());
    }

    private void subscribeCustomMessages(SubscribeCustomMessagesRequest request,
            StreamObserver<CustomMessage> caller) {
        streams.<PeerMessage, CustomMessage>open(caller, updates -> {
            Requests.refuse(request);
            return peers.messages(updates);
        }, message -> Optional.of(CustomMessage.newBuilder().setPeer(Messages.bytes(message.peer()))
                .setType(message.type()).setData(Messages.bytes(message.data())).build()));
    }

    private void updateNodeAnnouncement(NodeAnnouncementUpdateRequest request,
            StreamObserver<NodeAnnouncementUpdateResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request, "feature_updates");
            PortraitChange change = new PortraitChange(portrait.now(), request);
            portrait.change(change.portrait());
            return CompletableFuture.completedStage(change);
        }, change -> NodeAnnouncementUpdateResponse.newBuilder().addAllOps(change.ops()).build());
    }
}
