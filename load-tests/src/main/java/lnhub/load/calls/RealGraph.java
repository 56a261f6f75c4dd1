package lnhub.load.calls;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import lnhub.actors.gossip.GraphStore;
import lnhub.actors.node.NodeRegistry;
import lnhub.load.peer.Crowd;
import lnhub.node.sandbox.chain.SignedNetwork;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;

/** A real network's graph on the chain, which a node learns from its peer by gossip. */
final class RealGraph {
    /** A crowd with this seed has the node with the most channels as its first peer. */
    static final long SEED = 0;
    /** So that there is a route to the node. */
    private static final int LEAST_CHANNELS = 50;

    private final PrivateKey largest = Crowd.key(SEED, 1);
    private final SignedNetwork network;
    private final List<String> payees;

    /** To be made first: it takes nearly all coins that a regtest chain has. */
    RealGraph(Path file, Regtest chain) throws IOException, InterruptedException {
        network = new SignedNetwork(file, largest);
        network.fund(chain.rpc());
        payees = StreamSupport.stream(network.graph().nodes().spliterator(), false)
                .filter(node -> node.channels().stream().filter(this::isEnabled).count() >= LEAST_CHANNELS)
                .map(node -> node.nodeId().toHex()).filter(id -> !id.equals(largest())).toList();
    }

    private boolean isEnabled(ShortChannelId id) {
        Channel channel = network.graph().channel(id).orElseThrow();
        return IntStream.of(0, 1).allMatch(end -> channel.direction(end).filter(Direction::enabled).isPresent());
    }

    /** The node with the most channels. */
    String largest() {
        return largest.publicKey().toHex();
    }

    /** The same ones in the same order for each node that is timed. */
    String payee(int number) {
        return payees.get(number % payees.size());
    }

    int channels() {
        return network.graph().channelCount();
    }

    /** Replaces the stored graph of a stopped hub on H2. */
    void store(Path folder, String nodeId) throws IOException {
        try (HikariDataSource database = JournalConfig.dataSource(JournalConfig.h2(folder), 2)) {
            new GraphStore(database, new KryoCodec(NodeRegistry.create()), PublicKey.fromHex(nodeId))
                    .write(network.graph(), network.fundings());
        } catch (SQLException failed) {
            throw new IOException("the peer's graph cannot be written", failed);
        }
    }
}
