package lnhub.node;

import static lnhub.node.InteropNetwork.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import lnhub.node.sandbox.processes.BitcoindBinary;
import lnhub.node.sandbox.processes.BitcoindProcess;
import lnhub.node.sandbox.processes.FreePort;
import lnhub.node.sandbox.processes.HubProcess;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.node.sandbox.processes.LocalPostgres;

/**
 * What surrounds an lnd that moves into a hub: a bitcoind, a PostgreSQL, and the nodes that a test asks for. All
 * listen on loopback, estimate the same feerate, and end with it.
 */
final class ImportNetwork implements AutoCloseable {
    static final int STEP_BLOCKS = 8;
    private static final int MAX_BLOCKS = 600;
    /** A node acts on a block a while after it has seen it. */
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final int FEERATE_PER_KW = 1_250;
    private static final int UTXOS = 3;
    private static final long UTXO_SAT = 10_000_000;

    private final Path folder;
    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final List<PeerProcess> peers = new ArrayList<>();
    private final List<ImportedHub> hubs = new ArrayList<>();
    private final String zmqBlocks = "tcp://127.0.0.1:" + FreePort.find();
    private BitcoindProcess bitcoind;
    private LiveChain chain;
    private LocalPostgres postgres;
    private HttpServer fees;

    ImportNetwork(Path folder) throws IOException {
        this.folder = folder;
    }

