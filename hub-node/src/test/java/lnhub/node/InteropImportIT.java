package lnhub.node;

import static lnhub.node.ImportNetwork.STEP_BLOCKS;
import static lnhub.node.ImportNetwork.requirePaid;
import static lnhub.node.ImportedFunds.balanceSat;
import static lnhub.node.ImportedFunds.closedByPeers;
import static lnhub.node.ImportedHub.succeed;
import static lnhub.node.InteropNetwork.await;
import static lnhub.node.LndBeforeImport.requireRouted;
import static lnhub.node.LndBeforeImport.route;
import static lnhub.node.LndProcess.json;
import static lnhub.node.MovedChannel.openedByLnd;
import static lnhub.node.MovedChannel.openedByPeer;
import static lnhub.ops.lnrpc.CommitmentType.ANCHORS;
import static lnhub.ops.lnrpc.CommitmentType.STATIC_REMOTE_KEY;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A real lnd moves into a hub with its channels open, beside lnd and Core Lightning peers. The test starts and ends
 * all nodes itself, and leaves their folders and logs behind when it fails.
 *
 * <pre>
 * interop.lnd           lnd, built with the tags invoicesrpc, routerrpc and walletrpc
 * interop.lightningd    Core Lightning
 * interop.bitcoin-cli   which Core Lightning needs
 * interop.lnd.backends  of bolt (the default), sqlite, sqlite-native, postgres and postgres-native, with commas
 * </pre>
 *
 * <p>For SQL, lnd also needs the tags kvdb_sqlite and kvdb_postgres; "-native" adds db.use-native-sql. The undo runs on
 * each backend, and the move into a cluster on the first.
 */
