package lnhub.node;

import akka.actor.typed.ActorRef;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import lnhub.actors.chain.Block;
import lnhub.actors.chain.Published;
import lnhub.actors.messages.PeerCommand;
import lnhub.node.bitcoind.BitcoindChain;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.RealBitcoind;
import lnhub.node.command.Hub;
import lnhub.node.config.NodeConfig;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.sandbox.chain.RegtestServer;
import lnhub.node.sandbox.demo.RpcChain;
import lnhub.node.sandbox.processes.BitcoindProcess;
import lnhub.node.sandbox.processes.SignerProcesses;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import org.bitcoinj.base.BitcoinNetwork;
import org.bitcoinj.base.SegwitAddress;

/** Real nodes on a private chain, and what their operators do: start, connect, open channels, mine. */
final class TestNetwork implements AutoCloseable {
    /** Enough for a channel to be usable and to be announced. */
    static final int DEPTH = 6;
    private static final int COINBASE_MATURITY = 100;
    /** Pays to the hash of nothing that anybody knows: rewards that no node is to get. */
    private static final String NOBODY =
            SegwitAddress.fromHash(BitcoinNetwork.REGTEST, new byte[20]).toBech32();

    private final Path folder;
    private final RpcChain miner;
    private final BitcoindChain chain;
    private final Optional<RegtestChain> embedded;
    private final List<HubNode> nodes = new ArrayList<>();

    /** On the embedded chain. */
    TestNetwork(Path folder) throws IOException {
        this(folder, RegtestChain.inMemory(Clock.systemUTC()));
    }

    TestNetwork(Path folder, RegtestChain regtest) throws IOException {
        this(folder, served(regtest, folder), Optional.of(regtest));
    }

    private TestNetwork(Path folder, RpcChain miner, Optional<RegtestChain> embedded) {
        this.folder = folder;
        this.embedded = embedded;
        this.miner = miner;
        this.chain = new BitcoindChain(BitcoindConfig.of(miner.rpcUrl(),
                BitcoindConfig.Credentials.cookie(miner.cookieFile()), BitcoinNetwork.REGTEST));
    }

    /** On a real bitcoind, with its news over ZMQ. */
    static TestNetwork onBitcoind(Path folder, Path binary) throws IOException {
        BitcoindProcess bitcoind = BitcoindProcess.start(binary, folder.resolve("bitcoind"), List.of());
        return new TestNetwork(folder, new RpcChain(bitcoind.rpcUrl(), bitcoind.cookieFile(),
                Optional.of(bitcoind.zmq()), bitcoind::close), Optional.empty());
    }

    /** On one that the caller closes, which is polled. */
    static TestNetwork on(RealBitcoind bitcoind, Path folder) {
        return new TestNetwork(folder, new RpcChain(bitcoind.config().uri(), bitcoind.cookieFile(), Optional.empty(),
                () -> { }), Optional.empty());
    }

    private static RpcChain served(RegtestChain regtest, Path folder) throws IOException {
        Path cookie = folder.resolve("cookie");
        RegtestServer server = RegtestServer.start(regtest, 0, cookie);
        return new RpcChain(server.uri(), cookie, Optional.empty(), () -> {
            server.close();
            regtest.close();
        });
    }

    /** Where a node of this name keeps its data. */
    Path folder(String alias) {
        return folder.resolve(alias);
    }