    void start() throws IOException, InterruptedException, SQLException {
        bitcoind = keep(BitcoindProcess.start(BitcoindBinary.find().orElseThrow(
                () -> new IOException(BitcoindBinary.HOW_TO_GET_ONE)), folder.resolve("bitcoind"),
                List.of("-txindex", "-zmqpubrawblock=" + zmqBlocks)));
        chain = keep(new LiveChain(bitcoind.rpcUrl(), Files.readString(bitcoind.cookieFile())));
        postgres = keep(new LocalPostgres(folder));
        sql("CREATE ROLE hub LOGIN");
        // On regtest lnd assumes 50 sat/vB unless it has a fee.url.
        fees = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write("{\"fee_by_block_target\":{\"2\":%d},\"min_relay_feerate\":1000}"
                        .formatted(FEERATE_PER_KW * 4).getBytes(StandardCharsets.UTF_8));
            }
        });
        fees.start();
        started.push(() -> fees.stop(0));
    }

    private <T extends AutoCloseable> T keep(T resource) {
        started.push(resource);
        return resource;
    }

    LiveChain chain() {
        return chain;
    }

    private void sql(String order) throws SQLException {
        LocalCluster.Database database = postgres.database();
        try (Connection connection = DriverManager.getConnection(database.url(), database.user(), database.password());
                Statement statement = connection.createStatement()) {
            statement.execute(order);
        }
    }

    /** @return host:port/name */
    private String newDatabase(String name, String owner) throws SQLException {
        sql("CREATE DATABASE " + name + " OWNER " + owner);
        return postgres.database().url().replaceAll(".*//(.*/).*", "$1") + name;
    }

    // --- nodes ---

    LndProcess lnd(String name) throws IOException, SQLException {
        return lnd(name, "bolt");
    }

    /** For one that must pass gossip on: with option_scid_alias, lnd may ignore its peer's updates of a channel. */
    LndProcess lndWithoutAliases(String name) throws IOException, SQLException {
        return lnd(name, "bolt", false, "");
    }

    /** @param backend bolt, sqlite or postgres; with "-native" behind it, graph and invoices are in native SQL */
    LndProcess lnd(String name, String backend) throws IOException, SQLException {
        return lnd(name, backend, true, "");
    }

    /** An lnd that is a watchtower on this port. */
    LndProcess tower(String name, int port) throws IOException, SQLException {
        return lnd(name, "bolt", true, "[watchtower]\nwatchtower.active=true\nwatchtower.listen=127.0.0.1:" + port);
    }

    private LndProcess lnd(String name, String backend, boolean scidAlias, String more)
            throws IOException, SQLException {
        String kind = backend.replace("-native", "");
        String dsn = !kind.equals("postgres") ? "" : "[postgres]\ndb.postgres.dsn=postgres://postgres:postgres@"
                + newDatabase(name, "postgres") + "?sslmode=disable";
        return add(new LndProcess(folder.resolve(name), """
                [Bitcoind]
                bitcoind.rpchost=%s
                bitcoind.rpccookie=%s
                bitcoind.zmqpubrawblock=%s
                bitcoind.zmqpubrawtx=%s

                [fee]
                fee.url=http://%s/

                [protocol]
                protocol.option-scid-alias=%s

                [db]
                db.backend=%s
                db.use-native-sql=%s

                %s
                """.formatted(bitcoind.rpcUrl().getAuthority(), bitcoind.cookieFile(), zmqBlocks, bitcoind.zmq(),
                NodeFile.text(fees.getAddress()), scidAlias, kind, backend.endsWith("-native"), dsn) + more));
    }

    ClnProcess cln(String name) throws IOException {
        return add(new ClnProcess(folder.resolve(name), List.of("--force-feerates=" + FEERATE_PER_KW,
                "--bitcoin-datadir=" + folder.resolve("bitcoind"), "--bitcoin-rpcconnect=127.0.0.1",
                "--bitcoin-rpcport=" + bitcoind.rpcUrl().getPort())));
    }

    /** It keeps its funds in a wallet of bitcoind, which must be Bitcoin Core 32 or later. */
    EclairProcess eclair(String name) throws IOException {
        chain.call("createwallet", name);
        return add(new EclairProcess(folder.resolve(name), """
                host = "127.0.0.1", rpcport = %d, auth = safecookie, cookie = %s, wallet = %s
                zmqblock = "%4$s", zmqtx = "%4$s"
                """.formatted(bitcoind.rpcUrl().getPort(), HubProcess.quoted(bitcoind.cookieFile()), name,
                bitcoind.zmq())));
    }

    /** Its wallet is funded with the next block. */
    private <T extends PeerProcess> T add(T peer) throws IOException {
        peers.add(keep(peer));
        peer.start();
        System.out.println(peer + " is " + peer.api().version());
        chain.pay(peer.api().newAddress(), UTXOS, UTXO_SAT);
        return peer;
    }

    /** New data folders and an empty database, for the hub that is to take this lnd's place. */
    ImportedHub hub(LndProcess lnd, int processes) throws IOException, SQLException {
        return hub(lnd, processes, Optional.empty(), LocalCluster.Settings.PATIENT);
    }

    /** The same for a hub that is a new node. */
    ImportedHub hub(int processes) throws IOException, SQLException {
        return hub(null, processes);
    }

    /** @see ImportedHub#init */
    ImportedHub hub(LndProcess lnd, int processes, Optional<String> seed, String settings)
            throws IOException, SQLException {
        String name = "data" + (hubs.size() + 1);
        ImportedHub hub = keep(new ImportedHub(folder.resolve(name), lnd, processes));
        hubs.add(hub);
        hub.init("jdbc:postgresql://" + newDatabase(name, "hub"), seed, """
                hub.chain { rpc-url = "%s", cookie-file = %s, zmq-block = "%3$s", zmq-tx = "%3$s" }
                hub.chain.feerate-floor-per-kw = %4$d
                %5$s
                """.formatted(bitcoind.rpcUrl(), HubProcess.quoted(bitcoind.cookieFile()), bitcoind.zmq(),
                FEERATE_PER_KW, settings));
        return hub;
    }

    // --- the chain ---

    /** Mines, and waits until all that run have seen it. */
    void mine(int blocks) {
        chain.mine(blocks);
        int height = chain.height();
        peers.stream().filter(PeerProcess::runs)
                .forEach(peer -> await(peer + " to see block " + height, () -> peer.hasSeen(height)));
        hubs.stream().filter(ImportedHub::runs)
                .forEach(hub -> await("the hub to see block " + height, () -> hub.hasSeen(height)));
    }

    /** So few blocks at a time that deadlines can be kept. @param state the text of a failure */
    void mineUntil(BooleanSupplier condition, Supplier<String> state) {
        int end = chain.height() + MAX_BLOCKS;
        do {
            assertThat(chain.height()).as(state).isLessThan(end);
            mine(STEP_BLOCKS);
        } while (!Await.holds("what the last blocks led to", PAUSE, condition));
    }

    /** Until the transaction is in the mempool. */
    void awaitSpend(String funding) {
        await("a transaction that spends " + funding, () -> !chain.isUnspent(funding));
    }

    // --- channels ---

    /** Connects the two, and confirms what is then opened. @return its funding output */
    String open(PeerProcess opener, PeerProcess other, Supplier<String> opening) {
        mine(1);
        if (!opener.api().isConnected(other.nodeId())) {
            opener.api().connect(other.nodeId(), other.address);
        }
        await(opener + " and " + other + " to be connected", () -> opener.api().isConnected(other.nodeId())
                && other.api().isConnected(opener.nodeId()));
        String funding = opening.get();
        await("the funding transaction", () -> chain.isUnspent(funding));
        // In two steps: with option_scid_alias, lnd may miss the peer's update if six blocks come at once.
        mine(3);
        await(funding + " to be usable", () -> isUsable(opener, other, funding) && isUsable(other, opener, funding));
        mine(3);
        return funding;
    }

    /** A channel of the hub. */
    void confirm(String funding, BooleanSupplier usable) {
        await("the funding transaction", () -> chain.isUnspent(funding));
        mine(TestNetwork.DEPTH);
        await(funding + " to be usable", usable);
    }

    private static boolean isUsable(PeerProcess node, PeerProcess other, String funding) {
        return node.api().channel(other.nodeId(), funding).map(LivePeer.PeerChannel::usable).orElse(false);
    }

    /** @param list an answer with "channels". @return the missing node if that is not among them */
    static JsonNode channel(JsonNode list, String funding) {
        return list.path("channels").valueStream()
                .filter(channel -> channel.path("channel_point").asText().equals(funding)).findFirst()
                .orElse(MissingNode.getInstance());
    }

    static void requirePaid(PeerProcess payer, String payment) {
        assertThat(payer.outcome(payment)).as(() -> payer + ": " + payer.api().paymentText(payment))
                .isEqualTo(Purse.PaymentState.SUCCEEDED);
    }

    /** Ends everything, the latest first. */
    @Override
    public void close() throws Exception {
        if (!started.isEmpty()) {
            try (AutoCloseable _ = this) {
                started.pop().close();
            }
        }
    }
}
