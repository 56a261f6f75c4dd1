package lnhub.ops.service.peers;

import java.util.List;
import lnhub.ops.api.Messages;
import lnhub.ops.lnrpc.ListPeersResponse;
import lnhub.ops.lnrpc.Peer;
import lnhub.ops.lnrpc.PeerEvent;

/** Peers in lnd's messages. */
public final class PeerMessages {
    private PeerMessages() {
    }

    static ListPeersResponse peers(List<lnhub.actors.api.Peer> peers) {
        var response = ListPeersResponse.newBuilder();
        for (var peer : peers) {
            response.addPeers(Peer.newBuilder()
                    .setPubKey(peer.nodeId().toHex()).setAddress(peer.host() + ":" + peer.port())
                    .setBytesSent(peer.bytesSent()).setBytesRecv(peer.bytesReceived())
                    .setSatSent(peer.satSent()).setSatRecv(peer.satReceived()).setInbound(peer.inbound())
                    .setPingTime(peer.pingTime().toNanos() / 1000).setFlapCount(peer.reconnects())
                    .putAllFeatures(Messages.features(peer.features())));
        }
        return response.build();
    }

    static PeerEvent peer(lnhub.actors.api.PeerEvent event) {
        return PeerEvent.newBuilder().setPubKey(event.nodeId().toHex()).setType(event.online()
                ? PeerEvent.EventType.PEER_ONLINE : PeerEvent.EventType.PEER_OFFLINE).build();
    }
}
