package lnhub.actors.onionmessage;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.peer.Allowance;
import lnhub.actors.peer.OnionMessages;
import lnhub.actors.peer.PeerConnection;
import lnhub.protocol.blinding.RecipientData;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onionmessage.MessageOnion;
import lnhub.protocol.onionmessage.PeeledMessage;
import lnhub.protocol.signer.NodeSigner;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.OnionMessage;

/** The onion messages of this process's connections. For all threads; never blocks. */
public final class OnionRelay implements OnionMessages {
    /** A longer message counts for each so many bytes. */
    private static final int USUAL_BYTES = 1_366;
    private static final int PEER_AT_ONCE = 100;
    private static final int PEER_PER_SECOND = 50;
    private static final int ALL_AT_ONCE = 1_000;
    private static final int ALL_PER_SECOND = 500;
    /** Peers without a channel get a fifth of these rates, apart: they cannot use up what the others have. */
    private static final int PART_OF_STRANGERS = 5;
    /** With more unread a peer gets none: its connection is its channels' first. */
    private static final long MAX_UNREAD_BYTES = 1 << 16;

    private final NodeSigner signer;
    private final NodeChannels channels;
    private final Consumer<AddressedMessage> elsewhere;
    private final Allowance ofPartners = new Allowance(ALL_AT_ONCE, ALL_PER_SECOND);
    private final Allowance ofStrangers =
            new Allowance(ALL_AT_ONCE / PART_OF_STRANGERS, ALL_PER_SECOND / PART_OF_STRANGERS);
    private final Map<PublicKey, Peer> peers = new ConcurrentHashMap<>();
    private volatile Consumer<PeeledMessage.Arrived> receiver = _ -> { };

    /** A connection with option_onion_messages. */
    private record Peer(PeerConnection connection, Allowance asPartner, Allowance asStranger) {
    }

    /** @param elsewhere has the other processes {@link #deliver} it */
    public OnionRelay(NodeSigner signer, NodeChannels channels, Consumer<AddressedMessage> elsewhere) {
        this.signer = signer;
        this.channels = channels;
        this.elsewhere = elsewhere;
    }

    /** Told what is for this node itself, on the connection's thread. */
    public void onArrival(Consumer<PeeledMessage.Arrived> next) {
        receiver = next;
    }

    @Override
    public void connected(PeerConnection connection, Features theirs) {
        if (theirs.supports(Features.ONION_MESSAGES)) {
            peers.put(connection.nodeId(), new Peer(connection, new Allowance(PEER_AT_ONCE, PEER_PER_SECOND),
                    new Allowance(PEER_AT_ONCE / 2, PEER_PER_SECOND / PART_OF_STRANGERS)));
        }
    }

    @Override
    public void closed(PeerConnection connection) {
        peers.computeIfPresent(connection.nodeId(), (_, peer) -> peer.connection == connection ? null : peer);
    }

    /** Whether this process has a connection to that node over which they go. */
    public boolean reaches(PublicKey node) {
        return peers.containsKey(node);
    }

    @Override
    public boolean received(PeerConnection from, OnionMessage message) {
        Peer peer = peers.get(from.nodeId());
        int count = Math.max(1, Math.ceilDiv(message.packet().length(), USUAL_BYTES));
        boolean partner = !channels.with(from.nodeId()).isEmpty();
        if (peer == null || !(partner ? peer.asPartner : peer.asStranger).take(count)) {
            return false;
        }
        if ((partner ? ofPartners : ofStrangers).take(count)) {
            peel(message);
        }
        return true;
    }

    private void peel(OnionMessage message) {
        MessageOnion.peel(signer, message).ifPresent(peeled -> {
            switch (peeled) {
                case PeeledMessage.Relayed on -> next(on.next()).ifPresent(peer -> pass(peer, on.message()));
                case PeeledMessage.Arrived here -> receiver.accept(here);
            }
        });
    }

    /** A private channel is found by its alias only (BOLT 4, "The onion_message Message"). */
    private Optional<PublicKey> next(RecipientData.NextNode named) {
        return switch (named) {
            case RecipientData.NextNode.Id(PublicKey peer) -> Optional.of(peer);
            case RecipientData.NextNode.Channel(ShortChannelId id) -> channels.get(id)
                    .filter(channel -> channel.params().announced() || channel.params().alias().equals(id))
                    .map(NodeChannel::peer);
        };
    }

    /** One of our own. Its path may begin with this node. */
    public void send(PublicKey firstNode, OnionMessage message) {
        if (firstNode.equals(signer.nodeId())) {
            peel(message);
        } else {
            pass(firstNode, message);
        }
    }

    private void pass(PublicKey peer, OnionMessage message) {
        AddressedMessage addressed = new AddressedMessage(peer, message);
        if (reaches(peer)) {
            deliver(addressed);
        } else {
            elsewhere.accept(addressed);
        }
    }

    /** Nothing, unless the peer is connected to this process. */
    public void deliver(AddressedMessage addressed) {
        Peer peer = peers.get(addressed.peer());
        if (peer != null && peer.connection.unflushedBytes() < MAX_UNREAD_BYTES) {
            peer.connection.send(addressed.message());
        }
    }
}