@Tag("interop")
@Timeout(1800)
class InteropImportIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;
    private ImportNetwork network;
    private LndProcess lnd;
    private LndBeforeImport before;
    private ImportedHub hub;
    private ImportedFunds funds;

    @BeforeEach
    void start() throws Exception {
        System.out.println("the nodes are in " + folder);
        network = new ImportNetwork(folder);
        network.start();
    }

    @AfterEach
    void stop() throws Exception {
        network.close();
    }

    /**
     * <pre>
     *     erin -- alice (lnd) === mover === carol (Core Lightning)
     *                            /     \
     *           bob (lnd, private)     dave (Core Lightning)
     * </pre>
     */
    @Test
    void channelsMoveIntoAClusterAndPayAndCloseThere() throws Exception {
        startLnd(backends().findFirst().orElseThrow());
        LndProcess alice = network.lndWithoutAliases("alice");
        LndProcess bob = network.lnd("bob");
        LndProcess erin = network.lnd("erin");
        ClnProcess carol = network.cln("carol");
        ClnProcess dave = network.cln("dave");
        network.open(erin, alice, () -> erin.open(alice.nodeId(), ANCHORS));
        MovedChannel breachedStatic = openedByLnd(network, lnd, carol, STATIC_REMOTE_KEY);
        MovedChannel breachedAnchors = openedByPeer(network, lnd, dave, ANCHORS);
        MovedChannel forcedByHub = openedByLnd(network, lnd, alice, ANCHORS);
        MovedChannel forcedByLnd = openedByPeer(network, lnd, alice, STATIC_REMOTE_KEY);
        MovedChannel closedToLnd = openedByLnd(network, lnd, alice, STATIC_REMOTE_KEY,
                json().put("close_address", lnd.api().newAddress()));
        MovedChannel unannounced = openedByLnd(network, lnd, bob, ANCHORS,
                json().put("private", true).put("scid_alias", true));
        before.makeHistory(List.of(breachedStatic, breachedAnchors, forcedByHub, forcedByLnd, closedToLnd,
                unannounced));
        String carolsRevoked = before.revokedCommitment(breachedStatic, carol);
        String davesRevoked = before.revokedCommitment(breachedAnchors, dave);
        MovedChannel forcedByCln = openedByPeer(network, lnd, carol, ANCHORS);
        List<MovedChannel> channels = List.of(breachedStatic, breachedAnchors, forcedByHub, forcedByLnd,
                closedToLnd, unannounced, forcedByCln);
        before.makeHistory(channels);
        before.setPolicies(channels, erin);
        before.forward(erin, alice, carol);
        ObjectNode oldRoute = route(erin, alice, lnd, carol);
        String oldHint = bob.api().invoiceWithHint(7_000_000, lnd.nodeId(), unannounced.funding());
        List<JsonNode> utxos = before.utxosOfAllTypes();
        channels.forEach(channel -> channel.awaitHtlcsAtLnd(0));
        JsonNode listed = lnd.api().get("/v1/channels");
        Map<String, JsonNode> policies = before.policies(channels);

        use(network.hub(lnd, 2));
        requireRefused(hub.run(lnd.folder), "running");
        lnd.stop();
        requireCheckAgrees(listed);
        hub.moveIn(lnd.folder);
        requireLndRefuses();
        assertThat(startHub(channels)).isLessThan(Duration.ofMinutes(1));
        hub.awaitSettled();
        awaitActive(channels);

        requireSameNode(listed, policies);
        requireRouted(erin, oldRoute);
        requirePaid(erin, erin.api().pay(oldHint));
        channels.forEach(channel -> channel.payWith(hub));
        requireRefused(hub.undo(lnd.folder), hub.folder().toString());
        hub.stop();
        requireRefused(hub.undo(lnd.folder), "started");
        requireLndRefuses();
        assertThat(startHub(channels)).isLessThan(Duration.ofMinutes(1));
        hub.awaitSettled();
        awaitActive(channels);
        requirePaid(erin, erin.api().pay(bob.api().invoiceWithHint(8_000_000, lnd.nodeId(), unannounced.funding())));
        channels.forEach(channel -> channel.payWith(hub));
        hub.ask("updatechanpolicy --base_fee_msat 777 --fee_rate_ppm 7 --time_lock_delta 90 --chan_point "
                + forcedByCln.funding());
        await("erin to learn a new policy",
                () -> before.policy(erin, forcedByCln).path("fee_base_msat").asInt() == 777);

        funds.requireSwept(utxos);
        long dueSat = hub.onChainSat() + funds.balanceSat(unannounced);
        hub.ask("closechannel --chan_point " + unannounced.funding());
        funds.requireClosed(Map.of(unannounced, "COOPERATIVE_CLOSE"), dueSat);
        funds.closeToLndsWallet(closedToLnd);
        funds.forceCloseWithHtlcs(forcedByHub, "LOCAL_FORCE_CLOSE",
                () -> hub.ask("closechannel --force --chan_point " + forcedByHub.funding()));
        for (MovedChannel channel : List.of(forcedByLnd, forcedByCln)) {
            funds.forceCloseWithHtlcs(channel, "REMOTE_FORCE_CLOSE",
                    () -> channel.peer().forceClose(lnd.nodeId(), channel.funding()));
        }
        funds.breach(breachedAnchors, davesRevoked);
        funds.breach(breachedStatic, carolsRevoked);
        openAndPay(alice);
    }

    /** Three channels are closed while neither lnd nor the hub runs; the peers of the others are away at first. */
    @Test
    void anOldCopyPublishesNothingAndGetsItsBalancesFromThePeers() throws Exception {
        startLnd("bolt");
        LndProcess alice = network.lnd("alice");
        LndProcess bob = network.lnd("bob");
        ClnProcess carol = network.cln("carol");
        ClnProcess dave = network.cln("dave");
        List<MovedChannel> open = before.channelsOfBothTypes(alice, carol);
        MovedChannel closedAsCopied = openedByLnd(network, lnd, bob, ANCHORS);
        MovedChannel closedAhead = openedByPeer(network, lnd, dave, ANCHORS);
        ClnProcess frank = network.cln("frank");
        MovedChannel breached = openedByLnd(network, lnd, frank, ANCHORS);
        String revoked = before.revokedCommitment(breached, frank);
        List<MovedChannel> ahead = Stream.concat(open.stream(), Stream.of(closedAhead)).toList();
        List<MovedChannel> all = Stream.concat(ahead.stream(), Stream.of(closedAsCopied)).toList();
        all.forEach(channel -> channel.payWithLnd(5_000_000, 3_000_000));
        lnd.stop();
        Path copy = folder.resolve("old-copy");
        OwnNode.copy(lnd.folder, copy);
        lnd.start();
        ahead.forEach(channel -> channel.payWithLnd(10_000_000, 210_000_000));
        long closedSat = balanceSat(lnd.channel(closedAsCopied.funding()))
                + balanceSat(lnd.channel(closedAhead.funding())) + PeerProcess.CAPACITY_SAT;
        long openSat = open.stream().mapToLong(channel -> balanceSat(lnd.channel(channel.funding()))).sum();
        lnd.stop();
        alice.stop();
        carol.stop();

        frank.stop();
        network.chain().call("sendrawtransaction", revoked);
        forceCloseByPeer(closedAsCopied);
        use(network.hub(lnd, 1));
        requireRefused(hub.run(copy), "may be an old copy");
        hub.moveIn(copy, "--stopped-since");
        forceCloseByPeer(closedAhead);
        hub.start();
        funds.requireClosed(Map.of(closedAsCopied, "REMOTE_FORCE_CLOSE", closedAhead, "REMOTE_FORCE_CLOSE", breached,
                "BREACH_CLOSE"), closedSat);
        requireForceCloseRefused(open);
        hub.stop();
        hub.start();
        requireForceCloseRefused(open);
        network.mine(STEP_BLOCKS);
        assertThat(open).allMatch(channel -> network.chain().isUnspent(channel.funding()));

        long dueSat = hub.onChainSat() + openSat;
        alice.start();
        carol.start();
        funds.requireClosed(closedByPeers(open), dueSat);
    }

    static Stream<String> backends() {
        return Stream.of(System.getProperty("interop.lnd.backends", "bolt").split(","));
    }

    @ParameterizedTest
    @MethodSource("backends")
    void undoGivesTheNodeBackToLnd(String backend) throws Exception {
        startLnd(backend);
        LndProcess alice = network.lndWithoutAliases("alice");
        MovedChannel closed = openedByLnd(network, lnd, alice, ANCHORS);
        List<MovedChannel> channels = List.of(openedByPeer(network, lnd, alice, STATIC_REMOTE_KEY),
                openedByLnd(network, lnd, network.cln("carol"), ANCHORS));
        closed.payWithLnd(5_000_000, 3_000_000);
        lnd.api().close(alice.nodeId(), closed.funding());
        network.awaitSpend(closed.funding());
        network.mineUntil(() -> !ImportNetwork.channel(lnd.api().get("/v1/channels/closed"), closed.funding())
                .isMissingNode(), () -> "lnd has not closed " + closed);
        channels.forEach(channel -> channel.payWithLnd(5_000_000, 3_000_000));
        use(network.hub(lnd, 1));
        requireRefused(hub.run(lnd.folder), "running");
        lnd.stop();
        hub.moveIn(lnd.folder);
        requireLndRefuses();

        succeed(hub.undo(lnd.folder));
        lnd.start();
        channels.forEach(channel -> channel.payWithLnd(7_000_000, 2_000_000));
        before.setPolicies(channels, alice);
        JsonNode listed = lnd.api().get("/v1/channels");
        Map<String, JsonNode> policies = before.policies(channels);
        lnd.stop();

        requireCheckAgrees(listed);
        hub.moveIn(lnd.folder);
        requireLndRefuses();
        startHub(channels);
        requireSameNode(listed, policies);
        channels.forEach(channel -> channel.payWith(hub));
    }

    /** As ops/guide/backup.md has it under "Restore without a database". */
    @Test
    void theTwoSecretsAndTheBackupFileRestoreTheBalances() throws Exception {
        startLnd("bolt");
        List<MovedChannel> channels = before.channelsOfBothTypes(network.lnd("alice"), network.cln("carol"));
        channels.forEach(channel -> channel.payWithLnd(5_000_000, 3_000_000));
        lnd.stop();
        use(network.hub(lnd, 1));
        hub.moveIn(lnd.folder);
        startHub(channels);
        channels.forEach(channel -> channel.payWith(hub));
        long dueSat = channels.stream().mapToLong(funds::balanceSat).sum();
        hub.stop();
        Path backup = hub.folder().resolve("data/chain/bitcoin/regtest/channel.backup");

        use(network.hub(lnd, 1, Optional.of(Files.readString(hub.folder().resolve("seed.txt"))),
                "hub.journal.older-database = recover"));
        succeed(hub.key());
        hub.start();
        assertThat(hub.ask("getinfo").path("identity_pubkey").asText()).isEqualTo(lnd.nodeId().toHex());
        succeed(hub.tell("restorechanbackup --multi_file " + backup));
        funds.requireClosed(closedByPeers(channels), dueSat);
    }

    // --- the move ---

    private void startLnd(String backend) throws IOException, SQLException {
        lnd = network.lnd("mover", backend);
        before = new LndBeforeImport(network, lnd);
    }

    private void use(ImportedHub next) {
        hub = next;
        funds = new ImportedFunds(network, next);
    }

    private void forceCloseByPeer(MovedChannel channel) {
        channel.peer().forceClose(lnd.nodeId(), channel.funding());
        network.awaitSpend(channel.funding());
        network.mine(STEP_BLOCKS);
    }

    private static void requireRefused(Cli.Result result, String cause) {
        assertThat(result.status()).as("%s", result).isOne();
        assertThat(result.err()).contains(cause);
    }

    private void requireForceCloseRefused(List<MovedChannel> channels) {
        for (MovedChannel channel : channels) {
            requireRefused(hub.tell("closechannel --force --chan_point " + channel.funding()), "--trust_import");
        }
    }

    private void requireLndRefuses() throws IOException {
        String printed = lnd.refusalToStart();
        System.out.println("lnd refuses to start: " + printed.lines().toList().getLast());
        assertThat(printed).contains("unable to open databases");
    }

    private void requireCheckAgrees(JsonNode listed) throws IOException {
        JsonNode checked = Cli.json("check", hub.check(lnd.folder));
        assertThat(checked.path("channels")).allMatch(channel -> channel.path("movable").asBoolean());
        requireSame(checked, listed, "capacity", "local_balance", "remote_balance");
    }

    private static void requireSame(JsonNode actual, JsonNode expected, String... keys) {
        assertThat(actual.path("channels")).hasSameSizeAs(expected.path("channels"));
        for (JsonNode channel : expected.path("channels")) {
            requireSameFields(ImportNetwork.channel(actual, channel.path("channel_point").asText()), channel, keys);
        }
    }

    private static void requireSameFields(JsonNode actual, JsonNode expected, String... keys) {
        for (String key : keys) {
            assertThat(actual.path(key).asText()).as("%s of %s", key, actual)
                    .isEqualTo(expected.required(key).asText());
        }
    }

    /** @return how long it took until all channels were active at both ends */
    private Duration startHub(List<MovedChannel> channels) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        hub.start();
        awaitActive(channels);
        Duration took = Duration.ofNanos(System.nanoTime() - begun);
        System.out.printf("%d channels were active %.1f s after the start%n", channels.size(), took.toMillis() / 1e3);
        return took;
    }

    private void awaitActive(List<MovedChannel> channels) {
        await("all channels to be active", () -> channels.stream().allMatch(channel -> channel.isActive(hub)));
    }

    /** @param listed lnd's last listchannels. @param policies its own, by funding output */
    private void requireSameNode(JsonNode listed, Map<String, JsonNode> policies) {
        JsonNode info = hub.ask("getinfo");
        assertThat(info.path("identity_pubkey").asText()).isEqualTo(lnd.nodeId().toHex());
        assertThat(info.path("alias").asText()).isEqualTo(lnd.toString());
        requireSame(hub.ask("listchannels"), listed, "remote_pubkey", "capacity", "private", "initiator",
                "commitment_type", "csv_delay", "peer_scid_alias");
        policies.forEach((funding, policy) -> {
            assertThat(hub.scid(funding)).isEqualTo(ImportNetwork.channel(listed, funding).path("chan_id").asText());
            requireSameFields(before.ownPolicy(hub.ask("getchaninfo " + hub.scid(funding))), policy, "fee_base_msat",
                    "fee_rate_milli_msat", "time_lock_delta", "min_htlc", "max_htlc_msat", "inbound_fee_base_msat",
                    "inbound_fee_rate_milli_msat", "disabled");
        });
    }

    private void openAndPay(LndProcess peer) {
        hub.tell("connect " + peer.nodeId() + "@" + NodeFile.text(peer.address));
        await("the hub to be connected", () -> peer.api().isConnected(lnd.nodeId()));
        hub.ask("openchannel " + peer.nodeId() + " " + PeerProcess.CAPACITY_SAT + " " + PeerProcess.PUSH_SAT);
        String funding = hub.ask("pendingchannels").path("pending_open_channels").path(0).path("channel")
                .path("channel_point").asText();
        MovedChannel channel = new MovedChannel(lnd, peer, funding);
        network.confirm(funding, () -> channel.isActive(hub));
        channel.payWith(hub);
    }
}
