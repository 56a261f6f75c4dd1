package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import lnhub.node.config.SignerProcessConfig;
import lnhub.node.signer.store.Lease;
import lnhub.node.signer.store.SignerStore;
import lnhub.protocol.signer.rules.Row;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node with an open channel hands over to a signer, goes back, and does so again. */
@Tag("proof")
@Timeout(1_800)
class SignerAdoptionIT {

    private static final long CAPACITY_SAT = 2_000_000;
    private static final long AMOUNT_SAT = 10_000;
    private static final String SETTINGS = "channel.buried-depth = 3\n";

    @TempDir
    private Path folder;
    private TestNetwork network;
    private HubNode hub;
    private HubNode alice;
    private OutPoint funding;

    @BeforeEach
    void startChain() throws IOException {
        network = new TestNetwork(folder);
    }

    @AfterEach
    void stop() {
        network.close();
    }

    private void open(Path settings) {
        hub = network.start(settings);
        alice = network.start(network.configure("alice", SETTINGS));
        network.fund(hub, 2);
        network.connect(hub, alice.nodeId(), alice.lightningAddress());
        funding = network.open(hub, alice.nodeId(), CAPACITY_SAT, CAPACITY_SAT * 500);
        network.mine(TestNetwork.DEPTH);
        payBothWays();
    }

    private void payBothWays() {
        network.awaitUsable(hub, 1);
        network.awaitUsable(alice, 1);
        TestPayments.requirePaid(hub, alice, AMOUNT_SAT * 1000, List.of());
        TestPayments.requirePaid(alice, hub, AMOUNT_SAT * 1000, List.of());
        Await.until("rest", () -> Balances.of(hub).atRest() && Balances.of(alice).atRest());
    }

    private Path ofHub(String file) {
        return network.folder("hub").resolve(file);
    }

    private void assertRefused(Cli.Result result, String error) {
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.err()).contains(error);
        assertThat(ofHub("seed.txt")).exists();
        assertThat(ofHub("node.conf")).content().doesNotContain("signer.address");
    }

    @Test
    void aNodeAdoptsGoesBackAdoptsAgainAndCloses() throws Exception {
        try (SignerOperator first = new SignerOperator(network, "first");
                SignerOperator second = new SignerOperator(network, "second")) {
            Path settings = network.configure("hub", SETTINGS);
            open(settings);
            assertRefused(first.adopt(settings, ""), "in use by another process");
            network.stop(hub);

            assertThat(SignerOperator.succeed(first.adopt(settings, ""))).contains("adopted 1 channels", "stale");
            // As if it had been killed before its last step.
            Files.copy(first.folder().path().resolve("seed.txt"), ofHub("seed.txt"));
            SignerOperator.succeed(first.adopt(settings, ""));
            assertThat(ofHub("seed.txt")).doesNotExist();
            assertThat(SignerOperator.succeed(first.adopt(settings, ""))).contains("has a signer already");
            assertThat(Files.readAllLines(settings)).filteredOn(line -> line.contains("signer.address")).hasSize(1);
            first.start();
            hub = network.start(settings);
            payBothWays();
            assertThat(first.status().at("/budget/used_sat").asLong()).isEqualTo(AMOUNT_SAT);
            network.stop(hub);
            first.stop();

            Files.copy(first.folder().path().resolve("seed.txt"), ofHub("seed.txt"));
            hub = network.start(network.configure("hub", SETTINGS));
            payBothWays();
            network.stop(hub);

            assertRefused(first.adopt(settings, ""), "could sign a revoked commitment");
            SignerOperator.succeed(second.adopt(settings, ""));
            second.start();
            hub = network.start(settings);
            payBothWays();
            try (Operator operator = new Operator(hub.client())) {
                long beforeSat = operator.totalSat();
                operator.close(funding, false);
                second.mine(TestNetwork.DEPTH);
                Await.until("the close to pay the wallet", () -> operator.closed(funding).isPresent()
                        && operator.totalSat() > beforeSat + CAPACITY_SAT / 2 - AMOUNT_SAT);
            }
            assertThat(second.status().path("refusals")).isEmpty();
            assertThat(second.status().at("/budget/used_sat").asLong()).isEqualTo(AMOUNT_SAT);
        }
    }

    @Test
    void onPostgresqlItWaitsForEveryProcessAndEverySplice() throws Exception {
        try (EmbeddedPostgres postgres = DurablePostgres.start(folder.resolve("postgres"));
                SignerOperator signer = new SignerOperator(network, "signer")) {
            try (Connection connection = postgres.getPostgresDatabase().getConnection();
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE ROLE signer LOGIN");
                statement.execute("CREATE DATABASE signer OWNER signer");
            }
            String database = " --signer-jdbc jdbc:postgresql://127.0.0.1:" + postgres.getPort() + "/signer";
            Path settings = network.configure("hub", SETTINGS + DurablePostgres.journal(postgres));
            open(settings);
            Path other = network.configure("other", DurablePostgres.journal(postgres));
            for (String file : List.of("seed.txt", "epoch")) {
                Files.copy(ofHub(file), other.resolveSibling(file));
            }
            assertRefused(signer.adopt(other, database), "a process of the node runs");

            new Cli(hub).ask("splice in --json --amt 500000 --sat_per_vbyte 2 --chan_point " + Balances.name(funding));
            network.stop(hub);
            assertRefused(signer.adopt(settings, database), "it has a splice that is not buried");
            hub = network.start(settings);
            network.awaitUsable(hub, 1);
            Await.until("the splice to be buried", () -> {
                network.mine(1);
                return Balances.live(hub).iterator().next().funded().splices().pending().isEmpty();
            });
            network.stop(hub);

            String epoch = Files.readString(ofHub("epoch"));
            Files.writeString(ofHub("epoch"), "1000000");
            assertRefused(signer.adopt(settings, database), "lacks what this node had written");
            Files.writeString(ofHub("epoch"), epoch);

            SignerOperator.succeed(signer.adopt(settings, database));
            signer.start();
            hub = network.start(settings);
            payBothWays();
            assertThat(signer.status().path("refusals")).isEmpty();
            network.stop(hub);
        }
    }

    @Test
    void theKeysOfAClosedChannelAreNeverUsedAgain() throws Exception {
        Path settings = network.configure("hub", SETTINGS);
        open(settings);
        ChannelRef ref = Balances.live(hub).iterator().next().funded().params().ref();
        try (Operator operator = new Operator(hub.client())) {
            operator.close(funding, false);
            network.mine(TestNetwork.DEPTH);
            Await.until("the channel to end", () -> operator.closed(funding).isPresent());
        }
        network.stop(hub);

        SignerOperator signer = new SignerOperator(network, "signer");
        SignerOperator.succeed(signer.adopt(settings, ""));

        try (SignerStore store = new SignerStore(SignerProcessConfig.read(signer.folder().settings()).database(),
                hub.nodeId(), "regtest", new Lease(System::nanoTime))) {
            assertThat(store.peek()).contains(new Row.Forgotten(ref))
                    .anyMatch(row -> row instanceof Row.WalletIndexes used && used.external() >= 2);
        }
    }
}
