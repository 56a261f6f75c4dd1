package lnhub.node.lnd.records;

import java.io.IOException;
import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.node.config.Networks;
import lnhub.node.lnd.store.Bucket;
import lnhub.node.lnd.store.LndDatabase;
import lnhub.protocol.crypto.PublicKey;

/**
 * What an import needs of an lnd node, but for the revocation logs, which {@link RevocationLog} streams.
 *
 * @param alias the operator's text
 * @param addresses that the node announces, as host:port
 * @param lastBlock to which lnd's wallet was synced. It tells when lnd last ran, whatever a copy did to file times
 * @param usedAddresses the highest next index of any branch of the wallet's default accounts; 0 if unknown
 * @param nextKeyIndexes by key family of lnd's tools; empty if unknown
 * @param channels those that lnd holds as open: also pending ones, and closing ones until the close has confirmed
 * @param obstacles other than those of {@code channels}
 */
public record LndNode(PublicKey nodeId, String alias, int rgbColor, List<String> addresses,
        Optional<LastBlock> lastBlock, int usedAddresses, Map<Integer, Integer> nextKeyIndexes,
        List<LndChannel> channels, List<Obstacle> obstacles) {

    /** lnd 0.17.5 to 0.21. The migrations between them change mission control, waiting proofs and the replay log. */
    private static final int OLDEST_VERSION = 31;
    private static final int NEWEST_VERSION = 35;

    /** @param time of its header */
    public record LastBlock(int height, Instant time) {
    }

    public LndNode {
        addresses = List.copyOf(addresses);
        nextKeyIndexes = Map.copyOf(nextKeyIndexes);
        channels = List.copyOf(channels);
        obstacles = List.copyOf(obstacles);
    }

    /**
     * Also reads the revocation logs of the movable channels to their ends, so that damage shows now.
     *
     * @param network as {@link Networks#of} takes it
     * @throws IOException if the database is of another version or chain, or damaged
     */
    public static LndNode read(LndDatabase database, String network) throws IOException {
        LndNode node = read(database.channels(), database.wallet(), database.nativeSql(), network);
        for (LndChannel channel : node.channels) {
            if (channel.movable()) {
                RevocationLog.read(database, channel, _ -> { });
            }
        }
        return node;
    }

    static LndNode read(Bucket root, Optional<Bucket> wallet, Optional<Connection> nativeSql, String network)
            throws IOException {
        checkVersion(root);
        LndGraph graph = SqlGraph.of(nativeSql).orElseGet(() -> new KeyValueGraph(root));
        LndGraph.Node self = graph.source();
        return new LndNode(self.id(), self.alias(), self.rgbColor(), self.addresses(),
                wallet.isEmpty() ? Optional.empty() : WalletRecords.lastBlock(wallet.get()),
                wallet.isEmpty() ? 0 : WalletRecords.usedAddresses(wallet.get()),
                wallet.isEmpty() ? Map.of()
                        : WalletRecords.nextKeyIndexes(wallet.get(), Networks.of(network).isMainnet()),
                new OpenChannels(root, graph, self.id(), network).read(), ClosedChannels.unswept(root));
    }

    private static void checkVersion(Bucket root) throws IOException {
        Bucket metadata = root.bucket("metadata").orElseThrow(() -> Fields.damaged("metadata", "it is missing"));
        // Some releases created databases without the number. lnd takes those for version 33.
        long version = Fields.decodeIfPresent("dbp", metadata.get("dbp"), in -> in.u32("version")).orElse(33L);
        if (version < OLDEST_VERSION || version > NEWEST_VERSION) {
            throw new IOException("lnd's database has version " + version + ", and the hub reads " + OLDEST_VERSION
                    + " to " + NEWEST_VERSION + " (lnd 0.17.5 to 0.21): "
                    + (version < OLDEST_VERSION ? "upgrade lnd, and start it once" : "a later hub is needed"));
        }
    }

    public boolean canMove() {
        return obstacles.isEmpty() && channels.stream().allMatch(LndChannel::movable);
    }
}
