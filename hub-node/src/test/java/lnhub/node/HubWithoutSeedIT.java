package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import lnhub.node.command.Hub;
import lnhub.node.sandbox.processes.HubProcess;
import lnhub.node.sandbox.processes.SignerProcesses;
import lnhub.node.sandbox.tower.SimulatedTower;
import lnhub.node.seed.Passphrase;
import lnhub.node.seed.SeedFile;
import lnhub.ops.command.NodeClient;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.ChannelClosings;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.signer.NodeKeys;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wallet.Branch;
import org.bitcoinj.base.BitcoinNetwork;
import org.bitcoinj.crypto.DeterministicKey;
import org.bitcoinj.crypto.HDKeyDerivation;
import org.bitcoinj.crypto.MnemonicCode;
import org.bitcoinj.crypto.MnemonicException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** What a hub with a validating signer does not have, and what it does while the signer is away. */
@Tag("proof")
@Timeout(900)
class HubWithoutSeedIT {
    private static final long CAPACITY_SAT = 2_000_000;
    private static final String SETTINGS = "channel { buried-depth = 3, to-self-delay = 144 }\n";
    /** Of each branch of the wallet: more than these tests use. */
    private static final int WALLET_KEYS = 20;
    /** The hub has these two, so they show that the search can read a heap dump and the database. */
    private static final String NODE_KEY = "node key";
    private static final String FUNDING_PUBKEY = "funding_pubkey";
    private static final String WORDS = "words";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;
    private TestNetwork network;
    private HubNode alice;

    @BeforeEach
    void start() throws IOException {
        network = new TestNetwork(folder);
        alice = network.start(network.configure("alice", SETTINGS));
    }

    @AfterEach
    void stop() {
        network.close();
    }

    @Test
    void noKeyOfAChannelOrTheWalletIsInItsFolderDatabaseOrHeap() throws Exception {
        try (SignerProcesses signer = network.signer()) {
            Found found = afterTheLifeOfAChannel(signer.equip(network.folder("hub")), signer.seed());

            assertThat(found.inFolder()).containsExactly(FUNDING_PUBKEY);
            assertThat(found.inHeap()).containsExactlyInAnyOrder(NODE_KEY, FUNDING_PUBKEY);
        }
    }

    @Test
    void theSameSearchFindsThemWithoutASigner() throws Exception {
        SeedFile seed = SeedFile.generate(new SecureRandom());
        seed.write(Files.createDirectories(network.folder("hub")).resolve(SeedFile.NAME));

        Found found = afterTheLifeOfAChannel("", seed.open(Passphrase.of(Optional.empty())));

        assertThat(found.inFolder()).containsExactlyInAnyOrder(WORDS, FUNDING_PUBKEY);
        assertThat(found.inHeap()).contains("entropy", "root key", "channel master", "funding key", "revocation base",
                "payment base", "delayed base", "htlc base", "commitment seed", "segwit/0", "taproot/0");
    }

    @Test
    void itStartsAndAnswersWhileTheSignerIsAwayAndTowersGetTheirStatesLater() throws Exception {
        try (SignerProcesses signer = network.signer();
                SimulatedTower tower = new SimulatedTower(TestPeer.CHAIN, SimulatedTower.Behaviour.REFUSES)) {
            Path config = network.configure("hub", SETTINGS + signer.equip(network.folder("hub"))
                    + "\nwatchtowers.towers = [\"" + tower.uri() + "\"]");
            HubNode first = network.start(config);
            OutPoint funding = openAndPay(new Api(first.grpcAddress(), first.dataFolder()));
            Await.until("the backlog", () ->
                    new Cli(first).ask("wtclient stats").path("num_pending_backups").asInt() == 2);
            signer.processes().getFirst().kill();
            network.stop(first);
            tower.behave(SimulatedTower.Behaviour.ACCEPTS);

            HubNode hub = network.start(config);
            Cli cli = new Cli(hub);
            Await.until("the channel", () -> cli.run("listchannels").out().contains(Balances.name(funding)));
            assertThat(cli.ask("getinfo").path("identity_pubkey").asText()).isEqualTo(hub.nodeId().toHex());
            Await.until("the page", () -> Overview.of(hub).at("/all/channels").asInt() == 1);
            assertThat(cli.ask("wtclient stats").path("num_pending_backups").asInt()).isEqualTo(2);

            signer.supervise();
            Await.until("the tower to have the states", () -> tower.hints().size() == 2);
            try (Operator operator = new Operator(hub.client())) {
                operator.close(funding, true);
                network.mine(1);
                Await.until("the close", () -> operator.pending().getPendingForceClosingChannelsCount() == 1);
                signer.processes().getFirst().kill();
                assertThat(operator.pending().getTotalLimboBalance()).isGreaterThan(CAPACITY_SAT / 3);
            }
        }
    }

    private record Found(Set<String> inFolder, Set<String> inHeap) {
    }

    private record Api(InetSocketAddress address, Path folder) {
        JsonNode ask(String line) {
            return Cli.json(line, Cli.run(address, folder, line));
        }
    }

