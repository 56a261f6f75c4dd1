package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import lnhub.node.bitcoind.BitcoindRpc;
import lnhub.node.bitcoind.RealBitcoind;
import lnhub.protocol.transactions.OutPoint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The graph of a node over restarts, on a real bitcoind that is pruned. */
@Tag("ci")
class StoredGraphIT {
    private static final long CAPACITY_SAT = 1_000_000;
    /** With -fastprune a file has some 250 small blocks, and the last 288 blocks are kept. */
    private static final int BLOCKS_UNTIL_PRUNED = 480;
    private static final int FIRST_FILE = 290;

    @TempDir
    private Path folder;

    private static List<JsonNode> edges(HubNode node) {
        List<JsonNode> edges = new ArrayList<>();
        new Cli(node).ask("describegraph").path("edges").forEach(edges::add);
        return edges;
    }

    private static boolean isSynced(HubNode node) {
        return new Cli(node).ask("getinfo").path("synced_to_graph").asBoolean();
    }

    private static void awaitPolicies(HubNode node, int channels) {
        Await.until(channels + " channels with both policies", () -> edges(node).stream()
                .filter(edge -> edge.hasNonNull("node1_policy") && edge.hasNonNull("node2_policy"))
                .count() == channels);
    }

    private static void syncs(TestNetwork network, HubNode node, HubNode peer) {
        assertThat(isSynced(node)).isFalse();
        network.connect(node, peer.nodeId(), peer.lightningAddress());
        Await.until("the graph to be synced", () -> isSynced(node));
    }

    /** Only the lookup of a short channel id asks for a block's txids. */
    private static boolean isLookup(JsonNode call) {
        return call.path("method").asText().equals("getblock") && call.path("params").path(1).asInt() == 1;
    }

    private static OutPoint open(TestNetwork network, HubNode from, HubNode to) {
        OutPoint funding = network.open(from, to.nodeId(), CAPACITY_SAT, 0);
        network.mine(TestNetwork.DEPTH);
        return funding;
    }

    @Test
    void aRestartKeepsCheckedAndUncheckedChannelsAndDropsOneThatWasSpent() throws Exception {
        try (RealBitcoind bitcoind = RealBitcoind.start("-prune=1", "-fastprune");
                BitcoindRpc rpc = new BitcoindRpc(bitcoind.config());
                CountingRpcProxy lookups = new CountingRpcProxy(bitcoind.config().uri(), StoredGraphIT::isLookup);
                TestNetwork network = TestNetwork.on(bitcoind, folder)) {
            HubNode alice = network.start("alice");
            HubNode bob = network.start("bob");
            Path carolsSettings = network.configure("carol", lookups.settings());
            HubNode carol = network.start(carolsSettings);
            network.fund(alice, 3);
            network.connect(alice, bob.nodeId(), bob.lightningAddress());
            OutPoint old = open(network, alice, bob);
            awaitPolicies(alice, 1);
            int oldHeight = network.height();
            network.mine(BLOCKS_UNTIL_PRUNED);
            assertThat(rpc.call("pruneblockchain", FIRST_FILE).asInt()).isGreaterThan(oldHeight);
            OutPoint kept = open(network, alice, bob);
            OutPoint spent = open(network, alice, bob);
            awaitPolicies(alice, 3);
            awaitPolicies(bob, 3);

            syncs(network, carol, alice);
            awaitPolicies(carol, 3);
            assertThat(edges(carol)).extracting(edge -> edge.path("chan_point").asText())
                    .as("the funding output of %s is unknown", old).containsExactly("", point(kept), point(spent));
            assertThat(lookups.count()).isEqualTo(3);
            network.stop(carol);

            new Cli(alice).ask("closechannel --force --chan_point=" + point(spent));
            Await.until("the commitment", () -> !network.isUnspent(spent));
            network.mine(1);
            HubNode again = network.start(carolsSettings);
            Await.until("the spend to be noticed without a peer", () -> edges(again).stream()
                    .map(edge -> edge.path("chan_point").asText()).toList().equals(List.of("", point(kept))));
            syncs(network, again, bob);
            assertThat(edges(again)).hasSize(2);
            assertThat(lookups.count()).as("each channel was asked for once").isEqualTo(3);
        }
    }

    private static String point(OutPoint output) {
        return output.txid().reversed() + ":" + output.index();
    }
}
