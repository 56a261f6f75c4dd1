package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import lnhub.node.sandbox.tower.SimulatedTower;
import lnhub.node.transport.SocksServer;
import lnhub.ops.command.NodeClient;
import lnhub.ops.hubrpc.MetricsRequest;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.tower.JusticeBlob;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A whole hub and simulated towers. {@link InteropTowerIT} has a real one, and a breach. */
@Tag("ci")
@Timeout(600)
class WatchtowerIT {
    private static final long CAPACITY_SAT = 2_000_000;
    /** A payment makes the peer revoke two states. */
    private static final int STATES_PER_PAYMENT = 2;

    @TempDir
    private Path folder;
    private TestNetwork network;
    private SimulatedTower tower;
    private HubNode alice;
    private HubNode hub;
    private OutPoint funding;

    @BeforeEach
    void start() throws IOException {
        network = new TestNetwork(folder);
        tower = new SimulatedTower(TestPeer.CHAIN, SimulatedTower.Behaviour.ACCEPTS);
    }

    @AfterEach
    void stop() {
        network.close();
        tower.close();
    }

    private void open(String settings) {
        alice = network.start("alice");
        hub = network.start(network.configure("hub", "channel.buried-depth = 3\n" + settings));
        network.fund(alice, 1);
        network.connect(alice, hub.nodeId(), hub.lightningAddress());
        funding = network.open(alice, hub.nodeId(), CAPACITY_SAT, CAPACITY_SAT * 500);
        network.mine(TestNetwork.DEPTH);
        network.awaitUsable(hub, 1);
        network.awaitUsable(alice, 1);
    }

    /** Alice pays the hub. @return the hint of the commitment that she had before */
    private Bytes pay() {
        Live before = Balances.live(hub).iterator().next();
        Commitments.Remote remote = before.funded().commitments().remote();
        Bytes32 txid = CommitmentTransactions.remote(before.funded().commitments(), remote.point(), remote.number(),
                View.REMOTE).txid();
        TestPayments.requirePaid(alice, hub, 10_000_000, List.of());
        Await.until("rest", () -> Balances.of(alice).atRest() && Balances.of(hub).atRest());
        return JusticeBlob.hintOf(txid);
    }

    private JsonNode ask(String line) {
        return new Cli(hub).ask("wtclient " + line);
    }

    private void awaitStats(int sent, int pending, int dropped) {
        Await.until(sent + " sent, " + pending + " pending and " + dropped + " dropped states", () -> {
            JsonNode stats = ask("stats");
            return stats.path("num_backups").asInt() == sent && stats.path("num_pending_backups").asInt() == pending
                    && stats.path("num_failed_backups").asInt() == dropped;
        });
    }

    @Test
    void anOperatorAddsATowerSeesItsStatesAndRemovesIt() {
        open("");
        Cli cli = new Cli(hub);
        String key = tower.address().nodeId().toHex();
        Bytes before = pay();
        ask("add " + tower.uri());
        Bytes revoked = pay();

        awaitStats(STATES_PER_PAYMENT, 0, 0);
        assertThat(tower.hints()).contains(revoked).doesNotContain(before);
        assertThat(ask("tower " + key + " --include_sessions").at("/session_info/0/sessions/0/num_backups").asInt())
                .isEqualTo(STATES_PER_PAYMENT);
        assertThat(ask("policy").path("sweep_sat_per_vbyte").asInt()).isEqualTo(10);
        assertThat(cli.ask("listchannels").at("/channels/0/watchtower_eligible").asBoolean()).isTrue();
        Map.of("add " + key, "PUBKEY@HOST", "add " + key + "@" + "a".repeat(56) + ".onion", "onion address",
                "remove " + tower.uri(), "last address", "tower " + alice.nodeId().toHex(), "tower not found")
                .forEach((line, error) -> assertThat(cli.run("wtclient " + line).err()).contains(error));

        String port = ":" + tower.address().port();
        ask("add " + key + "@LOCALHOST" + port);
        ask("add " + key + "@LocalHost" + port);
        assertThat(ask("tower " + key).path("addresses")).hasSize(2);
        ask("remove " + key + "@localhost" + port);
        assertThat(ask("tower " + key).path("addresses")).hasSize(1);

        ask("remove " + key);
        assertThat(ask("towers").at("/towers/0/session_info/0/active_session_candidate").asBoolean(true)).isFalse();
        Bytes unwatched = pay();
        ask("add " + tower.uri());
        pay();
        awaitStats(2 * STATES_PER_PAYMENT, 0, 0);
        assertThat(tower.hints()).doesNotContain(unwatched);
    }

