package lnhub.node.lnd.records;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import lnhub.node.config.Networks;
import lnhub.node.lnd.store.Bucket;
import lnhub.node.lnd.store.LndDatabase;
import lnhub.protocol.crypto.PublicKey;

/**
 * What an import needs of an lnd node, but for what {@link RevocationLog} and {@link ForwardingLog} stream.
 *
 * @param alias the operator's text
 * @param addresses that the node announces, as host:port
 * @param channels those that lnd holds as open: also pending ones, and closing ones until the close has confirmed
 * @param closing those whose close has confirmed, and of which lnd has not swept all
 * @param ended all earlier ones
 */
public record LndNode(PublicKey nodeId, String alias, int rgbColor, List<String> addresses, LndWallet wallet,
        List<LndChannel> channels, List<LndChannel> closing, List<ClosedChannels.Summary> ended, HtlcsInFlight htlcs,
        LndInvoices.Open invoices) {

    /** lnd 0.17.5 to 0.22. The migrations between them change mission control, waiting proofs and the replay log. */
    private static final int OLDEST_VERSION = 31;
    private static final int NEWEST_VERSION = 35;

    /**
     * Also reads the revocation logs of the movable channels to their ends, so that damage shows now.
     *
     * @param network as {@link Networks#of} takes it
     * @throws IOException if the database is of another version or chain, or damaged
     */
    public static LndNode read(LndDatabase database, String network) throws IOException {
        LndNode node = read(database.channels(), wallet(database, Networks.of(network).isMainnet()),
                database.nativeSql().map(NativeSql::new), network);
        for (LndChannel channel : node.channels) {
            if (channel.movable()) {
                RevocationLog.read(database, channel, _ -> { });
            }
        }
        return node;
    }

    private static LndWallet wallet(LndDatabase database, boolean mainnet) throws IOException {
        Optional<SqlWallet> tables = database.walletSql().isEmpty() ? Optional.empty()
                : SqlWallet.in(new NativeSql(database.walletSql().get()));
        Optional<LndWallet.Records> records = tables.<LndWallet.Records>map(found -> found)
                .or(() -> database.wallet().map(WalletRecords::new));
        return records.isEmpty() ? LndWallet.UNKNOWN : LndWallet.read(records.get(), mainnet);
    }

    static LndNode read(Bucket root, LndWallet wallet, Optional<NativeSql> nativeSql, String network)
            throws IOException {
        checkVersion(root);
        LndGraph graph = SqlGraph.of(nativeSql).orElseGet(() -> new KeyValueGraph(root));
        LndGraph.Node self = graph.source();
        OpenChannels reader = new OpenChannels(root, graph, self.id(), network);
        List<LndChannel> channels = reader.read();
        List<LndChannel> closing = new ArrayList<>();
        List<ClosedChannels.Summary> ended = new ArrayList<>();
        for (ClosedChannels.Summary summary : ClosedChannels.read(root)) {
            if (summary.pending()) {
                closing.add(reader.closed(summary, wallet.lastBlock().stream().mapToInt(LndWallet.LastBlock::height)
                        .findFirst()));
            } else {
                ended.add(summary);
            }
        }
        LndInvoices invoices = new LndInvoices(root, nativeSql);
        return new LndNode(self.id(), self.alias(), self.rgbColor(), self.addresses(), wallet, channels, closing, ended,
                new HtlcsInFlight(root, Stream.concat(channels.stream(), closing.stream()).toList(), invoices),
                invoices.open(Instant.now()));
    }

    private static void checkVersion(Bucket root) throws IOException {
        Bucket metadata = root.bucket("metadata").orElseThrow(() -> Fields.damaged("metadata", "it is missing"));
        // Some releases created databases without the number. lnd takes those for version 33.
        long version = Fields.decodeIfPresent("dbp", metadata.get("dbp"), in -> in.u32("version")).orElse(33L);
        if (version < OLDEST_VERSION || version > NEWEST_VERSION) {
            throw new IOException("lnd's database has version " + version + ", and the hub reads " + OLDEST_VERSION
                    + " to " + NEWEST_VERSION + " (lnd 0.17.5 to 0.22): "
                    + (version < OLDEST_VERSION ? "upgrade lnd, and start it once" : "a later hub is needed"));
        }
    }

    /** The open ones, and then those that are closing. */
    public List<LndChannel> all() {
        return Stream.concat(channels.stream(), closing.stream()).toList();
    }

    /** Other than those of single channels. */
    public List<Obstacle> obstacles() {
        return htlcs.obstacles();
    }

    /** The block by which the hub must run, if HTLCs are in flight. */
    public OptionalInt dueHeight() {
        return htlcs.dueHeight(wallet.lastBlock().map(LndWallet.LastBlock::height).orElse(0));
    }

    public boolean canMove() {
        return obstacles().isEmpty() && all().stream().allMatch(LndChannel::movable);
    }
}