    /** The heap is dumped with its garbage, while the channel is open and after its close. */
    private Found afterTheLifeOfAChannel(String settings, NodeSeed seed) throws Exception {
        Path data = network.folder("hub");
        Path dumps = Files.createDirectory(folder.resolve("dumps"));
        try (HubProcess process = HubProcess.start(Hub.class,
                network.configure("hub", SETTINGS + settings), data, NodeProcess.SMALL)) {
            NodeFile file = process.await();
            OutPoint funding = openAndPay(new Api(file.grpc(), data));
            dumpHeap(process, dumps.resolve("open.hprof"));
            try (Operator operator = new Operator(file.client())) {
                operator.close(funding, false);
                network.mine(TestNetwork.DEPTH);
                Await.until("the close", () -> operator.closed(funding).isPresent());
            }
            dumpHeap(process, dumps.resolve("closed.hprof"));
            // An orderly end would compact the database.
            process.kill();
        }
        SecretSearch search = new SecretSearch();
        addSeed(search, seed);
        addChannel(search, new NodeKeys(seed, Optional.empty(), false).channelKeys(closedChannel(data)));
        return new Found(search.foundIn(data), search.foundIn(dumps));
    }

    private OutPoint openAndPay(Api hub) throws IOException {
        try (Operator operator = new Operator(NodeClient.of(hub.address(), hub.folder()))) {
            network.reward(operator.newAddress(), 2);
            network.fund(alice, 1);
            Await.until("the hub's coins", () -> operator.height() == network.height()
                    && operator.balance().getConfirmedBalance() > 0);
            hub.ask("connect " + new Cli(alice).uri());
            OutPoint funding = operator.open(alice.nodeId(), CAPACITY_SAT, CAPACITY_SAT / 2);
            Await.until("the funding", () -> network.isUnspent(funding));
            network.mine(TestNetwork.DEPTH);
            network.awaitUsable(alice, 1);
            Await.until("the channel", () -> operator.activeChannels() == 1);
            hub.ask("payinvoice " + new Cli(alice).invoice("--amt 10000"));
            Await.until("rest", () -> operator.channel(funding).getPendingHtlcsCount() == 0
                    && Balances.of(alice).atRest());
            return funding;
        }
    }

    private static void addSeed(SecretSearch search, NodeSeed seed) throws MnemonicException {
        List<String> words = seed.toMnemonic();
        search.add(NODE_KEY, seed.nodeKey().unsafeArray());
        search.add(WORDS, String.join(" ", words.subList(0, 6)).getBytes(StandardCharsets.US_ASCII));
        search.add("entropy", MnemonicCode.INSTANCE.toEntropy(words));
        search.add("BIP 39 seed", MnemonicCode.toSeed(words, ""));
        search.add("root key",
                HDKeyDerivation.createMasterPrivateKey(MnemonicCode.toSeed(words, "")).getPrivKeyBytes());
        search.add("channel master", seed.channelMaster().unsafeArray());
        Map.of("segwit", seed.walletAccount(false), "taproot", seed.taprootAccount(false)).forEach((name, account) -> {
            search.add(name, account.getPrivKeyBytes());
            search.add(name, account.serializePrivB58(BitcoinNetwork.TESTNET).getBytes(StandardCharsets.US_ASCII));
            for (Branch each : Branch.values()) {
                DeterministicKey branch = HDKeyDerivation.deriveChildKey(account, each.ordinal());
                search.add(name + "/" + each.ordinal(), branch.getPrivKeyBytes());
                IntStream.range(0, WALLET_KEYS).forEach(index -> search.add(name + "/" + each.ordinal() + "/" + index,
                        HDKeyDerivation.deriveChildKey(branch, index).getPrivKeyBytes()));
            }
        });
    }

    /** Read from a copy, so that the database stays as the hub has left it. */
    private ChannelRef closedChannel(Path data) throws IOException, SQLException {
        Path copy = Files.createDirectory(folder.resolve("copy"));
        Files.copy(data.resolve(DataFolder.JOURNAL), copy.resolve(DataFolder.JOURNAL));
        try (HikariDataSource tables = JournalConfig.dataSource(JournalConfig.h2(copy), 1)) {
            return new ChannelRef(Bytes32.fromHex(
                    new ChannelClosings(tables).ended("", "", 1).getFirst().entityId()));
        }
    }

    private static void addChannel(SecretSearch search, ChannelKeys keys) {
        search.add(FUNDING_PUBKEY, keys.funding().publicKey().unsafeArray());
        search.add("commitment seed", keys.commitmentSeed().unsafeArray());
        Map.of("funding key", keys.funding(), "revocation base", keys.revocationBase(), "payment base",
                keys.paymentBase(), "delayed base", keys.delayedBase(), "htlc base", keys.htlcBase())
                .forEach((name, key) -> search.add(name, key.unsafeArray()));
    }

    private static void dumpHeap(HubProcess process, Path dump) throws IOException, InterruptedException {
        Process jcmd = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                Long.toString(process.pid()), "GC.heap_dump", "-all",  dump.toString())
                .redirectErrorStream(true).start();
        assertThat(new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("Heap dump file created");
        assertThat(jcmd.waitFor()).isZero();
    }
}
