package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** closechannel between two whole nodes that have option_simple_close. */
@Timeout(300)
class SimpleCloseIT {
    private static final long HALF_SAT = 1_000_000;

    @TempDir
    private Path folder;

    private static String order(OutPoint funding, int satPerVbyte) {
        return "closechannel --sat_per_vbyte " + satPerVbyte + " --chan_point " + Balances.name(funding);
    }

    private static String close(HubNode node, OutPoint funding, int satPerVbyte) {
        return new Cli(node).ask(order(funding, satPerVbyte)).path("closing_txid").asText();
    }

    private static JsonNode waiting(HubNode node) {
        return new Cli(node).ask("pendingchannels").path("waiting_close_channels").path(0);
    }

    @Test
    void aHigherRateReplacesTheCloseAlsoAfterARestart() throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            Path config = network.configure("hub", "");
            HubNode first = network.start(config);
            HubNode bob = network.start("bob");
            network.fund(List.of(first, bob), 2);
            network.connect(first, bob.nodeId(), bob.lightningAddress());
            OutPoint funding = network.open(first, bob.nodeId(), 2 * HALF_SAT, HALF_SAT * 1000);
            network.mine(TestNetwork.DEPTH);
            network.awaitUsable(first, 1);
            network.awaitUsable(bob, 1);

            String hubs = close(first, funding, 5);
            assertThat(new Cli(first).run(order(funding, 5)).err()).contains("ask for at least 6 sat");

            // A child makes a replacement dearer than the channel knows.
            new Cli(bob).ask("wallet bumpforceclosefee --sat_per_vbyte 12 --budget 50000 " + Balances.name(funding));
            Await.until("bob's child", () -> !network.isUnspent(new OutPoint(Bytes32.fromHex(hubs).reversed(), 1)));
            assertThat(new Cli(first).run(order(funding, 6)).err()).contains("the mempool keeps " + hubs);
            String bobs = close(bob, funding, 30);
            assertThat(waiting(first).path("closing_txid").asText()).isEqualTo(bobs).isNotEqualTo(hubs);

            network.stop(first);
            Await.until("bob to miss the hub", () -> new Cli(bob).ask("listpeers").path("peers").isEmpty());
            assertThat(new Cli(bob).run(order(funding, 50)).err()).contains("the peer is not connected");
            HubNode hub = network.start(config);
            String last = Await.value("the replacement, once the peer is back", () -> {
                Cli.Result result = new Cli(hub).run(order(funding, 40));
                assertThat(result.status() == 0 || result.err().contains("not connected")).as(result.err()).isTrue();
                return Optional.of(result).filter(it -> it.status() == 0)
                        .map(it -> Cli.json("closechannel", it).path("closing_txid").asText());
            });
            assertThat(waiting(bob).path("closing_txid").asText()).isEqualTo(last).isNotIn(hubs, bobs);

            network.mine(TestNetwork.DEPTH);
            for (HubNode node : List.of(hub, bob)) {
                JsonNode closed = Await.value("the closed channel", () ->
                        Optional.ofNullable(new Cli(node).ask("closedchannels").path("channels").get(0)));
                assertThat(closed.path("close_type").asText()).isEqualTo("COOPERATIVE_CLOSE");
                assertThat(closed.path("closing_tx_hash").asText()).isEqualTo(last);
                assertThat(closed.path("settled_balance").asLong()).isEqualTo(HALF_SAT - (node == hub ? 40 * 169 : 0));
            }
        }
    }
}