    /** Writes a node's settings: the defaults but for name, places and ports. @param more settings under hub */
    Path configure(String alias, String more) {
        try {
            Files.createDirectories(folder(alias));
            return Files.writeString(folder(alias).resolve("node.conf"), """
                    hub {
                      network = regtest
                      alias = %s
                      data-folder = "%s"
                      listen { host = "127.0.0.1", port = 0 }
                      rpc { host = "127.0.0.1", port = 0 }
                      rest.port = 0
                      %s
                      %s
                    }
                    """.formatted(alias, folder(alias), miner.settings(), more));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Where a node finds the chain, as settings under hub. */
    String chainSettings() {
        return miner.settings();
    }

    /** A validating signer on this chain, in a process that the caller ends. */
    SignerProcesses signer() throws IOException {
        return SignerProcesses.start(Hub.class, folder, new SignerProcesses.Settings(miner.rpcUrl(),
                miner.cookieFile(), "", NodeProcess.SMALL), Optional.empty());
    }

    HubNode start(String alias) {
        return start(configure(alias, ""));
    }

    HubNode start(Path config) {
        HubNode node = Await.get(HubNode.start(NodeConfig.read(config)));
        nodes.add(node);
        return node;
    }

    void stop(HubNode node) {
        nodes.remove(node);
        Await.get(node.stop());
    }

    // --- the chain ---

    /** What the embedded chain's mempool asks for from now on, as if it were full of what pays so much. */
    void mempoolMinimum(long satPerKvb) {
        embedded.orElseThrow().mempoolMinimum(satPerKvb);
    }

    int height() {
        return Await.get(chain.tip()).height();
    }

    void mine(int blocks) {
        mine(blocks, NOBODY);
    }

    /** Every node knows the blocks when this returns. */
    private void mine(int blocks, String address) {
        try {
            miner.mine(blocks, address);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        int height = height();
        Await.until("all nodes to know block " + height, () -> nodes.stream()
                .allMatch(node -> node.assembly().view().height() >= height));
    }

    /** Mines so many rewards for an address: they ripen with those of whoever is funded next. */
    void reward(String address, int coins) {
        mine(coins, address);
    }

    /** For what only a real bitcoind can be asked. The caller closes it. */
    LiveChain bitcoind() throws IOException {
        return new LiveChain(miner.rpcUrl(), Files.readString(miner.cookieFile()).strip());
    }

    /** Hands over a transaction, which must be accepted. */
    void publish(Bytes transaction) {
        Published answer = Await.get(chain.publish(transaction));
        if (!(answer instanceof Published.Accepted)) {
            throw new AssertionError("the chain did not accept the transaction: " + answer);
        }
    }

    /** Where in the chain an output is. */
    ShortChannelId place(OutPoint output) {
        for (int height = height(); height >= 0; height--) {
            List<ChainTransaction> transactions = block(height).transactions();
            for (int i = 0; i < transactions.size(); i++) {
                if (transactions.get(i).txid().equals(output.txid())) {
                    return ShortChannelId.of(height, i, output.index());
                }
            }
        }
        throw new AssertionError(output + " is in no block");
    }

    /** The block of that height. */
    Block block(int height) {
        return Await.get(chain.block(height)).orElseThrow();
    }

    /** Mines so many rewards for a node, until it can spend them. */
    void fund(HubNode node, int coins) {
        fund(List.of(node), coins);
    }

    /** Together, since every node reads the hundred blocks in which rewards ripen. */
    void fund(List<HubNode> funded, int coins) {
        mineRewards(funded, coins);
        funded.forEach(node -> awaitCoins(node, coins));
    }

    /** For a node whose sweeper may spend a coin as soon as it is mature. */
    void mineRewards(List<HubNode> funded, int coins) {
        for (int i = 0; i < coins; i++) {
            funded.forEach(node -> mine(1, Await.get(node.assembly().wallet().newAddress())));
        }
        mine(COINBASE_MATURITY);
    }

    private static void awaitCoins(HubNode node, int coins) {
        Await.until("the wallet to see " + coins + " coins", () ->
                Await.get(node.assembly().wallet().utxos()).stream()
                        .filter(coin -> coin.output().confirmations() >= COINBASE_MATURITY).count() >= coins
                        && Await.get(node.assembly().wallet().balance()).confirmedSat() > 0);
    }

    /** Whether nobody has spent the output, be it in a block or in the mempool. */
    boolean isUnspent(OutPoint output) {
        return Await.get(chain.spendableOutput(output)).isPresent();
    }

    // --- peers and channels ---

    void connect(HubNode from, PublicKey to, InetSocketAddress address) {
        PeerCommand.Answer answer = this.<PeerCommand.Answer>ask(from, to, replyTo -> new PeerCommand.Connect(
                new PeerCommand.Address(address.getHostString(), address.getPort()), replyTo));
        if (answer instanceof PeerCommand.Answer.Failure failure) {
            throw new AssertionError("no connection to " + to + ": " + failure.reason());
        }
    }

    void awaitConnected(HubNode node, PublicKey peer) {
        Await.until("the connection with " + peer, () ->
                this.<PeerCommand.Status>ask(node, peer, PeerCommand.Query::new).connected());
    }

    /** Opens a channel; its funding transaction is in the mempool. */
    OutPoint open(HubNode from, PublicKey to, long capacitySat, long pushMsat) {
        Effect.Outcome outcome = this.<Effect.Outcome>ask(from, to, replyTo -> new PeerCommand.Open(capacitySat,
                pushMsat, true, true, Optional.empty(), replyTo));
        if (!(outcome instanceof Effect.Outcome.FundingPublished published)) {
            throw new AssertionError("no channel: " + outcome);
        }
        Await.until("the funding transaction", () -> isUnspent(published.funding()));
        return published.funding();
    }

    private <T> T ask(HubNode node, PublicKey peer, Function<ActorRef<T>, PeerCommand> message) {
        return Await.get(node.assembly().actors().entities().peer(peer)
                .ask(message::apply, Await.LIMIT));
    }

    static long usableChannels(HubNode node) {
        return node.assembly().actors().directory().all().stream().filter(channel -> channel.usable()).count();
    }

    void awaitUsable(HubNode node, int channels) {
        Await.until(channels + " usable channels", () -> usableChannels(node) == channels);
        if (channels > 0) {
            // After a start a node refuses every HTLC until the chain has said that it has no newer block.
            Await.until("the chain to be heard", () -> node.assembly().view().heard().isAfter(Instant.EPOCH));
        }
    }

    @Override
    public void close() {
        for (HubNode node : List.copyOf(nodes)) {
            stop(node);
        }
        chain.close();
        try {
            miner.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
