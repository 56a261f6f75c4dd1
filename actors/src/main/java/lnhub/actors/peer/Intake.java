package lnhub.actors.peer;

import akka.actor.typed.ActorRef;
import lnhub.actors.gossip.GossipSize;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.crypto.TransportCipher;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.GossipMessage;
import lnhub.protocol.wire.Init;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.OnionMessage;

/**
 * The way from a connection into the mailbox of its {@link ConnectionActor}. Each message is counted in here and out
 * there ({@link PeerConnection#queued}), which bounds what a peer can make wait in that mailbox.
 */
public final class Intake implements Transport.Inbound {

    /** What a TLV record takes in memory beside what it has on the wire; and a message with its place in a mailbox. */
    private static final int RECORD_BYTES = 64;
    private static final int MESSAGE_BYTES = 128;

    private final PeerConnection peer;
    private final Connections connections;
    private final ActorRef<ConnectionCommand> actor;
    private long heardBytes;

    public Intake(PeerConnection peer, Connections connections, ActorRef<ConnectionCommand> actor) {
        this.peer = peer;
        this.connections = connections;
        this.actor = actor;
    }

    /** About how much memory a message takes. @param before where the one before it ended */
    static int bytes(ConnectionCommand.Received received, long before) {
        // What the transport has passed over lies between the two, and may be any amount.
        int wire = (int) Math.min(received.end() - before, TransportCipher.MAX_MESSAGE_SIZE);
        return MESSAGE_BYTES + switch (received.message()) {
            case GossipMessage m -> GossipSize.of(m);
            case ChannelMessage m -> wire + m.tlvs().records().size() * RECORD_BYTES;
            case OnionMessage m -> wire + m.tlvs().records().size() * RECORD_BYTES;
            case Init m -> wire + m.tlvs().records().size() * RECORD_BYTES;
            default -> wire;
        };
    }

    @Override
    public void message(Message message) {
        ConnectionCommand.Received received = new ConnectionCommand.Received(message, peer.bytesReceived());
        peer.queued(bytes(received, heardBytes));
        heardBytes = received.end();
        actor.tell(received);
    }

    @Override
    public void malformed(MalformedMessage why) {
        actor.tell(new ConnectionCommand.Close(why.getMessage()));
    }

    @Override
    public void closed(String why) {
        actor.tell(new ConnectionCommand.Closed(why));
    }

    @Override
    public boolean isStranger() {
        return connections.mayBeStranger(peer);
    }
}
