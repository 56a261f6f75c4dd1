package lnhub.node;

import static lnhub.node.InteropNetwork.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import lnhub.node.InteropNetwork.Side;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * option_simple_close beside a live peer, with the properties of {@link InteropIT}. lnd needs
 * {@code --protocol.rbf-coop-close}, and Eclair
 * {@code eclair.channel.funding.remote-rbf-limits.attempt-delta-blocks=0}.
 */
@Tag("interop")
@Timeout(600)
class InteropSimpleCloseIT {
    @TempDir
    private Path folder;
    private InteropNetwork network;

    @BeforeEach
    void start() {
        network = new InteropNetwork(folder);
    }

    @AfterEach
    void stop() {
        System.out.println(network.state());
        network.close();
    }

    /** The close in the mempool, once it is another than {@code former}. */
    private String awaitClose(String funding, String former) {
        await("a new close in the mempool", () -> network.chain.spenderInMempool(funding)
                .filter(txid -> !txid.equals(former)).isPresent());
        return network.chain.spenderInMempool(funding).orElseThrow();
    }

    private String replace(Side side, String funding, int satPerVbyte) {
        String former = network.chain.spenderInMempool(funding).orElseThrow();
        if (side == Side.PEER) {
            network.peer.closeAt(network.hub.nodeId(), funding, satPerVbyte);
            return awaitClose(funding, former);
        }
        String told = network.hub.ask("closechannel --sat_per_vbyte " + satPerVbyte + " --chan_point " + funding)
                .path("closing_txid").asText();
        assertThat(awaitClose(funding, former)).isEqualTo(told);
        return told;
    }

    /** Both sides may propose when they meet, and an order is refused while a proposal is under way. */
    private static void letThePeerSettle() throws InterruptedException {
        Thread.sleep(3_000);
    }

    @ParameterizedTest
    @CsvSource({"HUB, HUB, false", "PEER, PEER, false", "HUB, PEER, true", "PEER, HUB, true"})
    void aCloseIsReplacedByEachSideAndConfirms(Side opener, Side closer, boolean restart) throws Exception {
        String funding = network.open(opener);
        long hubSat = network.hub.localMsat(funding) / 1000;
        if (closer == Side.PEER) {
            // lnd cannot close a channel that is not in its graph yet. The hub asks again by itself.
            letThePeerSettle();
        }
        network.close(funding, closer);
        awaitClose(funding, "");
        letThePeerSettle();

        replace(closer, funding, 80);
        if (restart) {
            network.killHub();
            await("the peer to miss the hub", () -> !network.peer.isConnected(network.hub.nodeId()));
            network.restartHub();
            await("the hub and the peer to meet again", () -> network.hub.isConnected(network.peer.nodeId()));
            letThePeerSettle();
        }
        Side other = closer == Side.HUB ? Side.PEER : Side.HUB;
        String last = replace(other, funding, 160);

        network.mine(InteropNetwork.DEPTH);
        await("the hub to end the channel", () -> !network.hub.ask("closedchannels").path("channels").isEmpty());
        JsonNode closed = network.hub.ask("closedchannels").path("channels").path(0);
        assertThat(closed.path("close_type").asText()).isEqualTo("COOPERATIVE_CLOSE");
        assertThat(closed.path("closing_tx_hash").asText()).isEqualTo(last);
        long paidSat = hubSat - closed.path("settled_balance").asLong();
        assertThat(paidSat).isBetween(other == Side.HUB ? 160L * 169 : 0, other == Side.HUB ? 160L * 193 : 0);
        await("the peer to end the channel", () -> network.peer.channel(network.hub.nodeId(), funding)
                .map(channel -> channel.state().equals("CLOSED")).orElse(true));
    }
}
