package lnhub.node.sandbox.tower;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import lnhub.actors.peer.PeerAddress;
import lnhub.actors.peer.PeerConnection;
import lnhub.actors.peer.Transport;
import lnhub.node.transport.LightningTransport;
import lnhub.node.transport.TransportSettings;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.tower.TowerCodec;
import lnhub.protocol.tower.TowerMessage;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.Message;

/** Speaks the protocol of lnd's watchtowers on loopback. It keeps the hint of each state, and watches no chain. */
public final class SimulatedTower implements AutoCloseable {
    private static final int TEMPORARY_FAILURE = 40;
    private static final int OUT_OF_ORDER = 72;

    private final Bytes32 chainHash;
    private final Transport transport;
    private final PeerAddress address;
    /** The hints in each session. */
    private final Map<PublicKey, List<Bytes>> sessions = new HashMap<>();
    private volatile Behaviour behaviour;

    /** What it does with a state. */
    public enum Behaviour { ACCEPTS, REFUSES, STOPS_READING, ANSWERS_NONSENSE, STORES_AND_HANGS_UP }

    public SimulatedTower(Bytes32 chainHash, Behaviour behaviour) {
        this.chainHash = chainHash;
        this.behaviour = behaviour;
        SecureRandom random = new SecureRandom();
        byte[] entropy = new byte[Bytes32.SIZE];
        random.nextBytes(entropy);
        PrivateKey key = NodeSeed.of(Bytes.wrap(entropy)).nodeKey();
        this.transport = new LightningTransport(key, Client::new, TransportSettings.DEFAULT, random);
        this.address = new PeerAddress(key.publicKey(), "127.0.0.1", transport.listen("127.0.0.1", 0).getPort());
    }

    public PeerAddress address() {
        return address;
    }

    /** As {@code hub wtclient add} takes it. */
    public String uri() {
        return address.nodeId().toHex() + "@" + address.host() + ":" + address.port();
    }

    public void behave(Behaviour from) {
        behaviour = from;
    }

    public synchronized List<Bytes> hints() {
        return sessions.values().stream().flatMap(List::stream).toList();
    }

    public synchronized int sessions() {
        return sessions.size();
    }

    @Override
    public void close() {
        transport.close();
    }

    private synchronized TowerMessage create(PublicKey session) {
        int applied = sessions.computeIfAbsent(session, _ -> new ArrayList<>()).size();
        return new TowerMessage.CreateSessionReply(applied == 0 ? TowerMessage.OK : TowerMessage.ALREADY_EXISTS,
                applied, Bytes.EMPTY);
    }

    private synchronized TowerMessage store(PublicKey session, TowerMessage.StateUpdate update) {
        List<Bytes> hints = sessions.get(session);
        if (hints == null || update.sequence() != hints.size() + 1) {
            return new TowerMessage.StateUpdateReply(OUT_OF_ORDER, 0);
        }
        hints.add(update.blob().hint());
        return new TowerMessage.StateUpdateReply(TowerMessage.OK, hints.size());
    }

    private synchronized TowerMessage delete(PublicKey session) {
        return new TowerMessage.DeleteSessionReply(
                sessions.remove(session) == null ? TowerMessage.UNKNOWN_SESSION : TowerMessage.OK);
    }

    private final class Client implements Transport.Inbound {
        private final PeerConnection connection;

        Client(PeerConnection connection) {
            this.connection = connection;
        }

        @Override
        public boolean takesAllTypes() {
            return true;
        }

        @Override
        public void message(Message message) {
            try {
                switch (TowerCodec.decode(message)) {
                    case TowerMessage.Init _ -> answer(new TowerMessage.Init(Features.of(
                            TowerMessage.ALTRUIST_SESSIONS + 1, TowerMessage.ANCHOR_COMMITMENTS + 1), chainHash),
                            false);
                    case TowerMessage.CreateSession _ -> answer(create(connection.nodeId()), true);
                    case TowerMessage.DeleteSession _ -> answer(delete(connection.nodeId()), true);
                    case TowerMessage.StateUpdate update -> update(update);
                    default -> connection.close("a client sends no replies");
                }
            } catch (MalformedMessage malformed) {
                malformed(malformed);
            }
        }

        private void update(TowerMessage.StateUpdate update) {
            switch (behaviour) {
                case ACCEPTS -> answer(store(connection.nodeId(), update), update.complete());
                case REFUSES -> answer(new TowerMessage.StateUpdateReply(TEMPORARY_FAILURE, 0), true);
                case STOPS_READING -> connection.pauseReading();
                case ANSWERS_NONSENSE -> answer(new TowerMessage.DeleteSession(), false);
                case STORES_AND_HANGS_UP -> {
                    store(connection.nodeId(), update);
                    connection.close("as told");
                }
            }
        }

        private void answer(TowerMessage reply, boolean last) {
            connection.send(TowerCodec.encode(reply));
            if (last) {
                connection.close("done");
            }
        }

        @Override
        public void malformed(MalformedMessage why) {
            connection.close(why.getMessage());
        }

        @Override
        public void closed(String why) {
            // A session outlasts its connections.
        }
    }
}