    @ParameterizedTest
    @Tag("proof")
    @EnumSource(value = SimulatedTower.Behaviour.class, names = "ACCEPTS", mode = EnumSource.Mode.EXCLUDE)
    void afterATowerThatFailsTheNextIsUsedAndThenTheFirstAgain(SimulatedTower.Behaviour fault) {
        tower.behave(fault);
        try (SimulatedTower next = new SimulatedTower(TestPeer.CHAIN, SimulatedTower.Behaviour.ACCEPTS)) {
            open("watchtowers.towers = [\"%s\", \"%s\"]".formatted(tower.uri(), next.uri()));
            Bytes revoked = pay();
            awaitStats(STATES_PER_PAYMENT, 0, 0);
            assertThat(next.hints()).contains(revoked);
        }
        tower.behave(SimulatedTower.Behaviour.ACCEPTS);
        Bytes later = pay();
        awaitStats(2 * STATES_PER_PAYMENT, 0, 0);
        assertThat(tower.hints()).contains(later);
        assertThat(tower.sessions()).as("its session goes on where the tower is").isEqualTo(1);
    }

    @Test
    @Tag("proof")
    void aFullBacklogKeepsTheStatesInWhichThePeerHadMost() {
        tower.behave(SimulatedTower.Behaviour.REFUSES);
        open("watchtowers { towers = [\"%s\"], max-backlog = 2 }".formatted(tower.uri()));
        Bytes richest = pay();
        pay();
        Bytes poorest = pay();
        awaitStats(0, 2, 4);
        try (NodeClient client = hub.client()) {
            Await.until("the metric", () -> client.hub().metrics(MetricsRequest.getDefaultInstance()).getText().lines()
                    .anyMatch(line -> line.matches("hub_watchtower_\\w*dropped\\S* 4(\\.0)?")));
        }

        tower.behave(SimulatedTower.Behaviour.ACCEPTS);
        awaitStats(2, 0, 4);
        assertThat(tower.hints()).contains(richest).doesNotContain(poorest);
    }

    @Test
    @Tag("proof")
    void throughTorOnlySessionsThatAreUsedUpAreDeletedAfterTheClose() throws Exception {
        try (SocksServer socks = new SocksServer()) {
            String onion = SocksServer.newOnion();
            socks.route(onion, tower.address().port());
            open("""
                    tor { socks = "127.0.0.1:%d", skip-proxy-for-clearnet-targets = true }
                    watchtowers { towers = ["%s@%s"], max-updates = 3 }
                    """.formatted(socks.address().getPort(), tower.address().nodeId().toHex(), onion));
            pay();
            pay();
            awaitStats(4, 0, 0);
            assertThat(tower.sessions()).isEqualTo(2);
            assertThat(socks.requests()).containsOnly("name " + onion + ":9911");

            try (Operator operator = new Operator(hub.client())) {
                operator.close(funding, false);
            }
            network.mine(TestNetwork.DEPTH);
            Await.until("a session to be deleted", () -> tower.sessions() == 1);
            assertThat(tower.hints()).hasSize(1);
        }
    }

    @Test
    @Tag("proof")
    void statesSurviveAKill() throws Exception {
        tower.behave(SimulatedTower.Behaviour.REFUSES);
        try (OnChainNetwork net = new OnChainNetwork(new TestNetwork(Files.createDirectory(folder.resolve("killed"))));
                TestPeer peer = new TestPeer(8, net.network::height)) {
            Cli.json("add", Cli.run(net.hubFile().grpc(), net.hubFile().folder(), "wtclient add " + tower.uri()));
            OutPoint channel = net.openTo(peer);
            Bytes old = peer.channel().signedCommitment();
            net.payHeld(peer, channel);
            Await.until("the hub to have the revocation", () -> net.hub().channel(channel).getPendingHtlcsList()
                    .stream().anyMatch(htlc -> htlc.getLockedIn()));
            net.killHub();

            tower.behave(SimulatedTower.Behaviour.ACCEPTS);
            net.restartHub();
            Await.until("the state", () -> tower.hints()
                    .contains(JusticeBlob.hintOf(ChainTransaction.parse(old).txid())));
        }
    }
}
